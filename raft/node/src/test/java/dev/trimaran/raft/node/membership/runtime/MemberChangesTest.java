package dev.trimaran.raft.node.membership.runtime;

import static dev.trimaran.raft.node.membership.runtime.SimulatedMembers.GROUPS;
import static dev.trimaran.raft.node.membership.runtime.SimulatedMembers.id;
import static dev.trimaran.raft.node.membership.runtime.SimulatedMembers.newMember;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.ClusterMember.State;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.MemberStatus;
import dev.trimaran.raft.node.model.MembershipException.Reason;
import dev.trimaran.raft.node.model.NewMember;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Membership changes on simulated nodes that run several groups. */
class MemberChangesTest {

  private static SimulatedMembers started(int size) {
    return SimulatedMembers.started(new Simulation(1), size);
  }

  private static List<String> waitsFor(SimulatedMembers cluster, int node) {
    return cluster.get(cluster.on(node).status()).stream().map(MemberStatus::waitsFor).toList();
  }

  @Test
  void oneNodeGrowsToThreeAndTheFounderLeaves() {
    var cluster = started(1);
    for (int n = 2; n <= 3; n++) {
      cluster.get(cluster.on(1).add(newMember(n)));
      cluster.start(id(n));
    }
    cluster.awaitVoters(1, 2, 3);

    cluster.get(cluster.on(1).remove(id(1)));

    for (long group : List.of(1L, 2L, MemberList.GROUP)) {
      assertThat(cluster.leader(group).orElseThrow().committedConfiguration().voters())
          .containsExactly(id(2), id(3));
    }
    cluster.get(cluster.on(1).removed());
    cluster.awaitVoters(2, 3);
  }

  @Test
  void aMemberThatNeverStartsDoesNotAffectTheQuorumAndCanBeRemoved() {
    var cluster = started(1);
    ClusterMember added = cluster.get(cluster.on(1).add(NewMember.of("typo", "nowhere:2380")));
    cluster.runUntil(() -> cluster.follows(cluster.on(1).list()));

    cluster.get(cluster.node(id(1), 1).propose(new byte[1]));
    assertThat(waitsFor(cluster, 1)).containsExactly("", "its first start");
    cluster.get(cluster.on(1).remove(added.id()));
    cluster.awaitVoters(1);
  }

  @Test
  @Tag("slow")
  void aReplacementWaitsForAMissingRoleAndReportsIt() {
    var cluster = started(3);
    cluster.get(cluster.on(1).replace(id(2), newMember(4)));
    cluster.start(id(4), Set.of(1L), cluster.founders);
    cluster.simulation.run(Duration.ofSeconds(3));
    assertThat(waitsFor(cluster, 1))
        .containsExactly("", "its replacement n4", "", "the role events");

    cluster.crash(id(4));
    cluster.start(id(4));

    cluster.awaitVoters(1, 3, 4);
  }

  @Test
  void aLearnerWaitsForItsPromotion() {
    var cluster = started(1);
    cluster.get(cluster.on(1).add(newMember(2).asLearner()));
    assertThat(cluster.failure(cluster.on(1).promote(id(2))).reason())
        .isEqualTo(Reason.NOT_CAUGHT_UP);
    cluster.start(id(2));
    cluster.on(2).publish("client", "n2:2379");
    cluster.simulation.run(Duration.ofSeconds(3));

    MemberStatus learner = cluster.get(cluster.on(1).status()).getLast();
    assertThat(learner.waitsFor()).isEqualTo(MemberStatus.PROMOTION);
    assertThat(learner.attributes()).isEqualTo(Map.of("client", "n2:2379"));
    assertThatIllegalArgumentException()
        .isThrownBy(() -> cluster.on(2).publish("big", "x".repeat(4096)));
    assertThat(cluster.follows(cluster.get(cluster.on(1).promote(id(2))))).isTrue();
  }

