package dev.trimaran.raft.core;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.cluster.Invariants;
import dev.trimaran.raft.core.cluster.TestCluster;
import dev.trimaran.raft.core.cluster.TestNode;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.MemberChangeException;
import dev.trimaran.raft.core.model.MemberChangeException.Reason;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.Settings;
import dev.trimaran.raft.core.model.View;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** One scripted scenario for each rule of a membership change. Node 1 is the first leader. */
class ReconfigurationTest {

  private Invariants invariants;
  private TestCluster cluster;
  private TestNode first;

  ReconfigurationTest() {
    start(Set.of());
  }

  private void start(Set<PlantedBug> bugs) {
    invariants = new Invariants();
    var settings = new Settings(new RaftLimits(10, 2, 1000, 100, 8, 10_000, 1000, 64), bugs);
    cluster = new TestCluster(1, settings, Retention.COMPACT, 1, invariants);
    cluster.addEmptyNodes(4);
    invariants.watch(cluster);
    first = cluster.node(1);
    run(3);
  }

  @Test
  void aChangeOfLearnersIsOneEntryAndAChangeOfVotersIsTwo() {
    change("1", "23");
    assertThat(invariants.committedConfigurations()).isEqualTo(1);
    change("123", "");
    assertThat(invariants.committedConfigurations()).isEqualTo(3);
    assertThat(cluster.node(3).view().configuration()).isEqualTo(members("123", ""));
  }

  @Test
  void aChangeToTheCurrentConfigurationAppendsNoEntry() {
    long last = first.view().lastIndex();
    change("1", "");
    assertThat(first.view().lastIndex()).isEqualTo(last);
  }

  @Test
  void invalidTargetsStaleViewsAndFollowersAreRejected() {
    View stale = first.view();
    change("1", "2");
    assertRejected(first, stale, members("1", "3"), Reason.STALE_VIEW);
    assertRejected(first, first.view(), members("12", "2"), Reason.INVALID);
    var joint = new Configuration(ids("2"), ids("1"), Set.of());
    assertRejected(first, first.view(), joint, Reason.INVALID);
    assertRejected(cluster.node(2), first.view(), members("12", ""), Reason.NOT_LEADER);
  }

  @Test
  void rule1NoChangeBeforeThePreviousOneIsCommitted() {
    first.changeMembers(first.view(), members("1", "2"));
    assertRejected(first, first.view(), members("1", "23"), Reason.BUSY);
    assertRejected(first, first.view(), members("1", "2"), Reason.BUSY);
  }

  @Test
  void rule1NoChangeBeforeAnEntryOfTheTermIsCommitted() {
    first.restart();
    first.step(new Input.Tick());
    first.persist();
    assertThat(first.view().role()).isEqualTo(Role.LEADER);
    assertRejected(first, first.view(), members("1", "2"), Reason.BUSY);
  }

  @Test
  void rule2TheNextLeaderAppendsTheFinalEntry() {
    grow("123", "45");
    first.changeMembers(first.view(), members("345", ""));
    cluster.isolate(first); // the joint entry is already in flight
    run(60);
    assertThat(cluster.node(4).view().configuration()).isEqualTo(members("345", ""));
  }

  @Test
  void rule3NewVotersMustRespond() {
    assertRejected(first, first.view(), members("12", ""), Reason.NO_QUORUM);
    change("1", "2");
    cluster.isolate(cluster.node(2));
    run(10);
    assertRejected(first, first.view(), members("12", ""), Reason.NO_QUORUM);
  }

  @Test
  void rule3ACommittedBarrierDoesNotYetMakeALearnerAvailable() {
    TestNode learner = cluster.node(2);
    first.changeMembers(first.view(), members("1", "2"));
    stepUntil(() -> learner.view().durable() == 3, message -> true);
    assertThat(first.view().committed()).as("the barrier is committed").isEqualTo(3);
    cluster.settle();
    assertRejected(first, first.view(), members("12", ""), Reason.NO_QUORUM);
    run(2);
    change("12", "");
  }

