package dev.trimaran.cache.core.store.keyspace;

/**
 * The kind of a key lookup. The kind determines whether the lookup updates the hit and miss
 * counters, and whether it updates the key's access statistics, which the eviction policy uses.
 */
public enum Access {
  /** Updates both the hit and miss counters and the key's access statistics. */
  READ,
  /** Updates only the key's access statistics. */
  WRITE,
  /**
   * Updates only the hit and miss counters. Used by {@code EXISTS}, {@code TYPE} and {@code TTL}.
   */
  STATS_ONLY,
  /** Updates no counters or statistics. Used by {@code OBJECT} and {@code SCAN}. */
  PEEK
}
