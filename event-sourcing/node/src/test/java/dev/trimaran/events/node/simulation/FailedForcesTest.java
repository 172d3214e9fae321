package dev.trimaran.events.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.node.EventNode;
import java.io.IOException;
import org.junit.jupiter.api.Test;

/** If fsync fails for a file other than the log, the node stops and reports the reason. */
class FailedForcesTest {

  private final EventCluster cluster = EventCluster.started(1);
  private final NodeId victim = cluster.follower();

  private void awaitStopBy(String path) {
    EventNode node = cluster.node(victim);
    cluster.await(() -> node.raft().stopped().isDone());
    assertThat(node.raft().stopped()).isCompletedExceptionally();
    assertThat(node.raft().stopped().exceptionNow())
        .isInstanceOf(IOException.class)
        .hasMessageContaining(path);
  }

  @Test
  void aFailedFsyncOfTheTableStopsTheNode() {
    cluster.simulation.disk(victim).failSyncsOf("events/table");
    for (int id = 0; id < 40; id++) {
      cluster.write(EventCluster.event("orders-" + id, id));
    }
    awaitStopBy("events/table/");
  }

  @Test
  void aFailedFsyncOfTheIndexStopsTheNode() {
    cluster.simulation.disk(victim).failSyncsOf("events/index");
    cluster.write("orders-1", 0, 100);
    awaitStopBy("events/index/sealing.tmp");
  }

  @Test
  void aFailedFsyncOfTheScavengeProgressStopsTheNode() {
    cluster.simulation.disk(victim).failSyncsOf("events/scavenge");
    var _ = cluster.scavenge();
    awaitStopBy("events/scavenge/progress");
  }

  @Test
  void aFailedFsyncOfTheHashKeyStopsTheNode() {
    cluster.crash(victim);
    cluster.simulation.disk(victim).wipe();
    cluster.simulation.disk(victim).failSyncsOf("events/names");
    cluster.start(victim, true);
    awaitStopBy("events/names");
  }
}
