package dev.trimaran.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.simulation.Trace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An idle group sleeps between its timers, which still expire on time. All times are virtual. */
final class IdleGroupTest {
  private static SimulatedCluster idle(int size) {
    var cluster = new SimulatedCluster(1, size).startAll();
    cluster.put(cluster.leader(), "a");
    cluster.run(1);
    return cluster;
  }

  private static long pollsPerSecond(SimulatedCluster cluster) {
    long before = cluster.simulation.trace().count(Trace.Kind.POLL);
    cluster.run(5);
    return (cluster.simulation.trace().count(Trace.Kind.POLL) - before) / 5;
  }

  @Test
  void aSingleNodeWakesOnlyToCheckItsDiskAndMemory() {
    assertThat(pollsPerSecond(idle(1))).isBetween(1L, 5L);
  }

  @Test
  void aGroupWakesOnlyForHeartbeats() {
    // Each of ten heartbeats has one timer, two requests and up to two responses.
    assertThat(pollsPerSecond(idle(3))).isBetween(40L, 60L);
  }

  @Test
  void aSleepingFollowerCampaignsWithinItsRandomElectionTimeout() {
    SimulatedCluster cluster = idle(3);
    List<Long> delaysMs = new ArrayList<>();
    for (int round = 0; round < 20; round++) {
      NodeId leader = cluster.leader();
      cluster.simulation.pause(leader);
      long startNanos = cluster.simulation.nowNanos();
      cluster.await(() ->
          cluster.nodes.values().stream()
              .anyMatch(node -> node.view().role() == Role.PRE_CANDIDATE));
      delaysMs.add((cluster.simulation.nowNanos() - startNanos) / 1_000_000);
      cluster.simulation.resume(leader);
      cluster.run(3);
    }
    assertThat(delaysMs)
        .allMatch(ms -> ms >= 880 && ms <= 2000)
        .anyMatch(ms -> ms < 1150)
        .anyMatch(ms -> ms > 1350);
  }

  @Test
  void aFollowerThatWasPausedWhileAsleepWaitsForHeartbeats() {
    SimulatedCluster cluster = idle(3);
    NodeId leader = cluster.leader();
    NodeId follower = cluster.other(leader);
    cluster.ids.forEach(cluster.simulation::pause);
    cluster.run(10);
    cluster.simulation.resume(follower);
    cluster.simulation.run(Duration.ofMillis(450));
    assertThat(cluster.node(follower).view().leader()).isEqualTo(leader);
  }

  @Test
  void aRequestToAPeerTimesOutOnTime() {
    SimulatedCluster cluster = idle(3);
    NodeId leader = cluster.leader();
    cluster.simulation.pause(leader);
    var answer =
        cluster.node(cluster.other(leader)).ask(leader, new byte[0], Duration.ofMillis(100));
    cluster.simulation.run(Duration.ofMillis(125));
    assertThat(answer).isCompletedExceptionally();
  }
}
