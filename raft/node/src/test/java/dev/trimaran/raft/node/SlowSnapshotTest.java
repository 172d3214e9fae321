package dev.trimaran.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.simulation.LinkSettings;
import org.junit.jupiter.api.Test;

class SlowSnapshotTest {

  private final SimulatedCluster cluster = new SimulatedCluster(5, 3);

  @Test
  void aFollowerThatReceivesASnapshotSlowlyCatchesUpWhileWritesContinue() {
    cluster.snapshots = new SnapshotPolicy(20, Long.MAX_VALUE, 2);
    cluster.config =
        cluster.config.withRaft(
            cluster.config.tick(),
            new RaftLimits(50, 5, 1 << 20, 4096, 64, 8 << 20, 64 << 20, 1000));
    NodeId leader = cluster.startAll().leader();
    NodeId slow = cluster.other(leader);
    cluster.crash(slow);
    for (int i = 0; i < 100; i++) {
      cluster.put(leader, "x".repeat(1000));
    }
    cluster.simulation.network().settings(LinkSettings.CALM.withDelay(10_000_000, 10_000_000));
    cluster.start(slow);

    // A write and a chunk each take a round trip, so a transfer would span five snapshots.
    for (int i = 0; i < 400; i++) {
      cluster.put(leader, "y");
    }
    assertThat(cluster.commands(slow)).hasSizeGreaterThan(490);

    cluster.run(11);
    cluster.put(leader, "z");
    cluster.await(() -> cluster.node(leader).view().firstIndex() > 490);
  }
}
