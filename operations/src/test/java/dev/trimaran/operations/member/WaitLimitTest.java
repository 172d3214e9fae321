package dev.trimaran.operations.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import org.junit.jupiter.api.Test;

class WaitLimitTest {

  @Test
  void aWaitContinuesAfterItsTimeoutUntilTheProgressStops() throws InterruptedException {
    Iterator<Integer> samples = List.of(10, 20, 30, 30).iterator();
    WaitLimit.Wait wait = new WaitLimit(Duration.ZERO, samples::next).start(Duration.ofMillis(1));

    assertThat(List.of(wait.pause(), wait.pause(), wait.pause(), wait.pause()))
        .containsExactly(true, true, true, false);
  }

  @Test
  void aFixedTimeoutIsNotExtended() throws InterruptedException {
    assertThat(new WaitLimit(Duration.ZERO, null).start(Duration.ofMillis(1)).pause()).isFalse();
  }
}
