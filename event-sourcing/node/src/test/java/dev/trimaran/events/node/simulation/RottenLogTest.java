package dev.trimaran.events.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.core.model.Direction;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** Tests bit rot in the events of a node's log. */
class RottenLogTest {

  private static final int EVENTS = 200;

  private final EventCluster cluster = EventCluster.started(1);

  private boolean isWhole(NodeId id) {
    try {
      return cluster
              .node(id)
              .reader()
              .readStream("orders-1", 0, Direction.FORWARDS, EVENTS, 1 << 20)
              .events()
              .size()
          == EVENTS;
    } catch (IOException e) {
      assertThat(e).hasMessageContaining("try again in a moment");
      return false;
    }
  }

  @Test
  void repairsCorruptEventsFromOtherNodes() {
    cluster.write("orders-1", 0, EVENTS);
    NodeId victim = cluster.follower();
    cluster.crash(victim); // clears its cache of recent events
    String segment =
        cluster.simulation.disk(victim).paths().stream()
            .filter(path -> path.endsWith(".wal"))
            .findFirst()
            .orElseThrow();
    for (int position = 5_000; position < 40_000; position += 5_000) {
      cluster.simulation.disk(victim).flipBit(segment, position, 3);
    }
    cluster.start(victim);
    cluster.await(() -> cluster.node(victim).reader().isReady());
    assertThat(isWhole(victim)).isFalse();
    cluster.await(() -> isWhole(victim));
  }
}
