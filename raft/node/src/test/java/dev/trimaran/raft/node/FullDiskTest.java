package dev.trimaran.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.RaftException.Reason;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.wal.WalConfig;
import dev.trimaran.simulation.DiskSettings;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** On a full disk, the log uses its preallocated space, and all other writes wait. */
class FullDiskTest {

  private static final NodeId ONE = new NodeId(1);
  private static final NodeId TWO = new NodeId(2);
  private static final DiskSettings FULL = DiskSettings.HEALTHY.withCapacity(0);
  private static final int EVERY = 20;
  private static final int LITTLE = 30 << 10;

  private static SimulatedCluster cluster(int size) {
    SimulatedCluster cluster = new SimulatedCluster(7, size);
    cluster.snapshots = new SnapshotPolicy(EVERY, Long.MAX_VALUE, 0);
    return cluster;
  }

  private static void put(SimulatedCluster cluster, NodeId at, int count) {
    for (int i = 0; i < count; i++) {
      cluster.put(at, "more");
    }
  }

  private static void full(SimulatedCluster cluster, NodeId id) {
    cluster.simulation.disk(id).settings(FULL);
    cluster.simulation.run(Duration.ofSeconds(2));
  }

  private static void free(SimulatedCluster cluster, NodeId id) {
    cluster.simulation.disk(id).settings(DiskSettings.HEALTHY);
    cluster.simulation.run(Duration.ofSeconds(20));
  }

  @Test
  void aNodeWithAFullDiskRejectsProposalsButServesReadsAndRestarts() {
    SimulatedCluster cluster = cluster(1);
    cluster.config = cluster.config.withWal(new WalConfig(64 << 10, 16 << 10, 1, 1 << 20));
    cluster.startAll();
    cluster.put(ONE, "before");
    full(cluster, ONE);
    for (int life = 0; life < 3; life++) {
      CompletableFuture<StateMachine.Result> refused = cluster.propose(ONE, "x");
      CompletableFuture<Long> read = cluster.node(ONE).readIndex();
      cluster.await(() -> refused.isDone() && read.isDone());
      assertThat(refused.exceptionNow())
          .isInstanceOfSatisfying(
              RaftException.class, why -> assertThat(why.reason()).isEqualTo(Reason.DISK_FULL))
          .hasMessageContaining("disk");
      assertThat(cluster.node(ONE).isDiskFull()).isTrue();
      assertThat(read).isCompleted();
      cluster.crash(ONE);
      cluster.start(ONE);
      cluster.leader();
      cluster.await(() -> cluster.commands(ONE).equals(List.of("before")));
    }
    free(cluster, ONE);
    cluster.put(ONE, "after");
    assertThat(cluster.node(ONE).isDiskFull()).isFalse();
  }

  /** A leader with a full disk transfers leadership to a node that has free space. */
  @Test
  void theClusterAcceptsWritesWhenTheLeadersDiskIsFull() {
    SimulatedCluster cluster = new SimulatedCluster(7, 3);
    cluster.config = cluster.config.withWal(new WalConfig(64 << 10, 16 << 10, 1, 1 << 20));
    cluster.startAll();
    NodeId leader = cluster.leader();
    NodeId other = leader.equals(ONE) ? TWO : ONE;
    full(cluster, leader);
    for (int i = 0; i < 200; i++) {
      cluster.put(other, "x".repeat(2000));
    }
    assertThat(cluster.leader()).isNotEqualTo(leader);
    free(cluster, leader);
    cluster.awaitSame();
    assertThat(cluster.commands(leader)).hasSize(200);
  }

  /** At the first attempt, the disks of the other nodes are full too. */
  @Test
  void aLeaderWithAFullDiskRetriesTheLeadershipTransfer() {
    SimulatedCluster cluster = new SimulatedCluster(7, 3);
    cluster.config = cluster.config.withWal(new WalConfig(64 << 10, 16 << 10, 1, 1 << 20));
    NodeId leader = cluster.startAll().leader();
    cluster.ids.forEach(id -> cluster.simulation.disk(id).settings(FULL));
    cluster.simulation.run(Duration.ofSeconds(20));
    assertThat(cluster.leader()).isEqualTo(leader);
    NodeId other = leader.equals(ONE) ? TWO : ONE;
    cluster.simulation.disk(other).settings(DiskSettings.HEALTHY);
    cluster.simulation.run(Duration.ofSeconds(80));
    assertThat(cluster.leader()).isEqualTo(other);
  }

