package dev.trimaran.cache.core.store.keyspace;

import dev.trimaran.cache.core.store.eviction.Policy;

/** All databases of a node. They share one clock and one memory limit. */
public interface Databases {

  /** Returns the number of databases. Redis's default is 16. */
  int count();

  /** Returns the database with the given number, from 0 to {@link #count} - 1. */
  Keyspace database(int number);

  /**
   * Swaps the contents of two databases ({@code SWAPDB}). The swap exchanges the numbers of the two
   * {@link Keyspace} objects, so callers must fetch the objects again with {@link #database}.
   */
  void swap(int one, int other);

  /**
   * Sets the current time, in milliseconds since the Unix epoch. The engine calls this method
   * before each command and before each round of background work.
   */
  void now(long nowMs);

  long now();

  /** Returns the memory used by all entries and their indexes, in bytes. */
  long usedBytes();

  /** Returns the highest memory usage so far, in bytes. */
  default long peakBytes() {
    return usedBytes();
  }

  /**
   * Returns the memory used by everything other than the entries themselves, for example by the
   * indexes. This method takes time proportional to the size of the indexes.
   */
  default long overheadBytes() {
    return 0;
  }

  /** Returns the memory limit in bytes, or 0 if there is no limit. */
  long maxBytes();

  /**
   * Evicts entries according to the eviction policy until the store is within its memory limits.
   * Each entry is reported to the {@link StoreListener} before it is removed. Returns whether the
   * store is now within its limits. The result may be false, for example under the {@code
   * noeviction} policy.
   */
  default boolean makeRoom() {
    return makeRoom(0);
  }

  /**
   * Evicts entries as {@link #makeRoom()} does, and continues until {@code extraBytes} additional
   * bytes would also fit within the limit on Java heap usage ({@link #heapBudget()}).
   *
   * @param extraBytes the number of bytes that a large request needs, or 0 for other requests
   */
  boolean makeRoom(long extraBytes);

  /**
   * Returns whether {@link #makeRoom} fails only because another node, which holds a replica of the
   * current request's keys, is out of memory.
   */
  default boolean isFullOnlyOnReplica() {
    return false;
  }

  /**
   * Sets the heap budget: the number of bytes of Java heap that all databases together may use. The
   * store stays within this budget even if {@link #maxBytes} is higher.
   *
   * @param unit the granularity, in bytes, to which the JVM rounds up the size of large arrays, or
   *     0 if it does not round
   */
  default void heapBudget(long bytes, long unit) {}

  /**
   * Returns the heap budget for all databases in bytes, or {@link Long#MAX_VALUE} if it is unknown.
   */
  default long heapBudget() {
    return Long.MAX_VALUE;
  }

  /** Returns the lower of {@link #maxBytes} and {@link #heapBudget}, or 0 if there is no limit. */
  default long effectiveMaxBytes() {
    long limit = Math.min(maxBytes() == 0 ? Long.MAX_VALUE : maxBytes(), heapBudget());
    return limit == Long.MAX_VALUE ? 0 : limit;
  }

  /** Removes up to {@code limit} expired entries, and returns the number removed. */
  int expire(int limit);

  /**
   * Returns the time at which {@link #expire} next has work to do, or {@link Keyspace#NO_EXPIRY}.
   */
  long nextDeadline();

  /**
   * Enables or disables active expiry, the background removal of expired entries by {@link
   * #expire}. Regardless of this setting, lookups never return an expired entry.
   */
  default void activeExpiry(boolean enabled) {}

  /** Sets whether lookups and writes update the access statistics of entries. Enabled initially. */
  default void trackAccesses(boolean enabled) {}

  /** Sets the memory limit in bytes. 0 means no limit. */
  default void maxBytes(long bytes) {}

  /** Returns the eviction policy. */
  default Policy policy() {
    return Policy.NOEVICTION;
  }

  default void policy(Policy policy) {}

  /**
   * Returns the number of entries that the LRU and LFU policies sample for each eviction, from 1 to
   * 64.
   */
  default int samples() {
    return 5;
  }

  default void samples(int samples) {}

  /**
   * Sets the size, in bytes, from which an entry counts as large. {@link StoreListener#grew} is
   * called only for large entries.
   */
  default void largeEntryThreshold(long bytes) {}

  /** Returns the number of read lookups that found their key. */
  default long hits() {
    return 0;
  }

  /** Returns the number of read lookups that did not find their key. */
  default long misses() {
    return 0;
  }

  /** Returns the number of keys removed because they had expired. */
  default long expired() {
    return 0;
  }

  /** Returns the number of keys evicted to free memory. */
  default long evicted() {
    return 0;
  }

  /** Resets the hit, miss, expiry and eviction counters ({@code CONFIG RESETSTAT}). */
  default void resetCounters() {}

  /**
   * Returns whether writes may soon be rejected, because the entries fill 90% of their limit and
   * the policy can evict none of them.
   */
  boolean isNearlyFull();
}
