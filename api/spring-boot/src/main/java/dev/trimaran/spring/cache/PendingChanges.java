package dev.trimaran.spring.cache;

import static dev.trimaran.base.codec.Reservations.isReservation;

import java.util.Arrays;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The changes that one transaction makes to one cache when it commits.
 *
 * <p>A change records the key's entry, and stores a reservation if there is no entry. The commit
 * replaces only that entry. Any client's eviction or clear removes the entry, and thereby cancels
 * the change. A lease would do the same, but other callers would wait for the transaction.
 */
final class PendingChanges {
  private static final Logger LOG = LoggerFactory.getLogger(PendingChanges.class);
  private static final int MAX_MISSES = 1000;

  /** Decides what the commit does if the entry has changed. */
  private enum Kind {
    /** A load with {@code sync} leaves the new entry. */
    LOAD,
    /**
     * A put after a miss may be a load or an update, so it removes a different value. If it also
     * removed reservations, overlapping transactions would keep canceling each other.
     */
    FILL,
    /** Any other put, or an eviction, removes the new entry, which may predate the commit. */
    WRITE
  }

  /**
   * The last change of a key.
   *
   * @param seen the entry to replace, or null if it is unknown
   * @param value the encoded value, or empty if there is none to store
   */
  private record Change(
      Kind kind, byte @Nullable [] seen, CompletableFuture<Optional<byte[]>> value) {
    static Change withoutValue(Kind kind, byte @Nullable [] seen) {
      return new Change(kind, seen, CompletableFuture.completedFuture(Optional.empty()));
    }

    byte @Nullable [] bytes() {
      return value.getNow(Optional.empty()).orElse(null);
    }

    boolean replaces(byte @Nullable [] entry) {
      return seen != null && Arrays.equals(seen, entry);
    }
  }

  private final CacheAdapter cache;
  private final boolean isReadOnly;
  private final Map<String, Change> changes = new LinkedHashMap<>();
  private final Set<String> missed = new HashSet<>();
  private final Set<String> awaited = new HashSet<>();
  private final AtomicBoolean hasWarned = new AtomicBoolean();
  private boolean clears;

  PendingChanges(CacheAdapter cache, boolean isReadOnly) {
    this.cache = cache;
    this.isReadOnly = isReadOnly;
  }

  /** A writing transaction sees uncommitted data, which other callers must not receive. */
  boolean sharesLoads(String key) {
    return isReadOnly && !clears && !changes.containsKey(key);
  }

  /** Returns the entry that this transaction sees in place of the stored entry. */
  byte @Nullable [] view(String key, byte @Nullable [] stored) {
    Change change = changes.get(key);
    if (change != null && change.replaces(stored)) {
      return change.bytes();
    }
    return clears || (change != null && change.kind != Kind.LOAD) ? null : stored;
  }

  void recordMiss(String key) {
    if (missed.size() == MAX_MISSES) {
      missed.clear(); // Treating a put as a write is always correct.
    }
    missed.add(key);
  }

  /** Keeps other threads from storing the result of a future before this transaction ends. */
  void awaitPut(String key) {
    if (!sharesLoads(key) && !awaited.contains(key)) {
      awaited.add(key);
      cache.awaited.merge(key, 1, Integer::sum);
    }
  }

  private void stopAwaiting() {
    for (String key : awaited) {
      cache.awaited.computeIfPresent(key, (_, count) -> count == 1 ? null : count - 1);
    }
    awaited.clear();
  }

  /** Must precede the load, which then completes the returned future on any thread. */
  CompletableFuture<Optional<byte[]>> beginLoad(String key) {
    missed.remove(key);
    // This transaction's clear will remove the entry that detects other evictions.
    return clears ? new CompletableFuture<>() : begin(key, Kind.LOAD);
  }

  void put(String key, byte[] value) {
    boolean followsMiss = missed.remove(key);
    if (followsMiss && sharesLoads(key)) {
      cache.store(key, value);
    } else {
      begin(key, followsMiss ? Kind.FILL : Kind.WRITE).complete(Optional.of(value));
    }
  }

  private CompletableFuture<Optional<byte[]>> begin(String key, Kind kind) {
    byte[] seen = null;
    try {
      seen = cache.readOrReserve(key);
    } catch (RuntimeException e) {
      warn(e); // An unavailable cache must not roll the transaction back.
    }
    Change earlier = changes.get(key);
    boolean hasWritten = earlier != null && earlier.kind != Kind.LOAD;
    var change = new Change(hasWritten ? Kind.WRITE : kind, seen, new CompletableFuture<>());
    changes.put(key, change);
    return change.value;
  }

  void evict(String key) {
    Change earlier = changes.get(key);
    changes.put(key, Change.withoutValue(Kind.WRITE, earlier == null ? null : earlier.seen));
  }

  void clear() {
    discardValues();
    clears = true;
  }

  /** Cancels the loads, and turns the puts into evictions. */
  void discardValues() {
    changes.replaceAll((key, change) -> Change.withoutValue(change.kind, change.seen));
  }

  void commit() {
    stopAwaiting();
    if (clears) {
      commitWithClear();
    } else {
      changes.forEach((key, change) -> {
        Runnable publish = () -> attempt(() -> publish(key, change));
        if (change.kind == Kind.LOAD && !change.value.isDone()) {
          var _ = change.value.thenRunAsync(publish, CacheAdapter.THREADS);
        } else {
          publish.run();
        }
      });
    }
    changes.clear();
    clears = false;
  }

  /** Checks the entries of the puts first, because the clear removes them. */
  private void commitWithClear() {
    Map<String, byte[]> puts = new LinkedHashMap<>();
    attempt(() ->
        changes.forEach((key, change) -> {
          byte[] value = change.bytes();
          if (value != null && change.replaces(cache.read(key))) {
            puts.put(key, value);
          }
        }));
    attempt(() -> {
      cache.invalidate();
      puts.forEach(cache::store);
    });
  }

  private void publish(String key, Change change) {
    byte[] value = change.bytes();
    if (value == null || change.seen == null) {
      if (change.kind == Kind.LOAD) {
        release(key, change);
      } else {
        cache.remove(key);
      }
      return;
    }
    boolean mustRemove = change.kind != Kind.LOAD;
    try {
      boolean isStored = cache.storeIfUnchanged(key, change.seen, value);
      mustRemove = !isStored && mayBeOutdated(key, change.kind, value);
    } finally {
      if (mustRemove) {
        cache.remove(key);
      }
    }
  }

  private boolean mayBeOutdated(String key, Kind kind, byte[] value) {
    return switch (kind) {
      case LOAD -> false;
      case FILL -> {
        byte[] entry = cache.read(key);
        yield entry != null && !isReservation(entry) && !Arrays.equals(entry, value);
      }
      case WRITE -> true;
    };
  }

  void rollback() {
    stopAwaiting();
    attempt(() -> changes.forEach(this::release));
  }

  private void release(String key, Change change) {
    if (change.seen != null && isReservation(change.seen)) {
      cache.replace(key, change.seen, null);
    }
  }

  /** The transaction has ended, so a failure must not reach its caller or skip other changes. */
  private void attempt(Runnable change) {
    try {
      change.run();
    } catch (RuntimeException e) {
      warn(e);
    }
  }

  private void warn(RuntimeException failure) {
    boolean isFirst = !hasWarned.getAndSet(true);
    if (isFirst) {
      LOG.warn(
          "A transaction cannot update the cache '{}': {}", cache.getName(), failure.toString());
    }
  }
}
