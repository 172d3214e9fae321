package dev.trimaran.events.toolkit.subscription;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import org.junit.jupiter.api.Test;

class BackoffTest {

  @Test
  void pausesDoubleUpToTheMaximumWithoutOverflow() {
    var backoff = new Backoff(Duration.ofHours(10), Duration.ofHours(50), 100);
    assertThat(backoff.pause(1)).isEqualTo(Duration.ofHours(10));
    assertThat(backoff.pause(3)).isEqualTo(Duration.ofHours(40));
    for (int failed = 4; failed < 100; failed++) {
      assertThat(backoff.pause(failed)).isEqualTo(Duration.ofHours(50));
    }
    assertThat(Backoff.NONE.pause(1)).isZero();
  }
}
