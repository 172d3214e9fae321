package dev.trimaran.raft.kv.api.auth;

import dev.trimaran.base.port.Clock;
import dev.trimaran.raft.kv.api.call.Authorizer;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.api.config.AuthConfig;
import dev.trimaran.raft.kv.api.config.KvApiConfig;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.api.quota.Quota;
import dev.trimaran.raft.kv.auth.Access;
import dev.trimaran.raft.kv.auth.AuthState;
import io.grpc.Attributes;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/**
 * The authentication and authorization of one node's API, as the server that hosts the API needs
 * them. The services of {@code KvApi.services} are already guarded.
 */
public final class AuthLayer {

  /** Expired tokens are removed and failed logins are reported once in this many ticks. */
  private static final int TICKS_PER_CLEANUP = 50;

  private final ServiceContext services;
  private final Passwords passwords;
  private final TokenExpiry expiry;
  private final Logins logins;
  private final InitialRoot initialRoot;
  private final StartupBarrier barrier;
  private final AuthGuard guard;
  private final AuthService service;
  private int ticks;

  public AuthLayer(ServiceContext services, Quota quota, KvApiConfig config, Clock clock) {
    AuthConfig auth = config.auth();
    this.services = services;
    this.passwords = new Passwords(auth.bcryptCost());
    this.expiry =
        new TokenExpiry(clock, auth.tokenTtl(), TokenExpiry.maxTokens(services.memory().plan()));
    this.logins = new Logins(services, passwords, clock);
    this.initialRoot = new InitialRoot(services, passwords, auth.initialRootPassword());
    this.barrier = new StartupBarrier(services);
    this.guard =
        new AuthGuard(
            services, new Authenticator(expiry, auth.certificateUsers()), initialRoot, barrier);
    this.service = new AuthService(services, passwords, logins, quota);
    services
        .reader()
        .onAuthChange(_ -> {
          services.authorizer().authChanged();
          initialRoot.authChanged();
        });
    initialRoot.authChanged();
    services.node().onRoleChange(view -> barrier.tryToPass());
  }

  /**
   * Returns the attributes that make a call from within this process run as the user {@code root}.
   * Callers must authenticate the client before they use these attributes.
   */
  public static Attributes rootConnection() {
    return Attributes.newBuilder().set(Authenticator.LOCAL_CALLER, Authorizer.ROOT).build();
  }

  /**
   * Puts another service of the same port behind the permission table. Methods that the table does
   * not list are denied.
   */
  public ServerServiceDefinition guard(ServerServiceDefinition other) {
    return guard.guard(other);
  }

  /** Returns whether this node rejects anonymous requests. The node may lag behind the cluster. */
  public boolean isRequired() {
    AuthState state = services.reader().auth();
    return state.isEnabled() || initialRoot.isPending(state);
  }

  /**
   * Checks after the read index that authentication is disabled or the current call's caller has
   * the role {@code root}. The future fails with a {@link io.grpc.StatusRuntimeException}.
   */
  public CompletableFuture<Void> confirmRoot() {
    return services
        .authorizer()
        .confirm(Authorizer.caller(), Access::checkRoot)
        .exceptionally(failure -> {
          throw Statuses.of(failure);
        });
  }

  /** Returns the error for a call that depends on the users, or null once the node knows them. */
  public @Nullable Status catchUpError() {
    return barrier.isPassed() ? null : AuthGuard.CATCHING_UP;
  }

  /** Returns why the node does not know the users yet, or an empty string once it does. */
  public String catchUpReason() {
    return barrier.isPassed() ? "" : StartupBarrier.PENDING;
  }

  /** Returns the reason while the node waits for its initial root user, or an empty string. */
  public String pendingReason() {
    return initialRoot.isPending(services.reader().auth()) ? InitialRoot.PENDING : "";
  }

  /** Returns a future that completes when the node has caught up and has its root user. */
  public CompletableFuture<Void> ready() {
    return CompletableFuture.allOf(barrier.passed(), initialRoot.done());
  }

  public AuthService service() {
    return service;
  }

  /** Does the periodic work. Must be called from a single thread. */
  public void tick() {
    barrier.tryToPass();
    initialRoot.tick();
    if (++ticks % TICKS_PER_CLEANUP == 0) {
      expiry.removeExpired();
      logins.reportFailures();
    }
  }

  public void close() {
    passwords.close();
  }
}
