package dev.trimaran.server.member;

import dev.trimaran.base.tls.Tls;
import dev.trimaran.cache.core.commands.acl.Users;
import dev.trimaran.raft.client.etcd.ClusterGrpc;
import dev.trimaran.raft.client.members.MembersGrpc;
import dev.trimaran.raft.kv.api.auth.AuthLayer;
import dev.trimaran.server.config.SecurityConfig;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.config.ServerConfig.Role;
import dev.trimaran.server.config.TlsConfig;
import io.grpc.Attributes;
import io.grpc.Context;
import io.grpc.Contexts;
import io.grpc.Grpc;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.ServerInterceptors;
import io.grpc.ServerServiceDefinition;
import io.grpc.Status;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.EnumSet;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import javax.net.ssl.SSLSession;
import org.jspecify.annotations.Nullable;

/**
 * Decides who may change the members of the cluster. All roles share one member list, and a new
 * member receives the data of every role, so the least protected port must not decide for the
 * others.
 *
 * <ol>
 *   <li>A port that authenticates its clients applies its own rule: the role {@code root} on the
 *       key-value port, and {@code $admins} on the event port.
 *   <li>If another role requires authentication, a port without authentication accepts a change
 *       only from a loopback address or from a client with a verified certificate.
 *   <li>If no role requires authentication, anyone may change the members.
 * </ol>
 */
public final class MemberAccess {

  /** A port that serves member changes. The cache's member port never authenticates. */
  public enum Port {
    STORE,
    EVENTS,
    CACHE
  }

  private static final Set<String> READS =
      Set.of(
          MembersGrpc.getListMethod().getFullMethodName(),
          ClusterGrpc.getMemberListMethod().getFullMethodName());

  private static final String DENIED =
      "this port does not authenticate clients but another role of this node does, so it accepts"
          + " member changes only from a loopback address or with a client certificate; ";

  /** The store, if the current call depends on the store's authentication settings. */
  private static final Context.Key<AuthLayer> DECIDING_STORE = Context.key("deciding-store");

  private final boolean runsStore;

  /**
   * The roles whose configuration requires a password or a client certificate. The store's own
   * authentication is not included, because it can be enabled at any time.
   */
  private final Set<Role> authenticating;

  private volatile @Nullable AuthLayer store;

  /** Whether the cache has a password or users at present. Clients can add them at any time. */
  private volatile BooleanSupplier cacheAuthenticates = () -> false;

  MemberAccess(boolean runsStore, Set<Role> authenticating) {
    this.runsStore = runsStore;
    this.authenticating = Set.copyOf(authenticating);
  }

  public static MemberAccess of(ServerConfig config) {
    Set<Role> authenticating = EnumSet.noneOf(Role.class);
    SecurityConfig security = config.security();
    if (config.roles().contains(Role.KV)
        && requiresCertificate(
            security
                .clients()
                .filter(tls -> config.client().listen().stream().anyMatch(tls::isEnforcedOn)))) {
      authenticating.add(Role.KV);
    }
    if (config.roles().contains(Role.EVENTS)
        && (config.events().authentication() || requiresCertificate(security.events()))) {
      authenticating.add(Role.EVENTS);
    }
    if (config.roles().contains(Role.CACHE)
        && (config.cache().config().password().isPresent()
            || requiresCertificate(security.cache())
            || Files.exists(config.cache().directory().resolve(Users.FILE)))) {
      authenticating.add(Role.CACHE);
    }
    return new MemberAccess(config.roles().contains(Role.KV), authenticating);
  }

  private static boolean requiresCertificate(Optional<TlsConfig> tls) {
    return tls.filter(TlsConfig::authenticates).isPresent();
  }

  /** Connects the key-value store, whose authentication can be enabled at any time. */
  public void useStore(AuthLayer api) {
    store = api;
  }

  /** Connects the cache. Call this method before any port serves member changes. */
  public void useCache(BooleanSupplier restrictsAccess) {
    cacheAuthenticates = restrictsAccess;
  }

  /** Applies the rules to a service that lists and changes members. */
  public ServerServiceDefinition guard(ServerServiceDefinition service, Port port) {
    return ServerInterceptors.intercept(service, new Guard(port));
  }

  /**
   * Repeats the check of the current call with a linearizable read of the store's users. A node
   * that has just joined, for example, may not know yet that authentication is enabled. The
   * caller's gRPC context must be current.
   */
  static CompletableFuture<Void> confirm() {
    AuthLayer api = DECIDING_STORE.get();
    return api == null ? CompletableFuture.completedFuture(null) : api.confirmRoot();
  }

  /** A store that has not started yet may turn out to require authentication. */
  private boolean storeAuthenticates() {
    AuthLayer api = store;
    return api == null ? runsStore : api.isRequired();
  }

  private Status denial(Port port, boolean storeAuthenticates) {
    String advice =
        ("run the command on the node's machine with a loopback endpoint such as 127.0.0.1, which"
                + " %s must include (0.0.0.0 does)")
            .formatted(port == Port.EVENTS ? "--events-listen" : "--listen-client");
    if (storeAuthenticates) {
      advice = "send the command to the key-value store's port, as a user with the role root";
    } else if (authenticating.contains(Role.EVENTS)) {
      advice = "send the command to the event store's port, as a member of $admins";
    }
    return Status.PERMISSION_DENIED.withDescription(DENIED + advice);
  }

  private static boolean isTrusted(Attributes connection) {
    if (connection.get(Grpc.TRANSPORT_ATTR_REMOTE_ADDR) instanceof InetSocketAddress remote
        && !remote.isUnresolved()
        && remote.getAddress().isLoopbackAddress()) {
      return true;
    }
    SSLSession session = connection.get(Grpc.TRANSPORT_ATTR_SSL_SESSION);
    return session != null && Tls.peerCertificate(session).isPresent();
  }

  private final class Guard implements ServerInterceptor {

    private final Port port;

    Guard(Port port) {
      this.port = port;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(
        ServerCall<Q, R> call, Metadata headers, ServerCallHandler<Q, R> next) {
      if (READS.contains(call.getMethodDescriptor().getFullMethodName())) {
        return next.startCall(call, headers);
      }
      AuthLayer api = store;
      Status catchingUp = api == null ? null : api.catchUpError();
      boolean storeAuthenticates = storeAuthenticates();
      boolean portAuthenticates =
          switch (port) {
            case STORE -> storeAuthenticates && catchingUp == null;
            case EVENTS -> authenticating.contains(Role.EVENTS);
            case CACHE -> false;
          };
      boolean isAdmitted = portAuthenticates || isTrusted(call.getAttributes());
      if (!isAdmitted
          && (storeAuthenticates
              || !authenticating.isEmpty()
              || cacheAuthenticates.getAsBoolean())) {
        // With outdated users, neither the denial nor its advice would be reliable.
        call.close(
            catchingUp == null ? denial(port, storeAuthenticates) : catchingUp, new Metadata());
        return new ServerCall.Listener<>() {};
      }
      return api != null && (port == Port.STORE || !isAdmitted)
          ? Contexts.interceptCall(
              Context.current().withValue(DECIDING_STORE, api), call, headers, next)
          : next.startCall(call, headers);
    }
  }
}
