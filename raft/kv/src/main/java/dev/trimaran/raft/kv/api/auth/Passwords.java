package dev.trimaran.raft.kv.api.auth;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import com.google.protobuf.ByteString;
import dev.trimaran.raft.kv.api.config.AuthConfig;
import dev.trimaran.raft.kv.api.errors.Statuses;
import dev.trimaran.raft.kv.auth.AuthState;
import dev.trimaran.raft.kv.auth.AuthUser;
import dev.trimaran.raft.kv.model.KvError;
import io.grpc.Status;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.springframework.security.crypto.bcrypt.BCrypt;

/**
 * Hashes and checks passwords with bcrypt, in the format of etcd's snapshots. One hash takes tens
 * of milliseconds by design, so the work runs on a pool of limited size. A flood of logins then
 * delays other logins, but neither the event loops nor the state machine.
 */
final class Passwords implements AutoCloseable {

  /** The maximum number of waiting hashes. Further requests fail with "too many requests". */
  static final int MAX_QUEUED = 1024;

  private static final int RANDOM_PASSWORD_BYTES = 16;
  private static final long IDLE_THREAD_SECONDS = 30;

  /** The number of characters that encode the salt and the digest. */
  private static final int ENCODED_CHARS = 53;

  /** The text is that of Go's bcrypt library, which etcd passes on to its clients. */
  private static final Status TOO_LONG =
      Status.INVALID_ARGUMENT.withDescription("bcrypt: password length exceeds 72 bytes");

  private static final Status MALFORMED_HASH =
      Status.INVALID_ARGUMENT.withDescription(
          "trimaran: hashedPassword must be the base64 encoding of a bcrypt hash, such as"
              + " $2a$10$...");

  private final int cost;
  private final ThreadPoolExecutor pool;

  /** Creates a pool with one thread for every two processors. Threads start on demand. */
  Passwords(int cost) {
    this(cost, Math.max(1, Runtime.getRuntime().availableProcessors() / 2), MAX_QUEUED);
  }

  Passwords(int cost, int threads, int maxQueued) {
    this.cost = cost;
    this.pool =
        new ThreadPoolExecutor(
            threads,
            threads,
            IDLE_THREAD_SECONDS,
            TimeUnit.SECONDS,
            new LinkedBlockingQueue<>(maxQueued),
            Thread.ofPlatform().name("kv-bcrypt-", 0).daemon().factory());
    pool.allowCoreThreadTimeOut(true);
  }

  /**
   * Hashes a new password. A password that bcrypt would truncate is rejected.
   *
   * <p>An empty password is replaced by a random one, so that the user's name alone never logs in.
   * An empty hash would not do: in the log, it adds a user who can never be given a password.
   */
  CompletableFuture<String> hash(ByteString password, BooleanSupplier isCancelled) {
    if (password.size() > AuthConfig.MAX_PASSWORD_BYTES) {
      return CompletableFuture.failedFuture(TOO_LONG.asRuntimeException());
    }
    byte[] secret =
        password.isEmpty()
            ? Base64.getEncoder().encode(random(RANDOM_PASSWORD_BYTES))
            : password.toByteArray();
    return submit(isCancelled, () -> BCrypt.hashpw(secret, BCrypt.gensalt("$2a", cost)));
  }

  /**
   * Checks a password. Without a usable hash, the password is checked against a placeholder, so
   * that the response time does not reveal whether a user exists.
   *
   * @param hash the user's hash; empty if the user does not exist or has no password
   */
  CompletableFuture<Boolean> matches(
      ByteString password, String hash, BooleanSupplier isCancelled) {
    boolean isUsable = AuthUser.isBcryptHash(hash);
    String expected = isUsable ? withCurrentVersion(hash) : placeholder();
    return submit(
        isCancelled,
        () -> BCrypt.checkpw(significantBytes(password).toByteArray(), expected) && isUsable);
  }

  /**
   * Returns a copy of the bytes that bcrypt reads. etcd 3.4 accepted longer passwords, and their
   * users must still be able to log in after a restore.
   */
  static ByteString significantBytes(ByteString password) {
    int length = Math.min(password.size(), AuthConfig.MAX_PASSWORD_BYTES);
    return ByteString.copyFrom(password.substring(0, length).toByteArray());
  }

  /**
   * Go's bcrypt computes the same hash for every version, whereas this library imitates their bugs.
   */
  private static String withCurrentVersion(String hash) {
    return "$2b" + hash.substring(hash.indexOf('$', 1));
  }

  private String placeholder() {
    return String.format(Locale.ROOT, "$2a$%02d$%s", cost, ".".repeat(ENCODED_CHARS));
  }

  /** Decodes and validates the {@code hashedPassword} field of a request. */
  static CompletableFuture<String> decode(String hashedPassword) {
    String hash;
    try {
      hash = new String(Base64.getDecoder().decode(hashedPassword), ISO_8859_1);
    } catch (IllegalArgumentException e) {
      hash = "";
    }
    return AuthUser.isBcryptHash(hash)
        ? CompletableFuture.completedFuture(hash)
        : CompletableFuture.failedFuture(MALFORMED_HASH.asRuntimeException());
  }

  static ByteString newTokenKey() {
    return ByteString.copyFrom(random(AuthState.TOKEN_KEY_BYTES));
  }

  /**
   * Returns bytes for a password or a key. The node's seeded randomness is unsuitable for secrets.
   */
  private static byte[] random(int length) {
    byte[] bytes = new byte[length];
    new SecureRandom().nextBytes(bytes);
    return bytes;
  }

  /** Queues a task, which is skipped if its client has given up by the time a thread is free. */
  private <T> CompletableFuture<T> submit(BooleanSupplier isCancelled, Supplier<T> task) {
    try {
      return CompletableFuture.supplyAsync(
          () -> {
            if (isCancelled.getAsBoolean()) {
              throw Status.CANCELLED.asRuntimeException();
            }
            return task.get();
          },
          pool);
    } catch (RejectedExecutionException e) {
      return CompletableFuture.failedFuture(
          Statuses.of(pool.isShutdown() ? KvError.STOPPED : KvError.TOO_MANY_REQUESTS));
    }
  }

  @Override
  public void close() {
    pool.shutdownNow();
  }
}
