package dev.trimaran.cache.node.shell;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.port.Clock;
import org.junit.jupiter.api.Test;

final class MicrosecondsTest {

  private static final long EPOCH_NANOS = 1_700_000_000_000_000_000L;

  /** A manual monotonic clock in nanoseconds, and an adjustable wall clock in milliseconds. */
  private static final class TwoClocks implements Clock {
    private long nanos = 123_456_789;
    private long setNanos;

    @Override
    public long nanoTime() {
      return nanos;
    }

    @Override
    public long currentTimeMillis() {
      return (EPOCH_NANOS + nanos + setNanos) / 1_000_000;
    }
  }

  private final TwoClocks clock = new TwoClocks();
  private final Microseconds time = new Microseconds(clock);

  @Test
  void agreesWithTheMillisecondClockAndAdvancesBetweenItsTicks() {
    long last = time.now();
    for (int i = 0; i < 10_000; i++) {
      clock.nanos += 7_000;
      long now = time.now();
      assertThat(now).isGreaterThan(last);
      assertThat(now / 1000).isEqualTo(clock.currentTimeMillis());
      last = now;
    }
  }

  @Test
  void followsWallClockAdjustments() {
    time.now();
    for (long set : new long[] {3_600_000_000_000L, -7_200_000_000_000L, 0}) {
      clock.setNanos = set;
      clock.nanos += 5_000;
      assertThat(time.now() / 1000).isEqualTo(clock.currentTimeMillis());
    }
  }
}
