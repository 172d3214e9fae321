package dev.trimaran.io.conformance;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.port.Clock;
import java.time.Duration;
import org.junit.jupiter.api.Test;

/** Conformance tests for a {@link Clock} without injected faults. */
public abstract class ClockConformance {

  /** Returns the clock under test, which must be the same instance throughout a test. */
  protected abstract Clock clock();

  /** Waits, or advances virtual time, for at least {@code duration}. */
  protected abstract void pass(Duration duration);

  @Test
  void monotonicTimeNeverGoesBack() {
    long before = clock().nanoTime();
    for (int i = 0; i < 1_000; i++) {
      long now = clock().nanoTime();
      assertThat(now - before).isNotNegative();
      before = now;
    }
  }

  @Test
  void monotonicAndWallClockTimeBothAdvance() {
    long nanos = clock().nanoTime();
    long millis = clock().currentTimeMillis();
    pass(Duration.ofMillis(20));
    assertThat(clock().nanoTime() - nanos).isGreaterThanOrEqualTo(20_000_000);
    assertThat(clock().currentTimeMillis() - millis).isGreaterThanOrEqualTo(19);
  }

  @Test
  void wallClockTimeIsAfterTheStartOf2020() {
    assertThat(clock().currentTimeMillis()).isGreaterThan(1_577_836_800_000L);
  }
}
