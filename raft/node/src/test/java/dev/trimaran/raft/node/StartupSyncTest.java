package dev.trimaran.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.simulation.DiskSettings;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Restarting a node after a failed fsync amounts to retrying the fsync: the next incarnation reads
 * data from the page cache that never reached the disk.
 */
class StartupSyncTest {

  private static final NodeId ONE = new NodeId(1);
  private static final DiskSettings MERCILESS = DiskSettings.HEALTHY.withSurvival(0);

  /** Long enough that later writes use other pages, and cannot persist this value by accident. */
  private static final String B = "b".repeat(9000);

  private final SimulatedCluster cluster = new SimulatedCluster(7, 1);

  private void stopsByASyncThatFails() {
    cluster.simulation.disk(ONE).settings(MERCILESS);
    cluster.startAll().leader();
    cluster.put(ONE, "a");
    cluster.simulation.disk(ONE).settings(MERCILESS.withFailures(0, 1));
    cluster.propose(ONE, B);
    cluster.await(() -> cluster.node(ONE).stopped().isDone());
    cluster.kill(ONE);
  }

  @Test
  void entriesRecoveredAfterAFailedFsyncSurviveAPowerFailure() {
    stopsByASyncThatFails();
    cluster.simulation.disk(ONE).settings(MERCILESS);
    cluster.start(ONE);
    cluster.await(() -> cluster.commands(ONE).size() == 2);
    cluster.crash(ONE);
    cluster.start(ONE);
    cluster.leader();
    cluster.put(ONE, "c");
    assertThat(cluster.commands(ONE)).isEqualTo(List.of("a", B, "c"));
  }

  @Test
  void aPersistentFsyncFailureAlsoStopsTheRestartedNode() {
    stopsByASyncThatFails();
    RunningNode next = cluster.start(ONE);
    cluster.await(() -> next.stopped().isDone());
    assertThat(next.stopped()).isCompletedExceptionally();
    assertThat(cluster.commands(ONE)).as("shown").isEmpty();
  }
}
