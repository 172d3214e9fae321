package dev.trimaran.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.simulation.DiskFaults;
import java.time.Duration;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A follower is so far behind that it needs the leader's snapshot. */
class SnapshotFaultsTest {

  private static final int MISSED = 60;

  private final SimulatedCluster cluster = new SimulatedCluster(7, 3);
  private NodeId leader = new NodeId(1);
  private NodeId behind = new NodeId(2);

  @BeforeEach
  void begin() {
    cluster.snapshots = new SnapshotPolicy(20, Long.MAX_VALUE, 0);
    cluster.startAll();
    leader = cluster.leader();
    behind = cluster.ids.stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
    cluster.put(leader, "a");
    cluster.awaitSame();
  }

  private void miss() {
    for (int i = 0; i < MISSED; i++) {
      cluster.put(leader, "b");
    }
  }

  /** A snapshot request may be satisfied by the snapshot that is being installed. */
  @Test
  void aSnapshotCanBeRequestedWhileAnotherIsBeingInstalled() {
    cluster.simulation.network().isolate(behind);
    miss();
    cluster.simulation.network().heal();
    RunningNode node = cluster.node(behind);
    while (cluster.commands(behind).size() <= MISSED && !node.stopped().isDone()) {
      node.takeSnapshot();
      cluster.simulation.run(Duration.ofNanos(20_000));
    }
    assertThat(node.stopped()).isNotDone();
    cluster.awaitSame();
  }

  /** The leader detects the corruption before its followers do, and takes a new snapshot. */
  @Test
  void doesNotSendASnapshotWithAFlippedBit() {
    spoil(false);
  }

  @Test
  void doesNotSendASnapshotWithABadSector() {
    spoil(true);
  }

  private void spoil(boolean sector) {
    cluster.crash(behind);
    miss();
    DiskFaults disk = cluster.simulation.disk(leader);
    for (String path : disk.paths()) {
      if (path.endsWith(".snap") && sector) {
        disk.breakSector(path, disk.size(path) - 40);
      } else if (path.endsWith(".snap")) {
        disk.flipBit(path, disk.size(path) - 40, 3);
      }
    }
    cluster.start(behind);
    cluster.awaitSame();
    assertThat(cluster.node(behind).stopped()).isNotDone();
    assertThat(cluster.node(behind).metrics().snapshotsInstalled()).isPositive();
    assertThat(cluster.node(leader).stopped()).isNotDone();
  }
}
