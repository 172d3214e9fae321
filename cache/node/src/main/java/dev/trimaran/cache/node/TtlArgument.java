package dev.trimaran.cache.node;

import dev.trimaran.cache.core.protocol.text.Numbers;
import java.time.Duration;
import java.time.temporal.ChronoUnit;

/** Formats TTLs as command arguments. */
final class TtlArgument {

  /**
   * The maximum TTL, one million years. Longer durations, such as {@code ChronoUnit.FOREVER}, would
   * overflow the expiry time.
   */
  private static final Duration MAX_TTL = ChronoUnit.MILLENNIA.getDuration().multipliedBy(1000);

  private TtlArgument() {}

  /**
   * Returns the TTL in milliseconds, clamped to the range from one millisecond to a million years.
   */
  static byte[] ms(Duration time) {
    check(time);
    long ms = Math.max(1, (time.compareTo(MAX_TTL) > 0 ? MAX_TTL : time).toMillis());
    byte[] digits = new byte[Numbers.digits(ms)];
    Numbers.write(ms, digits, 0);
    return digits;
  }

  static void check(Duration time) {
    if (!time.isPositive()) { // Every hit of getOrLoad gets here, so the message is built lazily.
      throw new IllegalArgumentException("the time to live must be positive, not " + time);
    }
  }
}
