package dev.trimaran.cache.node.listener;

/** When a connection last received input, and how long it has waited for the rest of a request. */
final class ReadTimes {

  private static final long NANOS_PER_SECOND = 1_000_000_000L;

  private long lastReadNanos;
  private long partialSinceNanos;
  private boolean swept;

  void read(long nowNanos) {
    lastReadNanos = nowNanos;
  }

  /** Sets whether the connection waits only for the rest of a request. */
  void awaitsRest(boolean value) {
    if (!value) {
      partialSinceNanos = 0;
    } else if (partialSinceNanos == 0) {
      partialSinceNanos = lastReadNanos;
    }
  }

  boolean isIdle(long nowNanos, ClientLimits limits) {
    return limits.idleSeconds() > 0
        && nowNanos - lastReadNanos > limits.idleSeconds() * NANOS_PER_SECOND;
  }

  /**
   * Returns whether a partially received request has exceeded its timeout. The timeout is extended
   * by one second for each KiB received.
   */
  boolean hasPartialRequestTimedOut(long nowNanos, ClientLimits limits, int receivedBytes) {
    long allowed = limits.frameSeconds() + receivedBytes / 1024L;
    return partialSinceNanos != 0
        && limits.frameSeconds() != 0
        && nowNanos - partialSinceNanos > allowed * NANOS_PER_SECOND;
  }

  /** Returns true only for the first call. */
  boolean isFirstSweep() {
    boolean first = !swept;
    swept = true;
    return first;
  }
}
