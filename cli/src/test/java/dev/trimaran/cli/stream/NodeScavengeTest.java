package dev.trimaran.cli.stream;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

/** Parses the progress of a scavenge from a node's statistics. */
final class NodeScavengeTest {

  @Test
  void rendersScavengeStatisticsAsAProgressBar() {
    Map<String, String> stats =
        Map.of(
            "es-scavenge-id", "x",
            "es-scavenge-state", "running",
            "es-scavenge-segments", "4",
            "es-scavenge-done", "1",
            "es-scavenge-savedBytes", "2500000");
    NodeScavenge now = NodeScavenge.of(stats);
    assertThat(now.isRunning()).isTrue();
    assertThat(now.bar("h:1"))
        .isEqualTo("h:1 [#######                       ] 1/4 segments, 2.5 MB reclaimed");
    assertThat(now.data("h:1")).containsEntry("segments_done", 1L).containsEntry("endpoint", "h:1");
  }

  @Test
  void detectsANodeWithoutScavengeStatistics() {
    Map<String, String> stats = Map.of("proc-mem", "many");
    assertThat(NodeScavenge.isReported(stats)).isFalse();
    assertThat(NodeScavenge.of(stats).bar("h:1")).contains("0/0 segments");
  }
}