  @Test
  void rule4ALeavingLeaderTransfersLeadershipBeforeTheFinalEntry() {
    grow("123", "");
    first.changeMembers(first.view(), members("23", ""));
    cluster.settle(); // no time passes, so no election timeout can help
    assertThat(first.view().role()).isEqualTo(Role.FOLLOWER);
    assertThat(first.view().configuration()).isEqualTo(members("23", ""));
    assertThat(first.view().lastTerm()).isEqualTo(2);
    assertThat(first.view().committed()).isEqualTo(first.view().lastIndex());
  }

  @Test
  void rule4ALeaderWhoseTransferFailsFinishesTheChangeAndStepsDown() {
    grow("123", "");
    first.changeMembers(first.view(), members("23", "1"));
    stepUntil(() -> first.view().role() != Role.LEADER, ReconfigurationTest::isNoTransfer);
    assertThat(first.view().term()).isEqualTo(1);
    assertThat(first.view().configuration()).isEqualTo(members("23", "1"));
    assertThat(cluster.node(2).view().durable()).isEqualTo(first.view().lastIndex());
  }

  @Test
  void rule5ARemovedVoterWithTheLongestLogStandsForElection() {
    grow("12", "");
    first.changeMembers(first.view(), members("2", ""));
    stepUntil(() -> !first.view().configuration().joint(), ReconfigurationTest::isNoTransfer);
    cluster.network().packets().clear();
    cluster.settle();
    first.restart(); // node 2 lacks the final entry, and still needs node 1's vote
    run(80);
    assertThat(cluster.node(2).view().role()).isEqualTo(Role.LEADER);
    assertThat(cluster.node(2).view().configuration()).isEqualTo(members("2", ""));
  }

  @Test
  void rule6ALearnerThatMissedItsPromotionStillVotes() {
    grow("12", "3");
    cluster.isolate(cluster.node(3));
    change("123", "");
    cluster.network().heal();
    cluster.isolate(first);
    run(60);
    assertThat(cluster.node(2).view().role()).isEqualTo(Role.LEADER);
  }

  @Test
  void rule7ALearnerThatBlocksAnElectionWinsItAndHandsOver() {
    grow("123", "4");
    cluster.isolate(first);
    first.changeMembers(first.view(), members("1234", "")); // no other node gets the joint entry
    stepUntil(() -> cluster.nodes().stream().anyMatch(node -> leads(node, 2)), message -> true);
    TestNode second = leads(cluster.node(2), 2) ? cluster.node(2) : cluster.node(3);
    cluster.network().packets().removeIf(packet -> packet.to().value() != 4);
    cluster.network().heal();
    cluster.isolate(second); // only the learner gets the entry of term 2
    run(100);
    assertThat(cluster.leader()).isNotNull().isNotIn(second, cluster.node(4));
    assertThat(first.view().configuration()).isEqualTo(members("123", "4"));
    assertThat(first.view().committed()).isEqualTo(cluster.node(4).view().lastIndex());
  }

  private static boolean leads(TestNode node, long term) {
    return node.view().role() == Role.LEADER && node.view().term() == term;
  }

  @Test
  void aRemovedMemberLearnsOfItsRemovalAndIsThenDropped() {
    grow("123", "");
    change("12", "");
    View removed = cluster.node(3).view();
    assertThat(removed.configuration()).isEqualTo(members("12", ""));
    assertThat(removed.committed()).isEqualTo(first.view().lastIndex());
    run(40);
    assertThat(first.view().followers()).hasSize(1);
    assertThat(cluster.node(3).view().role()).isEqualTo(Role.FOLLOWER);
  }

