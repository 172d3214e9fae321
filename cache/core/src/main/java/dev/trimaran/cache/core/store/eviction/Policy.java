package dev.trimaran.cache.core.store.eviction;

import java.util.Locale;
import org.jspecify.annotations.Nullable;

/**
 * The eviction policy, which selects the entries to evict when memory is full. Supports Redis's
 * policies under their Redis names, plus S3-FIFO.
 */
public enum Policy {
  NOEVICTION(Ranking.NONE, false),
  ALLKEYS_S3FIFO(Ranking.QUEUES, false),
  ALLKEYS_LRU(Ranking.RECENCY, false),
  VOLATILE_LRU(Ranking.RECENCY, true),
  ALLKEYS_LFU(Ranking.FREQUENCY, false),
  VOLATILE_LFU(Ranking.FREQUENCY, true),
  ALLKEYS_RANDOM(Ranking.RANDOM, false),
  VOLATILE_RANDOM(Ranking.RANDOM, true),
  VOLATILE_TTL(Ranking.TTL, true);

  /** How a policy selects the entry to evict. */
  public enum Ranking {
    /** Evicts nothing. */
    NONE,
    /**
     * Uses the S3-FIFO algorithm, which keeps new keys in a small queue and promotes reused keys to
     * a main queue.
     */
    QUEUES,
    /** Evicts the least recently used entry in a random sample. */
    RECENCY,
    /** Evicts the least frequently used entry in a random sample. */
    FREQUENCY,
    /** Evicts a random entry. */
    RANDOM,
    /** Evicts the entry that expires first. */
    TTL
  }

  private final Ranking ranking;
  private final boolean volatileOnly;

  Policy(Ranking ranking, boolean volatileOnly) {
    this.ranking = ranking;
    this.volatileOnly = volatileOnly;
  }

  public Ranking ranking() {
    return ranking;
  }

  /** Returns whether the policy evicts only keys that have a TTL. */
  public boolean volatileOnly() {
    return volatileOnly;
  }

  /** Returns the value for {@code maxmemory-policy}, such as {@code allkeys-lru}. */
  public String text() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns the policy with the given name, ignoring case, or null. */
  public static @Nullable Policy of(String text) {
    for (Policy policy : values()) {
      if (policy.text().equalsIgnoreCase(text)) {
        return policy;
      }
    }
    return null;
  }
}
