package dev.trimaran.client.map;

import com.google.protobuf.ByteString;
import dev.trimaran.base.retry.ExponentialBackoff;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import dev.trimaran.client.kv.Requests;
import dev.trimaran.client.kv.Store;
import dev.trimaran.raft.client.KvClient;
import dev.trimaran.raft.client.KvException;
import dev.trimaran.raft.client.etcd.RangeResponse;
import dev.trimaran.raft.client.etcd.RequestOp;
import dev.trimaran.raft.client.etcd.ResponseOp;
import dev.trimaran.raft.client.etcd.TxnRequest;
import dev.trimaran.raft.client.etcd.TxnResponse;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Sends writes on the condition that some locks are held. After a lost reply, three rules apply:
 *
 * <ol>
 *   <li>An unconditional write is not repeated, because it could overwrite a later write.
 *   <li>The creation of a key is not repeated, because the key can become absent again.
 *   <li>A write that compares the revision of an existing key is repeated. A revision never recurs,
 *       so at most one attempt succeeds, and none can succeed after another has been executed.
 * </ol>
 */
record Writer(Maps maps, List<LockHandle> fences) {
  private static final ExponentialBackoff CONTENTION =
      new ExponentialBackoff(Duration.ofMillis(1), Duration.ofMillis(32));

  /** The write to make, if any, and what to return once it has succeeded. */
  record Step<R>(Optional<RequestOp> write, R result) {}

  Writer fencedBy(LockHandle lock) {
    return new Writer(
        maps,
        Stream.concat(fences.stream(), Stream.of(Objects.requireNonNull(lock, "lock"))).toList());
  }

  Optional<KeyValue> read(ByteString key) {
    return first(maps.store.get(key));
  }

  ResponseOp write(RequestOp operation) {
    maps.awaitWatchesOf(
        operation.hasRequestPut()
            ? operation.getRequestPut().getKey()
            : operation.getRequestDeleteRange().getKey());
    TxnRequest request = fenced().addSuccess(operation).build();
    TxnResponse response = maps.store.write(client -> client.txn(request));
    if (!response.getSucceeded()) {
      throw lockLost();
    }
    return response.getResponses(0);
  }

  /** Like {@link #change}, for a decision that often needs no write, and therefore no turn. */
  <R> R update(ByteString key, Function<Optional<KeyValue>, Step<R>> decide) {
    if (maps.turns.isTaken(key)) {
      requireHeld();
      Step<R> step = decide.apply(read(key));
      if (step.write().isEmpty()) {
        return step.result();
      }
    }
    return change(key, decide);
  }

  /** Reads a key, decides, and writes if the key is unchanged. Otherwise it starts again. */
  <R> R change(ByteString key, Function<Optional<KeyValue>, Step<R>> decide) {
    requireHeld();
    maps.awaitWatchesOf(key);
    return maps.turns.take(key, maps.store.timeout(), () -> changeInTurn(key, decide));
  }

  private <R> R changeInTurn(ByteString key, Function<Optional<KeyValue>, Step<R>> decide) {
    long start = System.nanoTime();
    for (int conflicts = 1; ; conflicts++) {
      Optional<KeyValue> current = read(key);
      Step<R> step = decide.apply(current);
      if (step.write().isEmpty()) {
        return step.result();
      }
      if (swap(key, current, step.write().get())) {
        SessionEntry registration = maps.registrations.get(key);
        if (registration != null) {
          registration.written(step.write().get().getRequestPut());
        }
        return step.result();
      }
      if (System.nanoTime() - start > maps.store.timeout().toNanos()) {
        throw contention(key);
      }
      try {
        TimeUnit.NANOSECONDS.sleep(
            CONTENTION.jitteredNanos(conflicts, ThreadLocalRandom.current()));
      } catch (InterruptedException e) {
        throw Store.interrupted();
      }
    }
  }

