package dev.trimaran.raft.node;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A voter restored from a backup has lost its later acknowledgments and votes. It must neither act
 * on its stale state nor hang.
 */
@Tag("slow")
@Tag("seeded")
@Tag("soak")
class OlderCopyTest {

  private static final int SEEDS = Soak.size(3, 15);

  private interface Story {
    void tell(SimulatedCluster cluster, NodeId leader, NodeId restored, NodeId third);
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
          NodeId restored = cluster.other(leader);
          story.tell(cluster, leader, restored, cluster.other(leader, restored));
        });
  }

  private static void put(SimulatedCluster cluster, String what, int times) {
    for (int i = 0; i < times; i++) {
      cluster.put(cluster.leader(), what + i);
    }
  }

  private static void restore(SimulatedCluster cluster, NodeId id, Map<String, byte[]> copy) {
    cluster.crash(id);
    cluster.simulation.disk(id).restore(copy);
  }

  /** Asserts that the restored node counts toward a quorum: a write succeeds with a peer down. */
  private static void counts(SimulatedCluster cluster, NodeId restored) {
    cluster.awaitSame();
    cluster.simulation.run(Duration.ofSeconds(2));
    cluster.crash(cluster.other(restored));
    cluster.put(restored, "with the restored");
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  void aNodeRestoredFromABackupCatchesUp(Retention retention) {
    play(
        3,
        retention,
        (cluster, leader, restored, third) -> {
          put(cluster, "before", 10);
          Map<String, byte[]> copy = cluster.simulation.disk(restored).copy();
          put(cluster, "after", 5);
          cluster.awaitSame();
          restore(cluster, restored, copy);
          cluster.start(restored);
          counts(cluster, restored);
          assertThat(cluster.commands(restored)).contains("after4");
        });
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  void aRestoredNodeCatchesUpWithALeaderOfALaterTerm(Retention retention) {
    play(
        3,
        retention,
        (cluster, leader, restored, third) -> {
          put(cluster, "before", 10);
          Map<String, byte[]> copy = cluster.simulation.disk(restored).copy();
          cluster.crash(leader);
          put(cluster, "later term", 5);
          cluster.start(leader);
          cluster.awaitSame();
          restore(cluster, restored, copy);
          cluster.start(restored);
          counts(cluster, restored);
        });
  }

  /** Electing the third node would lose entries that only the other two had acknowledged. */
  @ParameterizedTest
  @EnumSource(Retention.class)
  void aRestoredNodeDoesNotElectALeaderMissingAcknowledgedEntries(Retention retention) {
    play(
        3,
        retention,
        (cluster, leader, restored, behind) -> {
          put(cluster, "all", 10);
          cluster.awaitSame();
          Map<String, byte[]> copy = cluster.simulation.disk(restored).copy();
          cluster.crash(behind);
          put(cluster, "two", 5);
          restore(cluster, restored, copy);
          cluster.start(restored);
          cluster.simulation.run(Duration.ofMillis(500));
          cluster.crash(leader);
          cluster.start(behind);
          cluster.simulation.run(Duration.ofSeconds(20));
          cluster.start(leader);
          cluster.put(cluster.leader(), "after");
          cluster.awaitSame();
          assertThat(cluster.commands(behind)).contains("two0", "two4", "after");
        });
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  void aRestoredNodeCatchesUpWithoutItsMemberFile(Retention retention) {
    play(
        3,
        retention,
        (cluster, leader, restored, third) -> {
          put(cluster, "before", 10);
          cluster.awaitSame();
          Map<String, byte[]> copy = cluster.simulation.disk(restored).copy();
          byte[] members = copy.get("member/known");
          assertThat(members).isNotNull();
          if (cluster.simulation.randomness().nextLong() % 2 == 0) {
            copy.remove("member/known");
          } else if (members != null) {
            members[45] ^= 1;
          }
          restore(cluster, restored, copy);
          cluster.start(restored);
          put(cluster, "after", 5);
          counts(cluster, restored);
        });
  }

  /** Repeatedly restores backups of any age, during leader changes and outages of other nodes. */
  @ParameterizedTest
  @EnumSource(Retention.class)
  void restoringANodeAtAnyTimeLosesNoWrites(Retention retention) {
    play(
        5,
        retention,
        (cluster, _, _, third) -> {
          Randomness random = cluster.simulation.randomness();
          for (int round = 0; round < 5; round++) {
            NodeId leader = cluster.leader();
            List<NodeId> others = cluster.ids.stream().filter(id -> !id.equals(leader)).toList();
            int drawn = random.nextInt(others.size());
            NodeId restored = others.get(drawn);
            NodeId down = others.get((drawn + 1) % others.size());
            Map<String, byte[]> copy = cluster.simulation.disk(restored).copy();
            cluster.crash(random.nextInt(2) == 0 ? leader : down);
            put(cluster, "round " + round + " ", 1 + random.nextInt(20));
            restore(cluster, restored, copy);
            cluster.ids.stream()
                .filter(id -> !cluster.nodes.containsKey(id))
                .forEach(cluster::start);
            cluster.simulation.run(Duration.ofMillis(random.nextInt(3000)));
          }
          put(cluster, "end", 1);
          cluster.awaitSame();
          assertThat(cluster.commands(cluster.leader()))
              .contains("round 0 0", "round 1 0", "round 2 0", "round 3 0", "round 4 0", "end0")
              .doesNotHaveDuplicates();
        });
  }

  /** A peer's storage ID has changed since the backup, so the backup's record of it is stale. */
  @ParameterizedTest
  @EnumSource(Retention.class)
  void aRestoredNodeDoesNotRejectPeersBasedOnStaleRecords(Retention retention) {
    play(
        3,
        retention,
        (cluster, id, _, _) -> {
          NodeId restored = cluster.ids.get(0);
          NodeId renamed = cluster.ids.get(1);
          NodeId third = cluster.ids.get(2);
          put(cluster, "before", 5);
          cluster.awaitSame();
          Map<String, byte[]> copy = cluster.simulation.disk(restored).copy();
          Map<String, byte[]> other = cluster.simulation.disk(renamed).copy();
          put(cluster, "between", 5);
          cluster.awaitSame();
          restore(cluster, renamed, other);
          cluster.start(renamed);
          put(cluster, "since", 3);
          cluster.awaitSame();
          cluster.simulation.run(Duration.ofSeconds(3));
          cluster.crash(renamed);
          cluster.start(renamed);
          cluster.awaitSame();
          cluster.simulation.run(Duration.ofSeconds(3));
          while (!cluster.leader().equals(renamed)) {
            NodeId leader = cluster.leader();
            cluster.crash(leader);
            cluster.start(leader);
            cluster.simulation.run(Duration.ofSeconds(4));
          }
          cluster.awaitSame();
          cluster.crash(third);
          put(cluster, "two", 5);
          cluster.simulation.run(Duration.ofSeconds(1));
          restore(cluster, restored, copy);
          cluster.start(restored);
          cluster.start(third);
          cluster.simulation.run(Duration.ofSeconds(15));
          assertThat(cluster.node(renamed).stopped()).isNotDone();
          put(cluster, "after", 1);
          cluster.awaitSame();
          assertThat(cluster.commands(third)).contains("two4", "after0");
        });
  }

  /** The backup was taken while the node recovered from an older backup and one voter was down. */
  @ParameterizedTest
  @EnumSource(Retention.class)
  void theSameBackupCanBeRestoredTwice(Retention retention) {
    play(
        5,
        retention,
        (cluster, leader, restored, third) -> {
          NodeId down = cluster.other(leader, restored, third);
          NodeId behind = cluster.other(leader, restored, third, down);
          put(cluster, "before", 5);
          cluster.awaitSame();
          Map<String, byte[]> first = cluster.simulation.disk(restored).copy();
          put(cluster, "between", 5);
          cluster.crash(down);
          restore(cluster, restored, first);
          cluster.start(restored);
          put(cluster, "since", 3);
          cluster.awaitSame();
          cluster.simulation.run(Duration.ofSeconds(3));
          Map<String, byte[]> copy = cluster.simulation.disk(restored).copy();
          for (int i = 0; i < 2; i++) {
            put(cluster, "copy " + i + " ", 3);
            cluster.awaitSame();
            if (i == 1) {
              cluster.crash(behind);
              put(cluster, "three", 5);
            }
            restore(cluster, restored, copy);
            cluster.start(restored);
            cluster.simulation.run(i == 0 ? Duration.ofSeconds(3) : Duration.ofMillis(700));
          }
          cluster.crash(leader);
          cluster.crash(third);
          cluster.start(down);
          cluster.start(behind);
          cluster.simulation.run(Duration.ofSeconds(15));
          cluster.start(leader);
          cluster.start(third);
          put(cluster, "after", 1);
          cluster.awaitSame();
          assertThat(cluster.commands(down)).contains("three4", "after0");
        });
  }

  /** As after a power failure, only the state on disk survives. */
  @ParameterizedTest
  @EnumSource(Retention.class)
  void aFullClusterRestartIsNotMistakenForARestore(Retention retention) {
    play(
        5,
        retention,
        (cluster, leader, restored, third) -> {
          put(cluster, "before", 10);
          cluster.ids.forEach(cluster::crash);
          cluster.startAll();
          put(cluster, "after", 5);
          cluster.awaitSame();
        });
  }
}
