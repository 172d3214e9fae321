package dev.trimaran.client.kv;

import com.google.protobuf.ByteString;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.retry.Retry;
import dev.trimaran.client.transport.ClientConfigs;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvClientConfig;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A long-lived, blocking client of the key-value store, which connects on first use. It is
 * thread-safe. Failures are {@link TrimaranException}s, and an interrupt leaves the status set.
 */
public final class Store implements AutoCloseable {
  private static final Duration MAX_ATTEMPT = Duration.ofSeconds(2);

  private record Connection(ServiceConfig config, KvClient client) {}

  private final Supplier<ServiceConfig> location;
  private final Duration timeout;
  private final Duration attemptTimeout;
  private final RequestCounts counts = new RequestCounts();
  private final ReentrantLock connecting = new ReentrantLock();
  private volatile @Nullable Connection connection;
  private volatile boolean isClosed;

  /**
   * Creates a store without connecting.
   *
   * @param location returns the same object until the addresses change
   */
  public Store(Supplier<ServiceConfig> location, Duration timeout) {
    this.location = location;
    this.timeout = timeout;
    Duration half = timeout.dividedBy(2);
    this.attemptTimeout = half.compareTo(MAX_ATTEMPT) < 0 ? half : MAX_ATTEMPT;
  }

  /** Returns a store with its own connections, which the caller must close. */
  public Store separate(Duration ownTimeout) {
    return new Store(location, ownTimeout);
  }

  public RequestCounts counts() {
    return counts;
  }

  public Duration timeout() {
    return timeout;
  }

  /** Returns the asynchronous client. Pass its failures to {@link #error}. */
  public KvClient client() {
    Connection known = connection;
    return !isClosed && known != null && known.config.equals(location.get())
        ? known.client
        : connect();
  }

  private KvClient connect() {
    ServiceConfig config = location.get();
    connecting.lock();
    try {
      if (isClosed) {
        throw closed();
      }
      Connection known = connection;
      KvClient client;
      if (known == null) {
        client =
            KvClient.connectRequiringLeader(
                KvClientConfig.of(config.addresses())
                    .withTimeout(timeout)
                    .withAttemptTimeout(attemptTimeout),
                ClientConfigs.kvSecurity(config.credentials()));
      } else {
        client = known.client;
        client.setEndpoints(config.addresses());
      }
      connection = new Connection(config, client);
      return client;
    } finally {
      connecting.unlock();
    }
  }

  /** Applies changed addresses now, for the sake of watches. Calls apply them anyway. */
  public void refresh() {
    if (connection != null && !isClosed) {
      connect();
    }
  }

  /** Reads one key. */
  public RangeResponse get(ByteString key) {
    return range(RangeRequest.newBuilder().setKey(key).build());
  }

  public RangeResponse range(RangeRequest request) {
    return read(client -> client.range(request));
  }

