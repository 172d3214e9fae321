package dev.trimaran.cache.core.keyspace;

/** Determines whether a lookup affects the hit statistics and the eviction order. */
public enum Access {
  /** Counts as a hit or miss, and as an access for eviction. */
  READ,
  /** Counts only as an access for eviction. */
  WRITE,
  /** Counts only as a hit or miss. Used by {@code EXISTS}, {@code TYPE} and {@code TTL}. */
  STATS_ONLY,
  /** Is not counted. Used by {@code OBJECT} and {@code SCAN}. */
  PEEK
}
