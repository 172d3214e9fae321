package dev.trimaran.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.node.model.LostDirectoryException;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A wiped voter that restarts under its old identity could help elect a leader that lacks entries
 * it had acknowledged, so its peers reject it. If the operator lets it rejoin, it does not count
 * toward a quorum until it has every entry that it may have acknowledged.
 */
@Tag("slow")
@Tag("seeded")
@Tag("soak")
class WipedVoterTest {

  private static final int SEEDS = Soak.size(3, 15);

  /** A scenario on a healthy cluster whose voter {@code wiped} loses its directory. */
  private interface Story {
    void tell(SimulatedCluster cluster, NodeId leader, NodeId wiped, NodeId third);
  }

  private static void play(int size, Retention retention, Story story) {
    SeedRunner.run(
        Seeds.first(),
        Seeds.count(SEEDS),
        (Simulation simulation) -> {
          SimulatedCluster cluster = new SimulatedCluster(simulation, size);
          cluster.config = cluster.config.withRetention(retention);
          cluster.snapshots = new SnapshotPolicy(15, Long.MAX_VALUE, 3);
          cluster.startAll();
          NodeId leader = cluster.leader();
          NodeId wiped = cluster.other(leader);
          story.tell(cluster, leader, wiped, cluster.other(leader, wiped));
        });
  }

  private static void wipe(SimulatedCluster cluster, NodeId id) {
    cluster.crash(id);
    cluster.simulation.disk(id).wipe();
  }

  /** {@code wiped} loses entries that only it and the leader had acknowledged. */
  private static void wipeWhatItHasAlone(
      SimulatedCluster cluster, NodeId leader, NodeId wiped, NodeId behind) {
    for (int i = 0; i < 20; i++) {
      cluster.put(leader, "all" + i);
    }
    cluster.awaitSame();
    cluster.crash(behind);
    for (int i = 0; i < 5; i++) {
      cluster.put(leader, "two" + i);
    }
    assertThat(cluster.node(wiped).view().lastIndex()).isPositive();
    wipe(cluster, wiped);
  }

  /** Wipes a voter and lets it rejoin without the knowledge of {@code down}. */
  private static RunningNode rejoinWithout(
      SimulatedCluster cluster, NodeId leader, NodeId wiped, NodeId down) {
    cluster.put(leader, "before");
    cluster.awaitSame();
    cluster.crash(down);
    wipe(cluster, wiped);
    RunningNode again = cluster.start(wiped, true);
    cluster.simulation.run(Duration.ofSeconds(5));
    cluster.put(wiped, "meanwhile");
    return again;
  }

