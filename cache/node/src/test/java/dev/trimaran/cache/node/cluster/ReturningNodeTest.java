package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.table.ClusterRules;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Requests do not depend on a restarted node while it is busy with its first resyncs. */
@Tag("slow")
final class ReturningNodeTest {

  private static final int SHARDS = 16;
  private static final int MOVE_BYTES_PER_SECOND = 64 << 10;

  private final Scenario story =
      new Scenario(
          new SimulatedCluster.Shape(
              SHARDS,
              2,
              false,
              0,
              new ClusterRules(1, 1000, MOVE_BYTES_PER_SECOND, 1 << 20, Set.of())));

  /** Stores so much that a node needs more than ten seconds to receive its share. */
  private void fill() {
    SimulatedClient client = story.at("n1");
    for (int i = 0; i < 300; i++) {
      story.ask(client, "SET key" + i + " " + "v".repeat(10_000));
    }
  }

  private long metric(String name) {
    return story.cluster.cache("n3").node.view().numbers().getOrDefault(name, -1L);
  }

  @Test
  void aRestartedNodeTakesItsShardsBackFromReplacementsAfterADelay() {
    fill();
    story.cluster.kill("n3");
    story.run(30_000);
    story.cluster.start("n3", 0);
    story.run(4000);
    assertThat(metric("ring_keys_held")).isPositive();
    assertThat(metric("ring_in_sets_of")).isZero();

    story.run(3000);
    assertThat(metric("ring_ready")).as("resyncs are still running").isZero();
    assertThat(metric("ring_in_sets_of")).isPositive();
    story.cluster.settle();
  }

  @Test
  void missingReplicasAreRestoredAtOnceButPrimaryRolesWait() {
    fill();
    story.cluster.stop("n3");
    story.cluster.start("n3", 0);
    story.run(4900);
    assertThat(metric("ring_in_sets_of")).isPositive();
    assertThat(metric("ring_primary_of")).isZero();
    story.cluster.settle();
  }
}