  @Test
  void aNewMemberTakesItsConfigurationFromASnapshot() {
    change("1", "2");
    cluster.isolate(cluster.node(3));
    change("12", "3");
    first.snapshot(0);
    cluster.network().heal();
    run(20);
    assertThat(cluster.node(3).view().snapshotIndex()).isPositive();
    cluster.node(3).restart();
    assertThat(cluster.node(3).view().configuration()).isEqualTo(members("12", "3"));
  }

  @Test
  void aRejoiningVoterDoesNotCountTowardAJointQuorum() {
    long committed = rejoinDuringJointConsensus();
    assertThat(cluster.node(2).view().durable()).isEqualTo(first.view().lastIndex());
    assertThat(first.view().committed()).isEqualTo(committed);
  }

  @Test
  void theInvariantsFindARejoiningVoterThatCountsInTheOutgoingHalf() {
    start(Set.of(PlantedBug.REJOINING_COUNTS_AS_OUTGOING));
    assertThatExceptionOfType(AssertionError.class)
        .isThrownBy(this::rejoinDuringJointConsensus)
        .withMessageContaining("durable on a quorum");
  }

  /** Returns the commit index while old voter 2 is rejoining and old voter 3 is partitioned. */
  private long rejoinDuringJointConsensus() {
    grow("123", "45");
    long committed = first.view().committed();
    cluster.isolate(cluster.node(3));
    cluster.node(2).wipe();
    first.changeMembers(first.view(), members("145", ""));
    run(4);
    return committed;
  }

  @Test
  void aMemberThatIsAddedAgainMustConfirmThatItIsNotRejoining() {
    first.changeMembers(first.view(), members("1", "2"));
    stepUntil(() -> first.view().committed() == 3, message -> true); // the barrier
    cluster.isolate(cluster.node(2));
    change("1", "");
    cluster.network().heal();
    first.changeMembers(first.view(), members("1", "2"));
    cluster.settle();
    assertRejected(first, first.view(), members("12", ""), Reason.NO_QUORUM);
  }

  private static boolean isNoTransfer(Message message) {
    return !(message instanceof Message.TimeoutNow);
  }

  /** Advances one event at a time, and loses the messages that {@code delivered} rejects. */
  private void stepUntil(BooleanSupplier condition, Predicate<Message> delivered) {
    var packets = cluster.network().packets();
    for (int i = 0; i < 1000 && !condition.getAsBoolean(); i++) {
      var writing = cluster.nodes().stream().filter(TestNode::hasWrites).findFirst();
      if (writing.isPresent()) {
        writing.get().persist();
      } else if (packets.isEmpty()) {
        cluster.tickAll();
      } else if (delivered.test(packets.getFirst().message())) {
        cluster.deliver(0);
      } else {
        packets.removeFirst();
      }
    }
    assertThat(condition.getAsBoolean()).as("the condition was reached").isTrue();
  }

  private void grow(String voters, String learners) {
    change("1", voters.substring(1) + learners);
    change(voters, learners);
  }

  private void change(String voters, String learners) {
    first.changeMembers(first.view(), members(voters, learners));
    run(8);
    assertThat(first.view().configuration()).isEqualTo(members(voters, learners));
  }

  private void run(int ticks) {
    for (int i = 0; i < ticks; i++) {
      cluster.settle();
      cluster.tickAll();
    }
    cluster.settle();
  }

  private static void assertRejected(TestNode node, View seen, Configuration target, Reason why) {
    View before = node.view();
    assertThatExceptionOfType(MemberChangeException.class)
        .isThrownBy(() -> node.changeMembers(seen, target))
        .extracting(MemberChangeException::reason)
        .isEqualTo(why);
    assertThat(node.view()).isEqualTo(before);
  }

  /** Each digit is the ID of one node. */
  private static Configuration members(String voters, String learners) {
    return new Configuration(ids(voters), Set.of(), ids(learners));
  }

  private static Set<NodeId> ids(String digits) {
    var ids = new TreeSet<NodeId>();
    digits.chars().forEach(digit -> ids.add(new NodeId(digit - '0')));
    return ids;
  }
}