  /** Writes if a key is as expected. Returns false only if the write can never take effect. */
  boolean swap(ByteString key, Optional<KeyValue> expected, RequestOp write) {
    TxnRequest request =
        fenced()
            .addCompare(Requests.modifiedAt(key, revision(expected)))
            .addSuccess(write)
            .addFailure(Requests.get(key))
            .build();
    List<CompletableFuture<?>> attempts = new CopyOnWriteArrayList<>();
    TxnResponse response =
        maps.store.write(client ->
            (expected.isEmpty() ? client : maps.store.repeating(client, attempts::add))
                .txn(request));
    if (response.getSucceeded()) {
      return true;
    }
    Optional<KeyValue> found = first(response.getResponses(0).getResponseRange());
    if (revision(found) == revision(expected)) {
      throw lockLost();
    }
    return attempts.size() > 1
        && mayHaveCaused(write, expected.orElseThrow(), found)
        && anySucceeded(key, attempts);
  }

  /**
   * Returns false if the one change since {@code before} differs from the write. An equal value
   * proves nothing, because two clients that increment a counter write the same number.
   */
  static boolean mayHaveCaused(RequestOp write, KeyValue before, Optional<KeyValue> after) {
    return after
        .filter(next -> next.getCreateRevision() == before.getCreateRevision())
        .map(next ->
            write.hasRequestPut()
                && (next.getVersion() > before.getVersion() + 1
                    || next.getValue().equals(write.getRequestPut().getValue())))
        .orElse(true);
  }

  /** The reply to an earlier attempt may be only late. */
  private boolean anySucceeded(ByteString key, List<CompletableFuture<?>> attempts) {
    try {
      for (var attempt : attempts) {
        if (Store.completes(attempt, maps.store.timeout().toNanos())
            && !attempt.isCompletedExceptionally()
            && ((TxnResponse) attempt.resultNow()).getSucceeded()) {
          return true;
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (attempts.stream().allMatch(Writer::hadNoEffect)) {
      return false;
    }
    throw unknown(key);
  }

  private static boolean hadNoEffect(CompletableFuture<?> attempt) {
    return switch (attempt.state()) {
      case SUCCESS -> !((TxnResponse) attempt.resultNow()).getSucceeded();
      case FAILED -> attempt.exceptionNow() instanceof KvException failure && failure.definite();
      case RUNNING, CANCELLED -> false;
    };
  }

  private TxnRequest.Builder fenced() {
    requireHeld();
    TxnRequest.Builder request = TxnRequest.newBuilder();
    for (LockHandle lock : fences) {
      request.addCompare(Requests.createdAt(KvClient.bytes(lock.key()), lock.token()));
    }
    return request;
  }

  /** Covers a release that is still in progress. Only the cluster's comparison provides safety. */
  private void requireHeld() {
    if (!fences.stream().allMatch(LockHandle::isHeld)) {
      throw lockLost();
    }
  }

  private static Optional<KeyValue> first(RangeResponse response) {
    return response.getKvsList().stream().findFirst();
  }

  private static long revision(Optional<KeyValue> entry) {
    return entry.map(KeyValue::getModRevision).orElse(0L);
  }

  private TrimaranException lockLost() {
    return new Rejected(
        Rejected.Reason.LOCK_LOST,
        "LOCK_LOST",
        "the write was rejected, because the lock "
            + String.join(" or ", fences.stream().map(LockHandle::key).toList())
            + " is no longer held",
        "acquire the lock again, and reread the data that it protects");
  }

  private static TrimaranException contention(ByteString key) {
    return new Rejected(
        Rejected.Reason.UNAVAILABLE,
        "CONTENTION",
        "cannot change "
            + key.toStringUtf8()
            + " within the timeout, because other writes came first",
        "nothing was changed; try again, or spread the writes over more keys");
  }

  private static TrimaranException unknown(ByteString key) {
    return TrimaranException.outcomeUnknown(
        "INDEFINITE",
        "the write to "
            + key.toStringUtf8()
            + " may or may not have been applied: its reply did not arrive",
        "check the current value before you repeat the write");
  }
}
