package dev.trimaran.chaos.process.run;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RunnerTest {

  private static final Map<String, Duration> PAUSES =
      Map.of("kv", Duration.ofMillis(1_000), "events", Duration.ofMillis(1_001));

  @Test
  void aRunWithFaultsFailsIfItInjectedNone() {
    assertThat(Runner.check(1, PAUSES, null)).isEmpty();
    assertThat(Runner.check(0, PAUSES, null)).containsExactly("vacuous: no fault was injected");
  }

  @Test
  void aRunWithoutFaultsFailsIfAPauseExceedsTheLimit() {
    assertThat(Runner.check(0, PAUSES, Duration.ofSeconds(1)))
        .containsExactly(
            "events: no write was acknowledged for 1001 ms without a fault; the limit is 1000 ms");
  }
}
