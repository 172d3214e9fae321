package dev.trimaran.raft.node;

import static dev.trimaran.raft.node.SimulatedCluster.id;
import static dev.trimaran.raft.node.SimulatedCluster.ids;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.node.model.LostDirectoryException;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.storageid.MemberState;
import dev.trimaran.testsupport.Seeds;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The rules of admission in a group whose members change. */
class JoiningTest {

  private static final long SEED = Seeds.first();
  private static final String MEMBER_FILE = "member/known";

  /** Returns a running group with one committed command. */
  private static SimulatedCluster founded(int founders) {
    SimulatedCluster group = new SimulatedCluster(SEED, founders);
    group.startAll();
    group.put(1, "first");
    return group;
  }

  /** Returns a group that has grown from node 1 to the voters 1, 2 and 3. */
  private static SimulatedCluster grown() {
    SimulatedCluster group = founded(1);
    group.addLearners(2, 3);
    group.voters(1, 2, 3);
    return group;
  }

  private static Map<String, byte[]> files(SimulatedCluster group, int node) {
    return group.simulation.disk(id(node)).copy();
  }

  private static void restore(SimulatedCluster group, int node, Map<String, byte[]> files) {
    group.crash(node);
    group.simulation.disk(id(node)).restore(files);
  }

  private static int fileVersion(SimulatedCluster group, int node) {
    return ByteBuffer.wrap(Objects.requireNonNull(files(group, node).get(MEMBER_FILE))).getInt(8);
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  void oneNodeGrowsToThreeThatSurviveTheFounder(Retention retention) {
    SimulatedCluster group = new SimulatedCluster(SEED, 1);
    group.config = group.config.withRetention(retention);
    group.snapshots = new SnapshotPolicy(5, Long.MAX_VALUE, 1);
    group.start(1);
    for (int i = 0; i < 12; i++) {
      group.put(1, "alone" + i);
    }
    group.addLearners(2, 3);
    group.voters(1, 2, 3);
    group.crash(1, 2);
    group.start(2);
    group.put(3, "without the founder");
    assertThat(group.commands(id(3))).hasSize(13);
  }

  @Test
  void aNodeOutsideTheFirstVotersWaitsToBeAdded() {
    SimulatedCluster group = founded(1);
    group.start(2);
    group.run(3);
    assertThat(group.record(2).state()).isEqualTo(MemberState.NEWBORN);
    assertThat(group.node(2).stopped()).isNotDone();
    assertThat(group.record(1).peerStorageIds()).isEmpty();
    group.addLearners(2);
    assertThat(group.commands(id(2))).containsExactly("first");
  }

  @Test
  void aJoiningNodeIsNotAdmittedBeforeItsBarrierIsCommitted() {
    SimulatedCluster group = founded(2);
    int leader = (int) group.leader().value();
    group.change(new Configuration(ids(1, 2), Set.of(), ids(3)));
    group.start(3);
    group.crash(3 - leader);
    group.run(3);
    assertThat(group.record(3).state()).isEqualTo(MemberState.REJOINING);
    group.start(3 - leader);
    group.awaitAdmission(id(3));
  }

  @Test
  void aNodeThatWronglyListsItselfAsAFirstVoterStillNeedsABarrier() {
    SimulatedCluster group = founded(1);
    group.config = new SimulatedCluster(SEED, 2).config;
    group.start(2);
    group.run(3);
    assertThat(group.record(2).state()).isEqualTo(MemberState.REJOINING);
    group.addLearners(2);
  }

  @Test
  void theMemberFileGetsVersionTwoWithTheFirstChangeAndKeepsIt() {
    SimulatedCluster group = founded(2);
    assertThat(fileVersion(group, 1)).isEqualTo(1);
    group.change(new Configuration(ids(1, 2), Set.of(), ids(3)));
    group.voters(1, 2);
    group.crash(1);
    group.start(1);
    group.put(1, "second");
    assertThat(fileVersion(group, 1)).isEqualTo(2);
    assertThat(fileVersion(group, 2)).isEqualTo(2);
    assertThat(group.record(1).configuration()).isEqualTo(Configuration.of(ids(1, 2)));
  }

  @Test
  void aFirstVoterThatStartsAfterAChangeEntersThroughTheBarrier() {
    SimulatedCluster group = new SimulatedCluster(SEED, 3);
    group.start(1, 2);
    group.addLearners(4);
    group.start(3);
    group.await(() -> files(group, 3).containsKey(MEMBER_FILE));
    group.await(() -> group.record(3).state() != MemberState.NEWBORN);
    assertThat(group.record(3).state()).isEqualTo(MemberState.REJOINING);
    group.awaitAdmission(id(3));
  }

  @Test
  void aWipedAddedMemberRequiresAnExplicitRejoin() {
    SimulatedCluster group = grown();
    group.wipe(3);
    group.start(3);
    assertThat(group.awaitFailure(3)).isInstanceOf(LostDirectoryException.class);
    group.start(id(3), true);
    group.awaitAdmission(id(3));
    group.crash(1);
    group.put(3, "with the rejoined node");
  }

  @Test
  void theOnlyFirstVoterRejoinsAGroupThatHasGrown() {
    SimulatedCluster group = grown();
    group.wipe(1);
    group.start(id(1), true);
    group.run(1);
    assertThat(group.node(1).view().role()).isEqualTo(Role.FOLLOWER);
    group.awaitAdmission(id(1));
    group.crash(2);
    group.put(1, "second");
    assertThat(group.commands(id(1))).containsExactly("first", "second");
  }

  @Test
  void aWipedFounderThatFoundsASecondGroupStopsWhenAMemberReachesIt() {
    SimulatedCluster group = grown();
    group.wipe(1);
    for (int attempt = 0; attempt < 2; attempt++) {
      group.start(1);
      assertThat(group.awaitFailure(1)).isInstanceOf(LostDirectoryException.class);
      assertThat(group.commands(id(1))).isEmpty();
    }
    assertThatThrownBy(() -> group.start(id(1), true))
        .hasMessageContaining("rejoin with an empty directory");
    group.put(2, "second");
  }

  @Test
  void aSecondGroupOfWipedFoundersNeverMixesWithTheOriginal() {
    SimulatedCluster group = founded(3);
    group.addLearners(4, 5);
    group.voters(1, 2, 3, 4, 5);
    group.wipe(1, 2);
    group.crash(3, 4, 5);
    group.start(1, 2);
    group.put(1, "second group");
    group.crash(1, 2);
    group.start(3, 4, 5);
    group.put(3, "original");
    for (int attempt = 0; attempt < 2; attempt++) {
      group.start(1);
      assertThat(group.awaitFailure(1)).isInstanceOf(LostDirectoryException.class);
      assertThat(group.record(1).state()).isEqualTo(MemberState.MEMBER);
    }
  }

  @Test
  void aFounderThatWasOfflineWhileAllPeersWereReplacedCatchesUp() {
    SimulatedCluster group = founded(3);
    group.awaitSame();
    group.crash(3);
    group.addLearners(4, 5);
    group.voters(3, 4, 5);
    group.crash(1, 2);
    group.put(4, "second");
    group.start(3);
    group.awaitSame();
    group.crash(5);
    group.put(3, "third");
    assertThat(group.commands(id(3))).containsExactly("first", "second", "third");
  }

  @Test
  void aStaleBackupIsDetectedByMembersAddedSince() {
    SimulatedCluster group = founded(3);
    group.awaitSame();
    Map<String, byte[]> copy = files(group, 3);
    long storageId = group.record(3).storageId();
    group.addLearners(4, 5);
    group.voters(3, 4, 5);
    group.crash(1, 2, 3);
    group.put(4, "second");
    group.start(3);
    group.awaitSame();
    restore(group, 3, copy);
    group.start(3);
    group.await(() -> group.record(3).storageId() != storageId);
    group.awaitAdmission(id(3));
    assertThat(group.commands(id(3))).containsExactly("first", "second");
  }

  @Test
  void aStaleBackupOfTheOnlyVoterStopsWhenAnotherLeaderContactsIt() {
    SimulatedCluster group = founded(1);
    group.addLearners(2, 3);
    Map<String, byte[]> copy = files(group, 1);
    group.voters(1, 2, 3);
    restore(group, 1, copy);
    group.crash(2, 3);
    group.start(1);
    group.put(1, "diverged");
    group.simulation.network().cutOneWay(id(1), id(2));
    group.simulation.network().cutOneWay(id(1), id(3));
    group.start(2, 3);
    group.put(2, "second");
    assertThat(group.awaitFailure(1)).isInstanceOf(LostDirectoryException.class);
  }

  @Test
  void theOnlyVoterStartsWithoutItsLearner() {
    SimulatedCluster group = founded(1);
    group.addLearners(2);
    group.crash(1, 2);
    group.start(1);
    group.put(1, "second");
  }

  @Test
  void theOnlyVoterAnnouncesANewStorageIdToItsLearner() {
    SimulatedCluster group = founded(1);
    group.addLearners(2);
    Map<String, byte[]> copy = files(group, 1);
    Objects.requireNonNull(copy.get(MEMBER_FILE))[45] ^= 1;
    restore(group, 1, copy);
    group.start(1);
    group.put(2, "second");
    assertThat(group.record(2).peerStorageIds()).containsEntry(id(1), group.record(1).storageId());
  }

  @Test
  void aMemberWithoutItsLogDoesNotFallBackOnTheFirstVoters() {
    SimulatedCluster group = grown();
    Map<String, byte[]> copy = files(group, 1);
    copy.keySet().retainAll(Set.of(MEMBER_FILE));
    restore(group, 1, copy);
    group.start(1);
    group.put(1, "second");
    assertThat(group.commands(id(1))).containsExactly("first", "second");
  }

  @Test
  void aWipedVoterOfTwoIsReportedWithTheRecoveryCommand() {
    SimulatedCluster group = founded(1);
    group.addLearners(2);
    group.voters(1, 2);
    group.wipe(2);
    group.start(id(2), true);
    group.run(25);
    var read = group.node(1).readIndex();
    group.await(read::isDone);
    assertThat(read.exceptionNow())
        .hasMessageContaining("1 of the 2 voters")
        .hasMessageContaining("trimaran server --recover");
  }

  @Test
  void theRecordOfARemovedPeerIsDropped() {
    SimulatedCluster group = grown();
    assertThat(group.record(1).peerStorageIds()).containsOnlyKeys(id(2), id(3));
    group.voters(1, 2);
    group.crash(3);
    group.run(21);
    assertThat(group.record(1).peerStorageIds()).containsOnlyKeys(id(2));
  }

  @Test
  void aRemovedNodeWithAnOutdatedRecordCannotStopAMember() {
    SimulatedCluster group = grown();
    group.addLearners(4);
    group.voters(1, 2, 3, 4);
    group.crash(4);
    group.voters(1, 2, 3);
    group.wipe(3);
    group.start(id(3), true);
    group.awaitAdmission(id(3));
    group.run(1);
    group.crash(3);
    group.start(3);
    group.run(1);
    group.start(4);
    group.run(5);
    assertThat(group.node(3).stopped()).isNotDone();
    group.put(3, "second");
  }

  /** Node 3 knows the old directory of node 2, but its rejection cannot be provoked. */
  @Test
  void aOneWayPartitionDoesNotAdmitAWipedFounder() {
    SimulatedCluster group = new SimulatedCluster(SEED, 3);
    var network = group.simulation.network();
    network.cutOneWay(id(3), id(1));
    network.cutOneWay(id(3), id(2));
    group.start(1, 2, 3);
    group.put(1, "first");
    assertThat(group.record(3).state()).isEqualTo(MemberState.NEWBORN);
    assertThat(group.record(3).peerStorageIds()).containsKey(id(2));

    group.crash(1);
    group.wipe(2);
    network.heal();
    network.cutOneWay(id(2), id(3));
    group.start(2);
    group.run(3);
    assertThat(group.record(2).state()).isEqualTo(MemberState.NEWBORN);
    network.heal();
    assertThat(group.awaitFailure(2)).isInstanceOf(LostDirectoryException.class);
  }

  @Test
  void aLogIsExportedOnlyFromTheOnlyVoter() throws IOException {
    SimulatedCluster group = new SimulatedCluster(SEED, 1);
    RaftNodeConfig config = group.config.withRetention(Retention.KEEP);
    group.config = config;
    group.start(1);
    group.addLearners(2);
    group.voters(1, 2);
    var simulation = group.simulation;
    assertThatThrownBy(() -> RaftGroups.exportLog(simulation.world(id(1)).disk(), config))
        .hasMessageContaining("belongs to a node with peers");
    group.voters(2);
    group.crash(1, 2);
    EntrySource log = RaftGroups.exportLog(simulation.world(id(2)).disk(), config.withSelf(id(2)));
    assertThat(log.next()).isNotEmpty();
  }
}
