package dev.trimaran.events.toolkit.log;

import java.time.Duration;

/**
 * Makes timeouts, pauses and leases safe for arithmetic. Callers write {@code
 * ChronoUnit.FOREVER.getDuration()} to wait without end, which overflows nanoseconds and instants.
 */
public final class Timeouts {

  /** The maximum wait, about 100 years. The sum of two still fits into a long of nanoseconds. */
  public static final Duration MAX = Duration.ofDays(36_525);

  private Timeouts() {}

  /** The nearest duration between zero and {@link #MAX}. */
  public static Duration clamp(Duration timeout) {
    if (timeout.isNegative()) {
      return Duration.ZERO;
    }
    return timeout.compareTo(MAX) > 0 ? MAX : timeout;
  }
}