  /** The node cannot store newly committed entries, so it cannot serve a linearizable read. */
  @Test
  void aReadFailsOnANodeThatLagsBecauseItsDiskIsFull() {
    SimulatedCluster cluster = new SimulatedCluster(7, 3);
    cluster.config = cluster.config.withWal(new WalConfig(64 << 10, 16 << 10, 1, 1 << 20));
    NodeId full = cluster.startAll().leader();
    full(cluster, full);
    NodeId leader = cluster.leader();
    for (int i = 0; i < 200; i++) {
      cluster.put(leader, "x".repeat(2000));
    }
    CompletableFuture<Long> read = cluster.node(full).readIndex();
    cluster.await(read::isDone);
    assertThat(read.exceptionNow()).hasMessageContaining("was applying committed entries");
    free(cluster, full);
    cluster.awaitSame();
    assertThat(cluster.node(full).readIndex()).satisfies(again -> cluster.await(again::isDone));
  }

  @Test
  void aFullDiskAbortsASnapshotAndALaterSnapshotSucceeds() {
    SimulatedCluster cluster = cluster(1).startAll();
    cluster.put(ONE, "before");
    full(cluster, ONE);
    CompletableFuture<Long> asked = cluster.node(ONE).takeSnapshot();
    cluster.await(asked::isDone);
    assertThat(asked.exceptionNow()).hasMessageContaining("free space on it");
    put(cluster, ONE, 3 * EVERY);
    cluster.crash(ONE);
    RunningNode again = cluster.start(ONE);
    cluster.leader();
    cluster.await(() -> cluster.commands(ONE).size() == 3 * EVERY + 1);
    assertThat(again.stopped()).isNotDone();
    assertThat(cluster.simulation.disk(ONE).paths()).noneMatch(path -> path.startsWith("snap"));
    free(cluster, ONE);
    put(cluster, ONE, EVERY);
    cluster.await(() -> again.metrics().snapshotsTaken() > 0);
  }

  @Test
  void aNewNodeWaitsForDiskSpace() {
    SimulatedCluster cluster = cluster(1);
    cluster.simulation.disk(ONE).settings(FULL);
    cluster.startAll();
    cluster.simulation.run(Duration.ofSeconds(10));
    assertThat(cluster.node(ONE).stopped()).isNotDone();
    free(cluster, ONE);
    cluster.put(ONE, "after");
  }

  /** Unless the node persists its storage ID, its peers will not recognize it after a restart. */
  @Test
  void aNodeFirstStartedOnANearlyFullDiskIsAcceptedAfterARestart() {
    SimulatedCluster cluster = cluster(3);
    cluster.simulation.disk(ONE).settings(DiskSettings.HEALTHY.withCapacity(LITTLE));
    cluster.startAll();
    put(cluster, cluster.leader(), 1);
    cluster.crash(ONE);
    cluster.simulation.disk(ONE).settings(DiskSettings.HEALTHY);
    cluster.start(ONE);
    cluster.crash(TWO);
    put(cluster, cluster.leader(), 1);
    assertThat(cluster.node(ONE).stopped()).isNotDone();
  }

  /** A node with a full disk cannot record a wiped peer's new directory until it has space. */
  @Test
  void recordsAPeersNewDirectoryOnceDiskSpaceIsAvailable() {
    SimulatedCluster cluster = cluster(3).startAll();
    put(cluster, cluster.leader(), 1);
    full(cluster, ONE);
    cluster.crash(TWO);
    cluster.simulation.disk(TWO).wipe();
    cluster.start(TWO, true);
    cluster.simulation.run(Duration.ofSeconds(10));
    assertThat(cluster.node(ONE).stopped()).isNotDone();
    free(cluster, ONE);
    cluster.crash(new NodeId(3));
    cluster.leader();
    put(cluster, TWO, 1);
    cluster.awaitSame();
  }

  @Test
  void receivesTheLeadersSnapshotOnceDiskSpaceIsAvailable() {
    SimulatedCluster cluster = cluster(3).startAll();
    NodeId leader = cluster.leader();
    NodeId behind = leader.equals(ONE) ? TWO : ONE;
    cluster.crash(behind);
    put(cluster, leader, 3 * EVERY);
    cluster.simulation.disk(behind).settings(FULL);
    RunningNode node = cluster.start(behind);
    cluster.simulation.run(Duration.ofSeconds(10));
    assertThat(node.stopped()).isNotDone();
    free(cluster, behind);
    cluster.awaitSame();
  }
}
