package dev.trimaran.raft.kv.api.auth;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.google.protobuf.ByteString;
import dev.trimaran.base.port.Clock;
import dev.trimaran.raft.kv.api.call.ServiceContext;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.auth.AuthChange;
import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.auth.AuthUser;
import dev.trimaran.raft.kv.machine.KvCommand;
import dev.trimaran.raft.kv.model.KvError;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Exchanges a user's name and password for a token. A login reads the users linearizably and writes
 * nothing to the log, except that the first login after a restore creates the token key.
 *
 * <p>An unknown user, a user without a password and a wrong password get the same error after the
 * same amount of work, so a client cannot find out which users exist.
 */
final class Logins {

  private static final Logger LOG = LoggerFactory.getLogger(Logins.class);

  private final ServiceContext services;
  private final Passwords passwords;
  private final Clock clock;
  private final AtomicLong failures = new AtomicLong();

  /** The name in the latest failed login of an existing user. Other names may be passwords. */
  private volatile @Nullable String lastFailedUser;

  Logins(ServiceContext services, Passwords passwords, Clock clock) {
    this.services = services;
    this.passwords = passwords;
    this.clock = clock;
  }

  /** Returns a future that completes with the token. */
  CompletableFuture<String> authenticate(
      String name, ByteString password, BooleanSupplier isCancelled) {
    return services.authorizer().catchUp().thenCompose(_ -> verify(name, password, isCancelled));
  }

  private CompletableFuture<String> verify(
      String name, ByteString password, BooleanSupplier isCancelled) {
    AuthState state = services.reader().auth();
    if (!state.isEnabled()) {
      throw Statuses.of(KvError.AUTH_NOT_ENABLED);
    }
    // While the login waits for a thread, it must not keep an oversized request in memory.
    AuthUser user = state.user(name);
    ByteString significant = Passwords.significantBytes(password);
    return passwords
        .matches(significant, user == null ? "" : user.passwordHash(), isCancelled)
        .thenCompose(matches -> {
          if (user != null && matches) {
            return issue(user, () -> verify(user.name(), significant, isCancelled));
          }
          failures.incrementAndGet();
          if (user != null) {
            lastFailedUser = user.name();
          }
          throw Statuses.of(KvError.AUTH_FAILED);
        });
  }

  /** Issues a token, or starts over if the password was changed while it was being checked. */
  private CompletableFuture<String> issue(
      AuthUser verified, Supplier<CompletableFuture<String>> startOver) {
    AuthState state = services.reader().auth();
    AuthUser user = state.user(verified.name());
    if (!state.isEnabled()
        || user == null
        || user.passwordRevision() != verified.passwordRevision()) {
      return startOver.get();
    }
    if (state.tokenKey().isEmpty()) {
      return services
          .node()
          .propose(KvCommand.auth(new AuthChange.InitTokenKey(Passwords.newTokenKey())))
          .thenCompose(_ -> issue(verified, startOver));
    }
    return completedFuture(
        Token.issue(
            user.name(),
            state.revision(),
            clock.currentTimeMillis(),
            state.tokenKey().toByteArray()));
  }

  /** Logs one warning for all logins that have failed since the previous call. */
  void reportFailures() {
    long count = failures.getAndSet(0);
    String user = lastFailedUser;
    lastFailedUser = null;
    if (count > 0) {
      LOG.warn(
          "failed logins to the key-value store: {} ({})",
          count,
          user == null ? "unknown user" : "the latest wrong password was for user " + user);
    }
  }
}
