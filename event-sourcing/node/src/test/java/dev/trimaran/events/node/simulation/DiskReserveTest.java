package dev.trimaran.events.node.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.core.model.CommandResult;
import dev.trimaran.events.core.model.EventCommand;
import dev.trimaran.events.core.model.EventId;
import dev.trimaran.events.core.model.ExpectedRevision;
import dev.trimaran.events.node.EventNode;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.raft.node.wal.WalConfig;
import dev.trimaran.simulation.DiskFaults;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A cluster fills the disks of all its nodes, and empties them again. */
@Tag("slow")
class DiskReserveTest {

  private static final int SEGMENT_BYTES = 256 << 10;

  private final EventCluster cluster =
      new EventCluster(
          new Simulation(1),
          Set.of(),
          7,
          new WalConfig(SEGMENT_BYTES, 16 << 10, 1, 4 * SEGMENT_BYTES));
  private long ids;

  /** Writes through any node, and returns false if that node's disk is too full. */
  private boolean accepts(EventCommand command) {
    EventNode node = cluster.node(EventCluster.IDS.get((int) (ids++ % 3)));
    CompletableFuture<CommandResult> result = node.writer().write(command);
    cluster.await(result::isDone);
    if (result.isCompletedExceptionally()) {
      assertThat(result.exceptionNow())
          .isInstanceOfSatisfying(
              RaftException.class,
              e -> assertThat(e.reason()).isEqualTo(RaftException.Reason.DISK_FULL));
    }
    return !result.isCompletedExceptionally();
  }

  private long usedBytes(NodeId id) {
    DiskFaults disk = cluster.simulation.disk(id);
    return disk.paths().stream().mapToLong(disk::size).sum();
  }

  @Test
  void deletionsLeaveRoomForTheScavengeThatEmptiesTheDisks() {
    long capacity = 11 * SEGMENT_BYTES;
    for (NodeId id : EventCluster.IDS) {
      cluster.simulation.disk(id).settings(DiskSettings.HEALTHY.withCapacity(capacity));
    }
    cluster.startAll();
    cluster.leader();
    while (accepts(EventCluster.event("sensor-" + ids % 2, ids, 3900))) {
      assertThat(ids).isLessThan(1000);
    }
    cluster.simulation.run(Duration.ofSeconds(10));
    assertThat(cluster.nodes.values()).allMatch(node -> node.raft().isDiskFull());

    assertThat(accepts(EventCluster.metadata("sensor-0", ids, "{\"$maxCount\":1}"))).isTrue();
    var id = new EventId(2, 0);
    assertThat(accepts(new EventCommand.Tombstone(0, "sensor-1", ExpectedRevision.ANY, id)))
        .isTrue();
    String large = "{\"note\":\"" + "x".repeat(3000) + "\"}";
    int accepted = 0;
    for (int i = 0; i < 450; i++) {
      accepted += accepts(EventCluster.metadata("other", ids, large)) ? 1 : 0;
      cluster.simulation.run(Duration.ofMillis(400));
    }
    assertThat(accepted).isBetween(50, 300);
    assertThat(EventCluster.IDS).allMatch(node -> capacity - usedBytes(node) > SEGMENT_BYTES);

    cluster.simulation.run(Duration.ofSeconds(10));
    cluster.awaitScavenged(cluster.scavenge());
    cluster.await(() -> cluster.nodes.values().stream().noneMatch(n -> n.raft().isDiskFull()));
    assertThat(accepts(EventCluster.event("sensor-0", ids))).isTrue();
  }
}
