package dev.trimaran.base.retry;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

class FailoverPolicyTest {

  private final NodeSelector<String> nodes = new NodeSelector<>(() -> List.of("a", "b", "c"));

  @Test
  void aLateFailureDoesNotMoveOtherCallsAwayFromAWorkingNode() {
    assertThat(nodes.nextAfter("a")).isEqualTo("b");
    assertThat(nodes.nextAfter("b")).isEqualTo("c");
    assertThat(nodes.nextAfter("a")).isEqualTo("b");
    assertThat(nodes.current()).contains("c");
    assertThat(nodes.nextAfter("c")).isEqualTo("a");
    assertThat(nodes.nextAfter("a")).isEqualTo("b");
    assertThat(nodes.current()).contains("b");
  }

  @Test
  void jitterShortensAPauseByAtMostHalf() {
    var random = new Random(1);
    var backoff = ExponentialBackoff.FAILOVER;
    assertThat(backoff.jitteredNanos(1, random)).isEqualTo(10_000_000L);
    assertThat(backoff.jitteredNanos(3, random)).isBetween(20_000_000L, 40_000_000L);
    assertThat(backoff.jitteredNanos(Long.MAX_VALUE, random)).isBetween(125_000_000L, 250_000_000L);
  }
}