  private static void isAMember(SimulatedCluster cluster, NodeId wiped, RunningNode again) {
    assertThat(again.stopped()).isNotDone();
    cluster.put(wiped, "after");
    cluster.awaitSame();
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  void aWipedVoterIsRejectedAndCannotElectALeader(Retention retention) {
    play(
        3,
        retention,
        (cluster, leader, wiped, behind) -> {
          wipeWhatItHasAlone(cluster, leader, wiped, behind);
          cluster.crash(leader);

          cluster.start(behind);
          RunningNode again = cluster.start(wiped);
          var _ = cluster.propose(behind, "new");
          cluster.simulation.run(Duration.ofSeconds(20));
          assertThat(again.stopped()).isCompletedExceptionally();
          assertThatThrownBy(() -> again.stopped().join())
              .hasCauseInstanceOf(LostDirectoryException.class)
              .hasMessageContaining("withRejoin");
          assertThat(cluster.node(behind).view().role()).isNotEqualTo(Role.LEADER);
          assertThat(cluster.commands(behind)).noneMatch(command -> command.startsWith("new"));
        });
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  void aRejoiningNodeDoesNotVoteUntilItHasCaughtUp(Retention retention) {
    play(
        3,
        retention,
        (cluster, leader, wiped, behind) -> {
          wipeWhatItHasAlone(cluster, leader, wiped, behind);
          cluster.crash(leader);

          // The rejoining node must not help elect the lagging node, which lacks entries.
          cluster.start(behind);
          cluster.start(wiped, true);
          cluster.simulation.run(Duration.ofSeconds(20));
          assertThat(cluster.nodes.values()).noneMatch(node -> node.view().role() == Role.LEADER);

          cluster.start(leader);
          NodeId next = cluster.leader();
          cluster.put(next, "after");
          cluster.awaitSame();
          assertThat(cluster.commands(wiped)).contains("two4", "after").hasSize(26);

          // The rejoined node counts toward a quorum again, so writes succeed with a peer down.
          cluster.simulation.run(Duration.ofSeconds(2));
          cluster.crash(cluster.other(wiped));
          cluster.put(wiped, "with the rejoined");
          assertThat(cluster.commands(wiped)).contains("two4", "with the rejoined");

          // It remains a member after a restart, with or without the rejoin option.
          cluster.crash(wiped);
          cluster.start(wiped);
          cluster.put(wiped, "again");
        });
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  void aRejoiningNodeDoesNotCountTowardAQuorumBeforeItsBarrier(Retention retention) {
    play(
        3,
        retention,
        (cluster, leader, wiped, third) -> {
          wipeWhatItHasAlone(cluster, leader, wiped, third);
          cluster.start(wiped, true);
          // Only the leader and the wiped voter remain, and the wiped voter cannot count.
          var stuck = cluster.propose(leader, "new");
          cluster.simulation.run(Duration.ofSeconds(4));
          assertThat(stuck.isDone() && !stuck.isCompletedExceptionally()).isFalse();
          cluster.start(third);
          cluster.leader();
          cluster.put(third, "more");
          cluster.awaitSame();
          assertThat(cluster.commands(wiped)).contains("two4", "more");
        });
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  void aWipedVoterRejoinsWhileAFiveNodeClusterStaysAvailable(Retention retention) {
    play(
        5,
        retention,
        (cluster, leader, wiped, third) -> {
          for (int i = 0; i < 30; i++) {
            cluster.put(leader, "a" + i);
          }
          wipe(cluster, wiped);
          for (int i = 0; i < 30; i++) {
            cluster.put(leader, "b" + i);
          }
          cluster.start(wiped, true);
          for (int i = 0; i < 30; i++) {
            cluster.put(cluster.leader(), "c" + i);
          }
          cluster.awaitSame();
          assertThat(cluster.commands(wiped)).hasSize(90);
        });
  }

  /** Sends repeated requests to all peers, as servers do to discover each other's addresses. */
  private static void ask(SimulatedCluster cluster, RunningNode node, Duration every) {
    for (int i = 0; i < 50; i++) {
      for (NodeId peer : cluster.ids) {
        var _ = node.ask(peer, new byte[] {1}, Duration.ofSeconds(1));
      }
      cluster.simulation.run(every);
    }
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  void aRejoiningNodeMaySendRequestsBeforeItsPeersRecognizeIt(Retention retention) {
    play(
        3,
        retention,
        (cluster, leader, wiped, third) -> {
          cluster.put(leader, "before");
          wipe(cluster, wiped);
          // The node's first handshake messages are lost, as if it were not connected yet.
          for (NodeId peer : cluster.ids) {
            cluster.simulation.network().cutOneWay(wiped, peer);
          }
          RunningNode again = cluster.start(wiped, true);
          cluster.simulation.run(Duration.ofMillis(500));
          cluster.simulation.network().heal();
          ask(cluster, again, Duration.ofMillis(1));
          cluster.simulation.run(Duration.ofSeconds(5));
          isAMember(cluster, wiped, again);
        });
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  void aPeerThatWasDownDuringARejoinAcceptsTheRejoinedNode(Retention retention) {
    play(
        5,
        retention,
        (cluster, leader, wiped, down) -> {
          RunningNode again = rejoinWithout(cluster, leader, wiped, down);
          cluster.start(down);
          ask(cluster, again, Duration.ofMillis(100));
          isAMember(cluster, wiped, again);
        });
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  void aPeerThatWasDownAcceptsANodeThatRejoinedAndRestarted(Retention retention) {
    play(
        5,
        retention,
        (cluster, leader, wiped, down) -> {
          rejoinWithout(cluster, leader, wiped, down);
          cluster.crash(wiped);
          RunningNode again = cluster.start(wiped);
          cluster.simulation.run(Duration.ofSeconds(2));
          cluster.start(down);
          ask(cluster, again, Duration.ofMillis(100));
          isAMember(cluster, wiped, again);

          // All peers now know of the rejoin, so the node restarts like any other member.
          cluster.crash(wiped);
          cluster.start(wiped);
          cluster.put(wiped, "again");
          cluster.awaitSame();
        });
  }

  /**
   * Peers must not learn a storage ID before it is durable. Each fsync takes a second, and the
   * power fails half a second after the member file appears under the given name.
   */
  @ParameterizedTest
  @CsvSource({
    "member/writing.tmp, false",
    "member/writing.tmp, true",
    "member/known, false",
    "member/known, true"
  })
  void aPowerFailureDuringTheFirstStartIsNotMistakenForAWipe(String unsynced, boolean asks) {
    long second = Duration.ofSeconds(1).toNanos();
    SeedRunner.run(
        1,
        3,
        (Simulation simulation) -> {
          SimulatedCluster cluster = new SimulatedCluster(simulation, 3);
          NodeId slow = cluster.ids.getFirst();
          var disk = simulation.disk(slow);
          disk.settings(new DiskSettings(0, 0, second, second, 0, 0, 0, Long.MAX_VALUE));
          cluster.startAll();
          if (asks) {
            var _ = cluster.node(slow).ask(cluster.other(slow), new byte[1], Duration.ofSeconds(9));
          }
          cluster.await(() -> disk.copy().containsKey(unsynced));
          simulation.run(Duration.ofMillis(500));
          cluster.crash(slow);
          assertThat(disk.copy())
              .as("the crash has taken the number")
              .doesNotContainKey("member/known");
          disk.settings(DiskSettings.HEALTHY);

          RunningNode again = cluster.start(slow);
          simulation.run(Duration.ofSeconds(3));
          isAMember(cluster, slow, again);
        });
  }

  /** Simulates a group that an earlier release created with the rejoin option on every node. */
  @ParameterizedTest
  @EnumSource(Retention.class)
  void reportsHowToRecoverWhenTooManyVotersRejoin(Retention retention) {
    SimulatedCluster cluster = new SimulatedCluster(1, 3);
    cluster.config = cluster.config.withRetention(retention);
    for (NodeId id : cluster.ids) {
      cluster.start(id, true);
    }
    cluster.simulation.run(Duration.ofSeconds(30));
    for (NodeId id : cluster.ids) {
      var refused = cluster.propose(id, "x");
      var read = cluster.node(id).readIndex();
      cluster.await(() -> refused.isDone() && read.isDone());
      assertThat(refused.exceptionNow()).hasMessageContaining("data directory on each node");
      assertThat(read.exceptionNow()).hasMessageContaining("3 of the 3 voters of group 1");
    }
    for (NodeId id : cluster.ids) {
      wipe(cluster, id);
    }
    cluster.startAll();
    cluster.put(cluster.leader(), "x");
  }
}
