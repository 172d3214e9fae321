package dev.trimaran.base;

import java.time.Duration;

/**
 * Converts the durations that callers pass as timeouts. {@code ChronoUnit.FOREVER.getDuration()} is
 * a common way to say "no timeout", but {@link Duration#toNanos} throws for it, and {@code
 * Long.MAX_VALUE} nanoseconds overflow when they are added to the time of a clock.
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
