package dev.trimaran.client.kv;

import com.google.protobuf.ByteString;
import dev.trimaran.base.hosting.DirectPort;
import dev.trimaran.client.config.ServiceConfig;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import dev.trimaran.client.retry.Deadline;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.etcd.RangeRequest;
import dev.trimaran.raft.client.etcd.RangeResponse;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A long-lived, blocking client of the key-value store, which connects on first use. It is
 * thread-safe. Failures are {@link TrimaranException}s, and an interrupt leaves the status set.
 * Retries are left to {@link KvClient}.
 */
public final class Store implements AutoCloseable {
  /**
   * Further requests wait in the client. At the server, they would delay the session's renewals.
   */
  private static final int MAX_IN_FLIGHT = 256;

  private final StoreConnection connection;
  private final Semaphore slots;
  private final Semaphore upkeepSlots;
  private final @Nullable Deadline sharedDeadline;

  /**
   * Creates a store without connecting.
   *
   * @param location returns the same object until the addresses change
   */
  public Store(Supplier<ServiceConfig> location, Duration timeout) {
    this(location, timeout, Map.of());
  }

  /** Also calls the servers in this JVM directly, which are given by their addresses. */
  public Store(Supplier<ServiceConfig> location, Duration timeout, Map<String, DirectPort> local) {
    this(
        new StoreConnection(location, timeout, local),
        new Semaphore(MAX_IN_FLIGHT, true),
        new Semaphore(MAX_IN_FLIGHT, true),
        null);
  }

  private Store(
      StoreConnection connection,
      Semaphore slots,
      Semaphore upkeepSlots,
      @Nullable Deadline sharedDeadline) {
    this.connection = connection;
    this.slots = slots;
    this.upkeepSlots = upkeepSlots;
    this.sharedDeadline = sharedDeadline;
  }

  /** Returns a store with its own connections, which the caller must close. */
  public Store separate(Duration ownTimeout) {
    return new Store(connection.location, ownTimeout, connection.local);
  }

  /**
   * Returns a view for releases and checks, which must not queue behind the application's new work.
   */
  public Store upkeep() {
    return new Store(connection, upkeepSlots, upkeepSlots, sharedDeadline);
  }

  /** Returns a view whose requests share one deadline. */
  public Store until(Deadline deadline) {
    return new Store(connection, slots, upkeepSlots, deadline);
  }

  /** Starts the timeout of a call. Discovery comes first, and has its own timeout. */
  public Deadline newDeadline() {
    client();
    return Deadline.after(timeout());
  }

  public RequestCounts counts() {
    return connection.counts;
  }

  public StoreHistory history() {
    return connection.history;
  }

  public Duration timeout() {
    return connection.timeout;
  }

  /** Returns the asynchronous client. Pass its failures to {@link #error}. */
  public KvClient client() {
    return connection.client();
  }

  /** Applies changed addresses to running watches. */
  public void refresh() {
    connection.refresh();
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
      return call(request);
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  /** Sends a write. An interrupt makes its outcome unknown. */
  public <R> R write(Function<KvClient, CompletableFuture<R>> request) {
    try {
      return call(request);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unanswered("the thread was interrupted");
    }
  }

  /** Sends a write that may safely be applied several times, and late. */
  public <R> R writeIdempotent(Function<KvClient, CompletableFuture<R>> request) {
    return writeIdempotent(request, attempt -> {});
  }

  /**
   * Like {@link #writeIdempotent(Function)}, for a caller that must know what became of each
   * attempt.
   */
  public <R> R writeIdempotent(
      Function<KvClient, CompletableFuture<R>> request, Consumer<CompletableFuture<?>> attempts) {
    return read(client -> request.apply(repeating(client, attempts)));
  }

  /**
   * Returns the view of a client that repeats one write. Each attempt without a reply counts as a
   * request.
   */
  public KvClient repeating(KvClient client, Consumer<CompletableFuture<?>> attempts) {
    var latest = new AtomicReference<CompletableFuture<?>>();
    return client.repeatingWrites(attempt -> {
      CompletableFuture<?> previous = latest.getAndSet(attempt);
      if (previous != null
          && !(previous.isCompletedExceptionally()
              && previous.exceptionNow() instanceof KvException e
              && e.isDefinite())) {
        var _ = counts().count(previous);
      }
      attempts.accept(attempt);
    });
  }

  private <R> R call(Function<KvClient, CompletableFuture<R>> request) throws InterruptedException {
    KvClient client = client();
    Deadline deadline = sharedDeadline == null ? Deadline.after(timeout()) : sharedDeadline;
    takeSlot(deadline);
    try {
      StoreHistory.Mark before = history().mark();
      R response =
          await(
              counts()
                  .count(
                      request.apply(
                          client.withTimeout(Duration.ofNanos(deadline.remainingNanos())))));
      history().observe(before, response);
      return response;
    } finally {
      slots.release();
    }
  }

  /**
   * Leaves time for the request itself. Otherwise, every write in a long queue would end with an
   * unknown outcome.
   */
  private void takeSlot(Deadline deadline) {
    try {
      if (!slots.tryAcquire(deadline.remainingNanos() / 4 * 3, TimeUnit.NANOSECONDS)) {
        throw new Rejected(
            Rejected.Reason.UNAVAILABLE,
            "OVERLOADED",
            "the request was not sent, because "
                + MAX_IN_FLIGHT
                + " earlier requests are waiting for the key-value store",
            "check health(), send fewer requests at a time, or increase the timeout");
      }
    } catch (InterruptedException e) {
      throw interrupted();
    }
  }

  private <R> R await(CompletableFuture<R> reply) throws InterruptedException {
    try {
      return reply.get();
    } catch (ExecutionException e) {
      if (e.getCause() instanceof KvException failure) {
        throw error(failure);
      }
      throw new IllegalStateException("a key-value request failed unexpectedly", e);
    } catch (InterruptedException e) {
      reply.cancel(false); // Prevents further attempts.
      throw e;
    }
  }

  /**
   * Converts a failure of {@link #client}. This can block, so do not call it on a network thread.
   */
  public TrimaranException error(KvException failure) {
    if (connection.isClosed()) {
      return failure.definite() ? closed() : unanswered("the client was closed");
    }
    return RequestErrors.forApplication(failure, connection.config()).causedBy(failure);
  }

  /** Adds advice to a timeout if the JVM reaches the store through a proxy. */
  public TrimaranException withProxyAdvice(TrimaranException timeout) {
    return RequestErrors.withProxyAdvice(timeout, connection.config());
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
    connection.close();
  }
}
