package dev.trimaran.cache.core.store.eviction;

/**
 * Packs the access statistics of an entry into 32 bits. The low 24 bits are the time of the last
 * access in seconds; this clock wraps around after 194 days. The high 8 bits are a counter whose
 * meaning depends on the eviction policy. With S3-FIFO, the counter is the number of accesses,
 * capped at {@value #MAX_QUEUE_COUNTER}. With an LFU policy, the counter works as in Redis: it
 * grows with the logarithm of the number of accesses, and decreases by one for each idle minute.
 */
public final class AccessStats {

  /** The maximum value of the S3-FIFO counter. */
  public static final int MAX_QUEUE_COUNTER = 3;

  /**
   * The initial LFU counter of an entry. It is above zero so that a new entry is not evicted first.
   */
  public static final int NEW_FREQUENCY = 5;

  private static final int CLOCK_MASK = (1 << 24) - 1;
  private static final int MAX_COUNTER = 255;
  private static final int LOG_FACTOR = 10;
  private static final int DECAY_SECONDS = 60;

  private AccessStats() {}

  /** Converts a time in milliseconds to the 24-bit clock. */
  public static int clock(long nowMs) {
    return (int) (nowMs / 1000) & CLOCK_MASK;
  }

  /** Returns the statistics of a newly created entry. */
  public static int initial(Policy.Ranking ranking, int clock) {
    return of(ranking == Policy.Ranking.FREQUENCY ? NEW_FREQUENCY : 0, clock);
  }

  public static int of(int counter, int clock) {
    return counter << 24 | clock;
  }

  /** Returns the clock value of the last access. */
  public static int clockOf(int stats) {
    return stats & CLOCK_MASK;
  }

  public static int counter(int stats) {
    return stats >>> 24;
  }

  /**
   * Returns the statistics after one more access.
   *
   * @param random a random number; LFU uses 31 bits of it
   */
  public static int afterAccess(int stats, Policy.Ranking ranking, int clock, int random) {
    return switch (ranking) {
      case QUEUES -> of(Math.min(counter(stats) + 1, MAX_QUEUE_COUNTER), clock);
      case FREQUENCY -> of(increment(frequency(stats, clock), random), clock);
      case NONE, RECENCY, RANDOM, TTL -> stats & ~CLOCK_MASK | clock;
    };
  }

  /**
   * Returns the statistics of an entry created by {@code RESTORE}. That command can supply the idle
   * time or the LFU counter that the entry had on the source server; a negative argument means that
   * the value was not supplied. As in Redis, an LFU policy ignores the idle time, because
   * backdating the last access would lower the counter.
   */
  public static int restored(int initial, Policy.Ranking ranking, long idleSeconds, int frequency) {
    int counter = counter(initial);
    if (frequency >= 0) {
      counter =
          ranking == Policy.Ranking.QUEUES ? Math.min(frequency, MAX_QUEUE_COUNTER) : frequency;
    }
    // Limit the idle time to half of the clock's range, so that very old entries do not wrap around
    // and look new.
    int idle = ranking == Policy.Ranking.FREQUENCY ? 0 : Math.clamp(idleSeconds, 0, CLOCK_MASK / 2);
    return of(counter, (clockOf(initial) - idle) & CLOCK_MASK);
  }

  /** Returns the number of seconds since the last access. */
  public static int idleSeconds(int stats, int clock) {
    return (clock - stats) & CLOCK_MASK;
  }

  /** Returns the LFU counter, reduced by one for each minute since the last access. */
  public static int frequency(int stats, int clock) {
    return Math.max(0, counter(stats) - idleSeconds(stats, clock) / DECAY_SECONDS);
  }

  /** Increments the counter with a probability that decreases as the counter grows. */
  private static int increment(int counter, int random) {
    if (counter >= MAX_COUNTER) {
      return MAX_COUNTER;
    }
    int odds = Math.max(0, counter - NEW_FREQUENCY) * LOG_FACTOR + 1;
    return (random & Integer.MAX_VALUE) % odds == 0 ? counter + 1 : counter;
  }
}
