package dev.trimaran.cache.cluster.replication;

/** Numbers the probes of a node. A stamp is the time of sending, and no two are equal. */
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

  static long ms(long stamp) {
    return stamp >> COUNTER_BITS;
  }
}
