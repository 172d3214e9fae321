package dev.trimaran.cache.node.shell;

import dev.trimaran.base.port.Clock;

/**
 * Provides wall-clock time with microsecond resolution. The wall clock only has millisecond
 * resolution, so the fraction is taken from the monotonic nanosecond clock. The result stays
 * consistent with the wall clock's milliseconds.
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
