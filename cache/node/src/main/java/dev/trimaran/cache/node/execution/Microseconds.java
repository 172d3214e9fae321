package dev.trimaran.cache.node.execution;

import dev.trimaran.base.port.Clock;

/**
 * Derives wall-clock time in microseconds from a millisecond clock, using the monotonic nanosecond
 * clock for the fraction. The result is always consistent with the millisecond clock.
 */
final class Microseconds {

  /**
   * The offset between the two clocks is updated only if both were read within this many
   * microseconds of each other. A longer gap means that the thread was paused between the reads.
   */
  private static final long MAX_READ_GAP_MICROS = 100;

  private final Clock clock;

  /** Wall-clock time minus monotonic time, in microseconds. It is never overestimated. */
  private long offset = Long.MIN_VALUE;

  Microseconds(Clock clock) {
    this.clock = clock;
  }

  /** Returns the microseconds since the epoch. */
  long now() {
    long before = clock.nanoTime() / 1000;
    long min = clock.currentTimeMillis() * 1000;
    long monotonic = clock.nanoTime() / 1000;
    boolean isBehind = monotonic + offset < min;
    boolean isSetBack = monotonic + offset >= min + 1000 + MAX_READ_GAP_MICROS;
    boolean readsWereClose = monotonic - before < MAX_READ_GAP_MICROS || offset == Long.MIN_VALUE;
    if (readsWereClose && (isBehind || isSetBack)) {
      offset = min - monotonic;
    }
    return monotonic + offset;
  }
}
