package dev.trimaran.events.toolkit.log;

import java.time.Duration;

/**
 * Clamps timeouts, delays and lease durations so that arithmetic on them cannot overflow. Callers
 * may pass {@code ChronoUnit.FOREVER.getDuration()} to wait indefinitely. Without clamping, that
 * duration would overflow when converted to nanoseconds or added to an instant.
 */
public final class Timeouts {

  /**
   * The maximum duration, about 100 years. Twice this value in nanoseconds still fits in a long.
   */
  public static final Duration MAX = Duration.ofDays(36_525);

  private Timeouts() {}

  /** Returns the duration clamped to the range from zero to {@link #MAX}. */
  public static Duration clamp(Duration timeout) {
    if (timeout.isNegative()) {
      return Duration.ZERO;
    }
    return timeout.compareTo(MAX) > 0 ? MAX : timeout;
  }
}
