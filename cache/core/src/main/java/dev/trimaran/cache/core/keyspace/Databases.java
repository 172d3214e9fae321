package dev.trimaran.cache.core.keyspace;

import dev.trimaran.cache.core.eviction.Policy;

/** All databases of a node, which share memory, time and one limit. */
public interface Databases {

  /** How many there are; Redis's default is 16. */
  int count();

  /** The database of that number, 0 to {@link #count} - 1. */
  Keyspace database(int number);

  /**
   * Exchanges the contents of two databases ({@code SWAPDB}). The keyspaces change their numbers,
   * so callers must get theirs by {@link #database} again.
   */
  void swap(int one, int other);

  /** Sets the time, in milliseconds since the epoch; called before each command and tick. */
  void now(long nowMs);

  long now();

  /** Bytes held by all entries and their indexes. */
  long usedBytes();

  /** The most bytes that were ever used. */
  default long peakBytes() {
    return usedBytes();
  }

  /** The part of the used bytes that is not entries, such as indexes; O(size of the indexes). */
  default long overheadBytes() {
    return 0;
  }

  /** The limit in bytes; 0 is none. */
  long maxBytes();

  /**
   * Evicts entries by the policy until the store is within its limits, and reports each to the
   * listener first. Returns whether it is within them now: {@code noeviction} never evicts.
   */
  default boolean makeRoom() {
    return makeRoom(0);
  }

  /**
   * The same, with room for {@code more} bytes in the memory of the process ({@link #memory}).
   *
   * @param more bytes that one large request needs; 0 for others
   */
  boolean makeRoom(long more);

  /**
   * Sets how many bytes of heap the process has for all databases; the store keeps to them even if
   * {@link #maxBytes} is higher.
   *
   * @param unit the unit in which the heap allocates large arrays; 0 where it has none
   */
  default void memory(long bytes, long unit) {}

  /** How many bytes the process has for all databases; {@link Long#MAX_VALUE} if unknown. */
  default long memory() {
    return Long.MAX_VALUE;
  }

  /** The limit in force: the lower of {@link #maxBytes} and {@link #memory}; 0 is none. */
  default long effectiveMaxBytes() {
    long limit = Math.min(maxBytes() == 0 ? Long.MAX_VALUE : maxBytes(), memory());
    return limit == Long.MAX_VALUE ? 0 : limit;
  }

  /** Removes expired entries, up to {@code limit}; returns how many. */
  int expire(int limit);

  /** When {@link #expire} has something to do next, or {@link Keyspace#NO_DEADLINE}. */
  long nextDeadline();

  /** Sets whether {@link #expire} removes anything; lookups never find an expired entry. */
  default void expiresByItself(boolean is) {}

  /** Sets whether lookups and writes count as uses of their entries; they do at first. */
  default void countsUses(boolean is) {}

  /** Sets the limit in bytes; 0 is none. */
  default void maxBytes(long bytes) {}

  /** Which entries are evicted at the limit. */
  default Policy policy() {
    return Policy.NOEVICTION;
  }

  default void policy(Policy policy) {}

  /** How many entries a sampling policy compares for each eviction, 1 to 64. */
  default int samples() {
    return 5;
  }

  default void samples(int samples) {}

  /** Sets the size from which {@link StoreListener#grew} is called for an entry. */
  default void reportFrom(long bytes) {}

  /** Lookups to read that found their key. */
  default long hits() {
    return 0;
  }

  /** Lookups to read that did not. */
  default long misses() {
    return 0;
  }

  /** Keys removed because their deadline had passed. */
  default long expired() {
    return 0;
  }

  /** Keys evicted to make room. */
  default long evicted() {
    return 0;
  }

  /** Sets the four counters above to 0 ({@code CONFIG RESETSTAT}). */
  default void resetCounters() {}
}
