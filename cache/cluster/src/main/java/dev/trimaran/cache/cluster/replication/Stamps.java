package dev.trimaran.cache.cluster.replication;

/**
 * Issues the stamps of this node's probes. A stamp is the time of sending with a counter in its low
 * bits, so stamps are unique and increasing. A replica echoes the stamp of the latest probe, which
 * shows the primary how recent an acknowledgement is without comparing two clocks.
 */
final class Stamps {

  private static final int COUNTER_BITS = 16;

  private long last;

  long last() {
    return last;
  }

  long next(long nowMs) {
    last = Math.max(last + 1, nowMs << COUNTER_BITS);
    return last;
  }

  /** Returns the time at which a stamp was issued. */
  static long ms(long stamp) {
    return stamp >> COUNTER_BITS;
  }
}
