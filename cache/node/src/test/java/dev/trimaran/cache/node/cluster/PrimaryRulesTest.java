package dev.trimaran.cache.node.cluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.replication.Primary;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.Row;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The durability rules of a primary. Each scenario passes, and fails with its bug planted. */
final class PrimaryRulesTest {

  private static final int BACKLOG_BYTES = 64 << 10;

  private static void check(ClusterBug bug, int copies, Predicate<Scenario> isSafe) {
    ClusterRules rules = new ClusterRules(1, 1000, 64 << 20, BACKLOG_BYTES, Set.of());
    SimulatedCluster.Shape shape = new SimulatedCluster.Shape(1, copies, false, 0, rules);
    assertThat(isSafe.test(new Scenario(shape))).as("with the rule").isTrue();
    assertThat(isSafe.test(new Scenario(shape.with(Set.of(bug))))).as("with the bug").isFalse();
  }

  private static boolean within(Scenario story, long ms, BooleanSupplier condition) {
    return story.simulation.runUntil(condition, Duration.ofMillis(ms));
  }

  private static void cut(Scenario story, String one, String other) {
    story.simulation.network().cut(SimulatedCluster.id(one), SimulatedCluster.id(other));
  }

  private static List<String> replicas(Scenario story) {
    String primary = story.primary("k");
    return story.cluster.row("k").inSync().stream()
        .map(Member::node)
        .filter(name -> !name.equals(primary))
        .toList();
  }

  @Test
  void aSmallerSetIsProposedOnlyWhenItsQuorumHasEveryAcknowledgedWrite() {
    check(
        ClusterBug.SET_CHANGED_TOO_EARLY,
        3,
        story -> {
          List<String> replicas = replicas(story);
          cut(story, story.primary("k"), replicas.getLast());
          assertThat(story.ask(story.at(story.primary("k")), "SET k v")).isEqualTo("OK");
          story.cluster.kill(replicas.getFirst());
          // In this set, a failover could promote the replica that lacks the write.
          return !within(story, 700, () -> replicas(story).equals(List.of(replicas.getLast())));
        });
  }

  /**
   * Leaves the primary alone in its set, with a pending proposal to add a replica that it can no
   * longer reach. For all the primary knows, that replica has been added and promoted.
   */
  private static SimulatedClient loseReplicaWhileAddingIt(Scenario story) {
    String primary = story.primary("k");
    String replica = replicas(story).getFirst();
    SimulatedClient client = story.at(primary);
    story.ask(client, "SET k v");
    story.cluster.stop(replica);
    story.run(100);
    story.cluster.table.away.add(primary);
    story.cluster.start(replica, 0);
    story.run(3000);
    cut(story, primary, replica);
    return client;
  }

  @Test
  void aWriteNeedsAQuorumOfThePendingSetToo() {
    check(
        ClusterBug.ONLY_OLD_SET_ACKNOWLEDGES,
        2,
        story -> !story.ask(loseReplicaWhileAddingIt(story), "SET k w").equals("OK"));
  }

  @Test
  void aQuorumReadNeedsAQuorumOfThePendingSetToo() {
    check(
        ClusterBug.ONLY_OLD_SET_CONFIRMS,
        2,
        story -> {
          SimulatedClient client = loseReplicaWhileAddingIt(story);
          return !story.ask(client, "CLIENT CONSISTENCY READ QUORUM", "GET k").equals("v");
        });
  }

  /**
   * Promotes a replica whose only living peer is too far behind for the backlog, and then stops the
   * table, so that the peer stays in the set. Returns the name of the new primary.
   */
  private static String promoteWithPeerBehind(Scenario story) {
    String primary = story.primary("k");
    Row before = story.cluster.row("k");
    cut(story, primary, replicas(story).getLast());
    story.ask(story.at(primary), "SET k " + "v".repeat(2 * BACKLOG_BYTES));
    story.cluster.kill(primary);
    assertThat(within(story, 5000, () -> story.cluster.row("k").epoch() > before.epoch())).isTrue();
    story.cluster.table.away.addAll(story.cluster.running.keySet());
    return story.primary("k");
  }

  @Test
  void aNewPrimaryServesNothingUntilItsBarrierIsOnAQuorum() {
    check(
        ClusterBug.NO_BARRIER,
        3,
        story -> story.ask(story.at(promoteWithPeerBehind(story)), "EXISTS k").contains("DOWN"));
  }

  @Test
  void anInSyncReplicaIsNotResynced() {
    check(
        ClusterBug.RESYNC_INSIDE_THE_SET,
        3,
        story -> {
          SimulatedCache primary = story.cluster.cache(promoteWithPeerBehind(story));
          long before = primary.node.replicaStore().counts().resyncs;
          story.run(1000);
          return primary.node.replicaStore().counts().resyncs == before;
        });
  }

  @Test
  void aPrimaryThatHasProposedAHandoverNeverResumes() {
    check(
        ClusterBug.HANDOVER_RESUMES,
        2,
        story -> {
          String planned = story.primary("k");
          story.cluster.stop(planned);
          story.run(100);
          String interim = story.primary("k");
          Primary role = requireNonNull(story.cluster.cache(interim).node.primaries().of(0));
          story.cluster.start(planned, 0);
          assertThat(within(story, 10_000, role::isClosed)).isTrue();
          story.isolate(interim);
          return !within(story, 3000, () -> role.serves() && story.primary("k").equals(planned));
        });
  }
}
