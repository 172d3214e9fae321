package dev.trimaran.operations.demo;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class OutageTest {

  private static final long MS = 1_000_000;
  private static final Map<String, Integer> EARLIER_LOSS = Map.of("kv", 0, "cache", 7);

  private final Outage outage = new Outage(0, "n3", EARLIER_LOSS);

  @Test
  void aCrashIsNotBlamedForEarlierLosses() {
    outage.addExit("n1", true);
    outage.observe(Optional.of("n3"), 20 * MS);
    assertThat(outage.describe(EARLIER_LOSS))
        .isEqualTo("n1 killed, n3 still leads, 0 acknowledged writes lost");
  }

  @Test
  void aKilledLeaderThatWinsAgainHasNotLedThroughout() {
    outage.addExit("n3", true);
    outage.observe(Optional.of("n3"), 900 * MS);
    outage.observe(Optional.of("n3"), 950 * MS);
    assertThat(outage.describe()).isEqualTo("n3 killed, n3 leads after 900 ms");
  }

  @Test
  void overlappingCrashesShareTheirLossesWhichTheCacheAllows() {
    outage.addExit("n1", true);
    outage.observe(Optional.of("n3"), 20 * MS);
    outage.addExit("n2", false);
    outage.observe(Optional.empty(), 2_000 * MS);
    assertThat(outage.describe()).isEqualTo("n1 killed, n2 exited, no leader");
    outage.observe(Optional.of("n3"), 16_000 * MS);
    assertThat(outage.describe(Map.of("kv", 1, "cache", 10)))
        .startsWith(
            "n1 killed, n2 exited, n3 leads after 16000 ms, 4 acknowledged writes lost (3 in")
        .contains("guarantees allow");
  }
}