  @Test
  @Tag("slow")
  void twoConcurrentRemovalsCannotBothPassTheMajorityCheck() {
    var cluster = started(5);
    cluster.crash(id(5));
    cluster.get(cluster.on(1).remove(id(4)));

    var first = cluster.on(1).remove(id(2));
    var second = cluster.on(2).remove(id(3));
    cluster.runUntil(() -> first.isDone() && second.isDone());

    assertThat(first.isCompletedExceptionally()).isNotEqualTo(second.isCompletedExceptionally());
    assertThat(cluster.failure(first.isCompletedExceptionally() ? first : second))
        .hasMessageContaining("n5 does not answer");
  }

  @Test
  @Tag("slow")
  void aGateDelaysTheRemovalOfALeavingMember() {
    var cluster = started(2);
    AtomicBoolean moving = new AtomicBoolean(true);
    cluster.on(1).addGate(member -> moving.get() ? "its cache data to move" : null);
    cluster.get(cluster.on(1).remove(id(2)));
    cluster.simulation.run(Duration.ofSeconds(3));
    assertThat(waitsFor(cluster, 1)).containsExactly("", "its cache data to move");

    moving.set(false);

    cluster.awaitVoters(1);
  }

  @Test
  void anIdleClusterNeitherReadsNorWritesTheList() {
    var cluster = started(3);
    cluster.simulation.run(Duration.ofSeconds(1));
    List<RaftNode> nodes = cluster.nodes(MemberList.GROUP);
    long lastIndex = nodes.getFirst().view().lastIndex();
    long reads = nodes.stream().mapToLong(node -> node.metrics().reads()).sum();

    cluster.simulation.run(Duration.ofSeconds(3));

    assertThat(nodes.getFirst().view().lastIndex()).isEqualTo(lastIndex);
    assertThat(nodes.stream().mapToLong(node -> node.metrics().reads()).sum()).isEqualTo(reads);
  }

  @Test
  @Tag("slow")
  void addressesSurviveARestartWithoutAQuorum() {
    var cluster = started(2);
    cluster.get(cluster.on(1).update(id(2), List.of("Elsewhere:2381")));
    cluster.simulation.run(Duration.ofSeconds(1));
    cluster.crash(id(1));
    cluster.crash(id(2));

    cluster.start(id(1));

    assertThat(cluster.addresses.get(id(1))).containsEntry(id(2), List.of("elsewhere:2381"));
    assertThat(cluster.failure(cluster.on(1).add(newMember(3))).reason())
        .isEqualTo(Reason.UNAVAILABLE);
  }

  @Test
  void aDamagedCopyOfTheListIsRecreated() {
    var cluster = started(1);
    cluster.get(cluster.on(1).update(id(1), List.of("elsewhere:2381")));
    cluster.simulation.run(Duration.ofSeconds(1));
    MemberList before = cluster.on(1).list();
    cluster.crash(id(1));
    cluster.simulation.disk(id(1)).flipBit("group-0000000000000005/member/list", 9, 1);

    for (int start = 0; start < 2; start++) {
      cluster.start(id(1));
      assertThat(cluster.on(1).list()).isEqualTo(start == 0 ? cluster.founders : before);
      cluster.simulation.run(Duration.ofSeconds(1));
      cluster.crash(id(1));
    }
  }

  @Test
  @Tag("slow")
  void aClusterThatAdoptsTheListAllowsChangesOnlyAfterTheLastRestart() {
    var cluster = new SimulatedMembers(new Simulation(1), 3);
    cluster.founders.voters().forEach(cluster::startWithoutList);
    for (int n = 1; n <= 3; n++) {
      cluster.simulation.run(Duration.ofSeconds(3));
      if (n == 3) {
        assertThat(cluster.failure(cluster.on(1).add(newMember(4))))
            .hasMessageContaining("these founders have not: n3");
      }
      cluster.crash(id(n));
      cluster.start(id(n));
      cluster.get(cluster.node(id(n), 1).propose(new byte[1]));
    }
    cluster.get(cluster.on(3).add(newMember(4)));
    cluster.start(id(4));
    cluster.awaitVoters(1, 2, 3, 4);
  }