  /** Sends a request that changes no data. */
  public <R> R read(Function<KvClient, CompletableFuture<R>> request) {
    try {
      return await(send(request));
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  /** Sends a write, and repeats it only if it definitely had no effect. */
  public <R> R write(Function<KvClient, CompletableFuture<R>> request) {
    try {
      return await(send(request));
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unanswered("the thread was interrupted");
    }
  }

  /**
   * Sends a write that may safely be applied several times, and late. It is repeated after a lost
   * reply, and on another node if its node is silent.
   *
   * @param key a key that the user may read, with which a silent node is probed
   */
  public <R> R writeIdempotent(ByteString key, Function<KvClient, CompletableFuture<R>> request) {
    client(); // Discovery has its own timeout.
    long start = System.nanoTime();
    Retry.Attempts attempts = Retry.BACKOFF.within(timeout).start();
    TrimaranException unknown = null;
    // The cluster may only be slow, so the reply to any attempt counts, and the attempts thin out.
    var succeeded = new CompletableFuture<R>();
    long silenceNanos = attemptTimeout.toNanos();
    try {
      do {
        CompletableFuture<R> reply = send(request);
        var unused = reply.thenAccept(succeeded::complete);
        var answered = CompletableFuture.anyOf(reply, succeeded);
        if (!completes(answered, Math.min(silenceNanos, remainingNanos(start)))) {
          awaitReplyOrAnotherNode(answered, key, remainingNanos(start));
          silenceNanos *= 2;
        }
        if (succeeded.isDone()) {
          return succeeded.resultNow();
        }
        if (!reply.isDone()) {
          unknown =
              unanswered(
                  "the key-value store did not respond within " + timeout.toMillis() + " ms");
          continue;
        }
        try {
          return await(reply);
        } catch (TrimaranException e) {
          if (e.isDefinite()) {
            throw unknown != null && e.isTransient() ? unknown : e;
          }
          unknown = e;
        }
      } while (attempts.pause() && remainingNanos(start) > 0);
    } catch (InterruptedException e) {
      throw interrupted();
    }
    throw unknown;
  }

  /** Unlike a write, a read moves the client on to a node that responds. */
  private void awaitReplyOrAnotherNode(CompletableFuture<?> reply, ByteString key, long nanos)
      throws InterruptedException {
    var responded = new CompletableFuture<Boolean>();
    var unused =
        client()
            .range(RangeRequest.newBuilder().setKey(key).setCountOnly(true).build())
            .whenComplete((read, failure) -> {
              if (!(failure instanceof KvException e && e.mayRetry())) {
                responded.complete(true);
              }
            });
    // The extra time lets the write report its own failure, which may be definite.
    completes(CompletableFuture.anyOf(reply, responded), nanos + attemptTimeout.toNanos());
  }

  private long remainingNanos(long startNanos) {
    return timeout.toNanos() - (System.nanoTime() - startNanos);
  }

  /** Waits for a future, and returns whether it has succeeded or failed in time. */
  public static boolean completes(CompletableFuture<?> future, long nanos)
      throws InterruptedException {
    try {
      future.get(nanos, TimeUnit.NANOSECONDS);
      return true;
    } catch (ExecutionException | TimeoutException e) {
      return future.isDone();
    }
  }

  private <R> CompletableFuture<R> send(Function<KvClient, CompletableFuture<R>> request) {
    if (Thread.currentThread().isInterrupted()) {
      throw interrupted();
    }
    return counts.count(request.apply(client()));
  }

  private <R> R await(CompletableFuture<R> reply) throws InterruptedException {
    try {
      return reply.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof KvException failure) {
        throw error(failure);
      }
      throw new IllegalStateException("a key-value request failed unexpectedly", e);
    }
  }

  /**
   * Converts a failure of {@link #client}. This can block, so do not call it on a network thread.
   */
  public TrimaranException error(KvException failure) {
    if (isClosed) {
      return failure.definite() ? closed() : unanswered("the client was closed");
    }
    if (EtcdError.NO_SPACE.matches(failure)) {
      return TrimaranException.failed(
              "NO_SPACE",
              "the key-value store has reached its quota, or its disk is full: " + failure.text(),
              "compact its history and disarm the alarm,"
                  + " and start the servers with --auto-compaction-retention 1h")
          .causedBy(failure);
    }
    ServiceConfig config = Objects.requireNonNull(connection).config;
    return RequestErrors.of(failure, config, config.addresses()).causedBy(failure);
  }

  /** Returns whether a failure of this class is the given error of the server. */
  public static boolean is(TrimaranException failure, EtcdError error) {
    return failure.getCause() instanceof KvException cause && error.matches(cause);
  }

  /** Sets the thread's interrupt status, and returns the failure to throw. */
  public static TrimaranException interrupted() {
    Thread.currentThread().interrupt();
    return TrimaranException.interrupted("interrupted while waiting for the key-value store", "");
  }

  /** Returns the failure of a call on a closed client. */
  public static TrimaranException closed() {
    return TrimaranException.wrongState("CLOSED", "the client is closed", "create a new client");
  }

  private static TrimaranException unanswered(String reason) {
    return TrimaranException.outcomeUnknown(
        "INDEFINITE",
        "the write may or may not have been applied: " + reason,
        "check the current state before you repeat the write");
  }

  @Override
  public void close() {
    connecting.lock();
    try {
      isClosed = true;
      Connection known = connection;
      if (known != null) {
        known.client.close();
      }
    } finally {
      connecting.unlock();
    }
  }
}
