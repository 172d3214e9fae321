package dev.trimaran.raft.node.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.chaos.history.Command;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.MemberChangeException;
import dev.trimaran.raft.core.model.MemberChangeException.Reason;
import dev.trimaran.raft.node.RaftException;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.simulation.cluster.Clients;
import dev.trimaran.raft.node.simulation.cluster.Cluster;
import dev.trimaran.raft.node.simulation.cluster.Member;
import dev.trimaran.raft.node.simulation.cluster.NodeFactory;
import dev.trimaran.raft.node.simulation.cluster.Options;
import dev.trimaran.raft.node.simulation.cluster.RealNodes;
import dev.trimaran.raft.node.simulation.store.Store;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** {@link RaftNode#changeMembers} on a single group that starts with one node. */
class ChangeMembersTest {

  private static final Duration SOON = Duration.ofSeconds(10);
  private static final NodeId ONE = new NodeId(1);
  private static final NodeId TWO = new NodeId(2);
  private static final Configuration WITH_LEARNER =
      new Configuration(Set.of(ONE), Set.of(), Set.of(TWO));

  private final Simulation simulation = new Simulation(1);

  @Test
  void theSingleNodeShortcutAppliesOnlyWhileThereAreNoLearners() {
    Cluster cluster = start(RealNodes.FACTORY);
    RaftNode first = cluster.member(1).node();
    cluster.await("current node", SOON, first::isCurrent);
    join(cluster);
    assertThat(first.isCurrent()).isFalse();
    change(cluster, Configuration.of(Set.of(ONE))).join();
    assertThat(first.isCurrent()).as("the removed learner still receives entries").isFalse();
    cluster.await("current node", SOON, first::isCurrent);
  }

  @Test
  void aLeaderReplacesItselfAndSeesTheChangeFinish() throws IOException {
    Cluster cluster = start(RealNodes.KEEPING);
    Member second = join(cluster);
    Configuration target = Configuration.of(Set.of(TWO));
    change(cluster, target).join();
    assertThat(cluster.member(1).node().committedConfiguration()).isEqualTo(target);
    cluster.await("write", SOON, second.propose(99, new Command.Put("k", "v"))::isDone);

    assertThat(second.node().log().read(1, 100, 1 << 20))
        .filteredOn(entry -> entry.kind() == EntryKind.CONFIGURATION)
        .hasSize(3);
    var replayed = new Store(100, (index, command, digest, answer) -> {});
    second.node().replay(replayed, () -> false);
    assertThat(replayed.digest()).isEqualTo(second.store().digest());
  }

  @Test
  void aSnapshotCarriesTheConfigurationAcrossARestart() {
    Cluster cluster = start(RealNodes.FACTORY);
    Member second = join(cluster);
    cluster.await("snapshot", SOON, second.node().takeSnapshot()::isDone);
    second.crash();
    second.start();
    assertThat(second.node().committedConfiguration()).isEqualTo(WITH_LEARNER);
  }

  @Test
  void aRejectedChangeFailsDefinitelyButATimeoutHasAnUnknownOutcome() {
    Cluster cluster = start(RealNodes.FACTORY);
    Configuration both = Configuration.of(Set.of(ONE, TWO));
    var rejected = (MemberChangeException) change(cluster, both).exceptionNow();
    assertThat(rejected.reason()).isEqualTo(Reason.NO_QUORUM);
    assertThat(rejected.definite()).isTrue();

    join(cluster);
    simulation.network().isolate(TWO);
    var unknown = (MemberChangeException) change(cluster, both).exceptionNow();
    assertThat(unknown.reason()).isEqualTo(Reason.OUTCOME_UNKNOWN);
    assertThat(unknown.definite()).isFalse();

    simulation.network().heal();
    cluster.await(
        "finished change",
        SOON,
        () -> cluster.member(1).node().committedConfiguration().equals(both));
  }

  @Test
  void aPendingChangeFailsWhenTheNodeStops() {
    Cluster cluster = start(RealNodes.FACTORY);
    join(cluster);
    simulation.network().isolate(TWO);
    RaftNode first = cluster.member(1).node();
    var pending = first.changeMembers(first.view(), Configuration.of(Set.of(ONE, TWO)));
    first.shutdown();
    cluster.await("failure", SOON, pending::isDone);
    assertThat(((RaftException) pending.exceptionNow()).reason())
        .isEqualTo(RaftException.Reason.STOPPED);
  }

  @Test
  void aTracePassesTheChangeOnAndShowsEachConfiguration() {
    List<String> lines = new ArrayList<>();
    Cluster cluster = start(RealNodes.traced(simulation, lines::add));
    join(cluster);
    change(cluster, Configuration.of(Set.of(ONE, TWO))).join();
    assertThat(lines)
        .anyMatch(
            line -> line.contains("\"voters\":[\"n1\"],\"outgoing\":[],\"learners\":[\"n2\"]"))
        .anyMatch(line -> line.contains("\"voters\":[\"n1\",\"n2\"],\"outgoing\":[\"n1\"]"));
  }

  private Cluster start(NodeFactory factory) {
    var cluster = new Cluster(simulation, Options.calm(1), factory);
    cluster.startAll();
    new Clients(cluster).put(cluster.awaitLeader(SOON), "first", SOON);
    return cluster;
  }

  /** Adds node 2 as a learner and waits until it may become a voter. */
  private Member join(Cluster cluster) {
    Member second = cluster.add(TWO);
    second.start();
    change(cluster, WITH_LEARNER).join();
    new Clients(cluster).get(second, "first", SOON);
    simulation.run(Duration.ofMillis(200));
    return second;
  }

  private static CompletableFuture<Void> change(Cluster cluster, Configuration target) {
    RaftNode leader = cluster.member(1).node();
    CompletableFuture<Void> result = leader.changeMembers(leader.view(), target);
    cluster.await("end of the change", SOON, result::isDone);
    return result;
  }
}