  @Test
  @Tag("slow")
  void foundersThatNeverReportedCanBeRemovedTogether() {
    var cluster = new SimulatedMembers(new Simulation(1), 5);
    cluster.founders.voters().forEach(cluster::startWithoutList);
    cluster.simulation.run(Duration.ofSeconds(3));
    cluster.founders.voters().forEach(cluster::crash);
    List.of(id(1), id(2), id(3)).forEach(cluster::start);

    assertThat(cluster.failure(cluster.on(1).remove(id(4))).reason())
        .isEqualTo(Reason.UPGRADE_PENDING);
    cluster.get(cluster.on(1).remove(Set.of(id(4), id(5))));

    cluster.awaitVoters(1, 2, 3);
  }

  @Test
  @Tag("slow")
  void aNewGroupTakesItsFirstVotersFromTheList() {
    var cluster = started(2);
    cluster.get(cluster.on(2).replace(id(1), newMember(3)));
    cluster.start(id(3));
    cluster.awaitVoters(2, 3);

    for (NodeId id : List.of(id(2), id(3))) {
      cluster.crash(id);
      cluster.start(id, Set.of(1L, 2L, 3L), cluster.founders);
    }

    cluster.runUntil(() -> cluster.leader(3).isPresent());
    cluster.awaitVoters(2, 3);
    assertThat(cluster.on(2).list().group(3).orElseThrow().firstVoters())
        .containsExactly(id(2), id(3));
  }

  @Test
  @Tag("slow")
  void aRoleThatWasEnabledByMistakeWorksAfterTheMachinesAreReplaced() {
    var cluster = started(1);
    Set<Long> withSubjects = Set.of(1L, 2L, 3L);
    cluster.get(cluster.on(1).add(newMember(2)));
    cluster.start(id(2), withSubjects, cluster.founders);
    cluster.simulation.run(Duration.ofSeconds(3));
    assertThat(waitsFor(cluster, 1)).containsExactly("", "the role subjects on the voters");
    cluster.get(cluster.on(1).remove(id(2)));
    cluster.get(cluster.on(1).replace(id(1), newMember(3)));
    cluster.start(id(3));
    cluster.awaitVoters(3);
    cluster.simulation.run(Duration.ofSeconds(1));

    cluster.crash(id(3));
    cluster.start(id(3), withSubjects, cluster.founders);

    cluster.runUntil(() -> cluster.leader(3).isPresent());
  }

  @Test
  void aRecoveredListSupersedesTheReplicatedList() {
    var cluster = started(1);
    MemberList stored = cluster.on(1).list();
    cluster.get(cluster.on(1).add(newMember(2)));
    cluster.crash(id(1));

    cluster.start(id(1), GROUPS, stored.recoveredBy(id(1)));

    assertThat(cluster.get(cluster.on(1).read()).member(id(2)).orElseThrow().state())
        .isEqualTo(State.REMOVED);
    cluster.awaitVoters(1);
  }

  @Test
  @Tag("slow")
  void aLeaderWithAStaleListDoesNotUndoARemoval() {
    assertThat(staleLeaderRestoresAVoter()).isFalse();
    assertThat(staleLeaderRestoresAVoter(PlantedBug.STALE_LIST)).isTrue();
  }

  private static boolean staleLeaderRestoresAVoter(PlantedBug... bugs) {
    var cluster = SimulatedMembers.started(new Simulation(1), 4, bugs);
    cluster.members.values().forEach(node -> node.addGate(member -> "the end of the test"));
    cluster.cutOffFromList.add(id(3));
    cluster.simulation.run(Duration.ofSeconds(3));
    RaftNode stale = cluster.node(id(3), 1);
    for (long group : GROUPS.stream().sorted().toList()) {
      if (cluster.leader(group).orElseThrow().view().self().equals(id(3))) {
        cluster.get(cluster.node(id(3), group).transferLeadership(id(1)));
      }
    }
    cluster.get(cluster.on(1).remove(id(4)));
    cluster.runUntil(() -> !stale.view().configuration().isVoter(id(4)));
    cluster.get(cluster.leader(1).orElseThrow().transferLeadership(id(3)));
    return cluster.simulation.runUntil(
        () -> stale.view().configuration().isVoter(id(4)), Duration.ofSeconds(3));
  }
}
