package dev.trimaran.raft.kv.api.auth;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.auth.AuthChange;
import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.machine.KvResult;
import dev.trimaran.raft.kv.model.KvError;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the user {@code root} from the configured password, and enables authentication. Until
 * that has happened the node serves no request, so a new cluster is never open to everyone.
 *
 * <p>Every node with the setting may propose the change. The state machine applies it only if
 * authentication has never been enabled, so the first proposal wins, and a restart neither resets
 * the password nor enables authentication that an administrator has disabled.
 */
final class InitialRoot {

  static final String PENDING = "waiting for the cluster to create the initial root user";

  private static final Logger LOG = LoggerFactory.getLogger(InitialRoot.class);

  /** The number of ticks between two warnings. A new cluster needs only a few ticks. */
  private static final int TICKS_PER_WARNING = 100;

  private final ServiceContext services;
  private final Passwords passwords;
  private final @Nullable String password;
  private final CompletableFuture<Void> done = new CompletableFuture<>();

  /** Whether authentication was disabled despite the setting, as of the last auth change. */
  private final AtomicBoolean wasOverruled = new AtomicBoolean();

  // Only the timer's thread uses the following fields.
  private CompletableFuture<?> attempt = CompletableFuture.completedFuture(null);
  private int ticks;

  /** The reason why the last attempt had no effect. */
  private volatile String obstacle = "the cluster has no leader";

  InitialRoot(ServiceContext services, Passwords passwords, Optional<String> password) {
    this.services = services;
    this.passwords = passwords;
    this.password = password.orElse(null);
  }

  /** Returns whether the node must still reject all requests. */
  boolean isPending(AuthState state) {
    return password != null && !state.hasEverBeenEnabled();
  }

  /** Returns a future that completes when {@link #isPending} has become false. */
  CompletableFuture<Void> done() {
    return done;
  }

  /** Completes {@link #done} if nothing is pending. Called at start and after each auth change. */
  void authChanged() {
    AuthState state = services.reader().auth();
    if (!isPending(state)) {
      done.complete(null);
    }
    boolean isOverruled = password != null && state.hasEverBeenEnabled() && !state.isEnabled();
    if (!wasOverruled.getAndSet(isOverruled) && isOverruled) {
      LOG.warn(
          "every client has full access to the key-value store: an administrator has disabled"
              + " authentication, and the initial root password does not enable it again; run"
              + " etcdctl auth enable");
    }
  }

  /** Proposes the change, unless an earlier attempt is still running. */
  void tick() {
    AuthState state = services.reader().auth();
    if (password == null || !isPending(state)) {
      return;
    }
    if (++ticks % TICKS_PER_WARNING == 0) {
      LOG.warn("the key-value store serves no requests, because it is {}: {}", PENDING, obstacle);
    }
    if (!attempt.isDone() || services.node().view().leader() == null) {
      return;
    }
    // A node that is only catching up with the log finds the user after the read index.
    ByteString plain = ByteString.copyFromUtf8(password);
    attempt =
        services
            .authorizer()
            .catchUp()
            .thenCompose(_ -> done.isDone() ? done : create(plain))
            .exceptionally(failure -> {
              obstacle = String.valueOf(Statuses.of(failure).getStatus().getDescription());
              return null;
            });
  }

  private CompletableFuture<Void> create(ByteString plain) {
    return passwords
        .hash(plain, done::isDone)
        .thenCompose(hash ->
            services
                .node()
                .propose(KvCommand.auth(new AuthChange.InitRoot(hash, Passwords.newTokenKey()))))
        .thenAccept(result -> {
          KvError error = ((KvResult) result).error();
          if (error != null) {
            throw Statuses.of(error);
          }
          LOG.info("authentication is enabled for the key-value store; log in as the user root");
        });
  }
}
