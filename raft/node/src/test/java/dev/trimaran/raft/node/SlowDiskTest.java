package dev.trimaran.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.simulation.DiskSettings;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** One node's disk stalls for several seconds, as shared or failing disks do. */
class SlowDiskTest {

  private static final long STILL = 6_000_000_000L;
  private static final DiskSettings STALLED =
      new DiskSettings(2_000, 20_000, STILL, STILL + 1, 0.5, 0, 0, Long.MAX_VALUE);

  private final SimulatedCluster cluster = new SimulatedCluster(7, 3);

  private NodeId other(NodeId... not) {
    return cluster.ids.stream()
        .filter(id -> java.util.List.of(not).stream().noneMatch(id::equals))
        .findFirst()
        .orElseThrow();
  }

  /** The only remaining follower cannot persist entries, but still responds. */
  @Test
  void leadershipAndReadsDoNotWaitForAFollowersDisk() {
    NodeId leader = cluster.startAll().leader();
    cluster.put(leader, "a");
    cluster.awaitSame();
    NodeId slow = other(leader);
    cluster.crash(other(leader, slow));
    cluster.simulation.run(Duration.ofSeconds(3));
    long term = cluster.node(leader).view().term();
    cluster.simulation.disk(slow).settings(STALLED);
    CompletableFuture<StateMachine.Result> write = cluster.propose(leader, "b");
    cluster.simulation.run(Duration.ofMillis(500));
    CompletableFuture<Long> read = cluster.node(leader).readIndex();
    cluster.simulation.run(Duration.ofSeconds(4));
    assertThat(write).isNotDone();
    assertThat(read).isCompleted();
    assertThat(cluster.node(leader).view().term()).isEqualTo(term);
    cluster.await(write::isDone);
  }

  /** The followers commit without the leader's disk, so unsynced entries pile up in its memory. */
  @Test
  void aLeaderWithASlowDiskBoundsItsUnsyncedEntries() {
    RaftLimits usual = RaftLimits.DEFAULT;
    int max = 1 << 20;
    int bytes = 9000;
    cluster.config =
        cluster.config.withRaft(
            cluster.config.tick(),
            new RaftLimits(
                usual.electionTicks(),
                usual.heartbeatTicks(),
                64 << 10,
                64,
                8,
                256 << 10,
                max,
                64 << 10));
    NodeId leader = cluster.startAll().leader();
    NodeId follower = other(leader);
    cluster.simulation.disk(leader).settings(STALLED);
    for (int i = 0; i < 4 * max / bytes; i++) {
      cluster.propose(follower, "x".repeat(bytes));
      cluster.simulation.run(Duration.ofMillis(1));
    }
    View view = cluster.node(leader).view();
    long held = (view.lastIndex() - view.durable()) * bytes;
    assertThat(held).isBetween(max / 2L, max + 2L * bytes);
  }
}
