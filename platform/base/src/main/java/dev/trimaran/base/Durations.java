package dev.trimaran.base;

import java.time.Duration;

/**
 * Converts timeouts to nanoseconds without overflow.
 *
 * <p>Callers often pass {@code ChronoUnit.FOREVER.getDuration()} to mean "no timeout", but {@link
 * Duration#toNanos} throws an exception for that value. Substituting {@code Long.MAX_VALUE} would
 * not work either, because adding it to the current time overflows.
 */
public final class Durations {

  /** About 73 years. Sums and differences of a few such values still fit into a {@code long}. */
  public static final long MAX_NANOS = Long.MAX_VALUE / 4;

  private static final Duration MAX = Duration.ofNanos(MAX_NANOS);
  private static final Duration MIN = MAX.negated();

  private Durations() {}

  /** Returns the duration in nanoseconds, clamped to plus or minus {@link #MAX_NANOS}. */
  public static long nanos(Duration duration) {
    if (duration.compareTo(MAX) > 0) {
      return MAX_NANOS;
    }
    return duration.compareTo(MIN) < 0 ? -MAX_NANOS : duration.toNanos();
  }
}
