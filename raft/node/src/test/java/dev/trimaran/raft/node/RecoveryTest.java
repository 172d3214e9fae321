package dev.trimaran.raft.node;

import static dev.trimaran.raft.node.SimulatedCluster.id;
import static dev.trimaran.raft.node.SimulatedCluster.ids;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.node.model.RemovedByRecoveryException;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.model.StoredLog;
import dev.trimaran.raft.node.model.WrongDirectoryException;
import dev.trimaran.simulation.DiskSettings;
import dev.trimaran.testsupport.Seeds;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The offline step that continues a group from one survivor after the loss of a majority. */
class RecoveryTest {

  private static final long SEED = Seeds.first();

  private static SimulatedCluster founded(int founders, Retention retention) {
    SimulatedCluster group = new SimulatedCluster(SEED, founders);
    group.config = group.config.withRetention(retention);
    group.startAll();
    group.put(1, "first");
    group.awaitSame();
    return group;
  }

  private static World world(SimulatedCluster group, int node) {
    return group.simulation.world(id(node));
  }

  private static StoredLog inspect(SimulatedCluster group, int node) throws IOException {
    return RaftGroups.inspect(world(group, node), group.config.withSelf(id(node)));
  }

  private static CompletableFuture<Void> beginRecovery(SimulatedCluster group, int node)
      throws IOException {
    return RaftGroups.recover(
        world(group, node), group.config.withSelf(id(node)), List.of("recovered".getBytes(UTF_8)));
  }

  /** Recovers a stopped node, cuts its power at once, and starts it. */
  private static void recoverAndStart(SimulatedCluster group, int node) throws IOException {
    CompletableFuture<Void> done = beginRecovery(group, node);
    group.await(done::isDone);
    assertThat(done).isCompleted();
    group.crash(node);
    group.start(node);
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  void theSurvivorServesAloneAndNewMembersJoin(Retention retention) throws IOException {
    SimulatedCluster group = new SimulatedCluster(SEED, 3);
    group.config = group.config.withRetention(retention);
    group.snapshots = new SnapshotPolicy(4, Long.MAX_VALUE, 1);
    group.startAll();
    for (int i = 0; i < 10; i++) {
      group.put(1, "old" + i);
    }
    group.crash(1, 2, 3);
    recoverAndStart(group, 1);
    group.put(1, "alone");
    group.addLearners(4, 5);
    group.voters(1, 4, 5);
    group.crash(1, 4);
    group.start(1);
    group.put(5, "new");
    assertThat(group.commands(id(5))).hasSize(13).endsWith("old9", "recovered", "alone", "new");
  }

  @Test
  void inspectionFindsTheBestSurvivorAndChangesNothing() throws IOException {
    SimulatedCluster group = founded(3, Retention.COMPACT);
    group.crash(3);
    group.put(1, "second");
    group.crash(1, 2);
    Map<String, byte[]> before = group.simulation.disk(id(1)).copy();
    assertThat(inspect(group, 1).lastIndex()).isGreaterThan(inspect(group, 3).lastIndex());
    assertThat(inspect(group, 1).configuration()).isEqualTo(Configuration.of(ids(1, 2, 3)));
    assertThat(inspect(group, 1).caughtUp()).isTrue();
    assertThat(inspect(group, 4).caughtUp()).isFalse();
    group.run(1);
    assertThat(group.simulation.disk(id(1)).copy()).containsExactlyInAnyOrderEntriesOf(before);
  }

  @Test
  void anEntryThatTheSurvivorDoesNotKnowToBeCommittedIsKept() throws IOException {
    SimulatedCluster group = founded(3, Retention.COMPACT);
    int leader = (int) group.leader().value();
    group.simulation.network().isolate(id(leader));
    var _ = group.propose(id(leader), "undecided");
    group.simulation.run(Duration.ofMillis(300));
    group.crash(1, 2, 3);
    recoverAndStart(group, leader);
    group.put(leader, "new");
    assertThat(group.commands(id(leader)))
        .containsExactly("first", "undecided", "recovered", "new");
  }

  @Test
  void aReturningMajorityStopsAndCannotOverwriteTheSurvivor() throws IOException {
    SimulatedCluster group = founded(3, Retention.COMPACT);
    group.crash(1);
    group.simulation.network().isolate(id(1));
    recoverAndStart(group, 1);
    group.put(1, "new");
    group.put(2, "lost");
    group.simulation.network().heal();
    assertThat(group.awaitFailure(2)).isInstanceOf(RemovedByRecoveryException.class);
    assertThat(group.awaitFailure(3)).isInstanceOf(RemovedByRecoveryException.class);
    group.simulation.disk(id(2)).wipe();
    group.start(id(2), true);
    assertThat(group.awaitFailure(2)).hasMessageContaining("with a new ID");
    group.put(1, "newer");
    assertThat(group.commands(id(1))).containsExactly("first", "recovered", "new", "newer");
  }

  @Test
  void aFormerMemberThatTheSurvivorNeverKnewIsRejectedToo() throws IOException {
    SimulatedCluster group = founded(3, Retention.COMPACT);
    group.crash(1);
    group.addLearners(4, 5);
    group.voters(1, 4, 5);
    group.crash(2, 3, 4, 5);
    recoverAndStart(group, 1);
    group.simulation.network().isolate(id(1));
    group.start(4, 5);
    group.put(4, "lost");
    group.simulation.network().heal();
    assertThat(group.awaitFailure(4)).isInstanceOf(RemovedByRecoveryException.class);
    assertThat(group.awaitFailure(5)).isInstanceOf(RemovedByRecoveryException.class);
    group.put(1, "new");
    assertThat(group.commands(id(1))).containsExactly("first", "recovered", "new");
  }

  @Test
  void aGroupCanBeRecoveredFromALearnerTwiceInARow() throws IOException {
    SimulatedCluster group = founded(1, Retention.KEEP);
    for (int survivor = 2; survivor <= 3; survivor++) {
      group.addLearners(survivor);
      group.crash(survivor - 1, survivor);
      recoverAndStart(group, survivor);
      group.put(survivor, "new");
    }
    assertThat(group.commands(id(3)))
        .containsExactly("first", "recovered", "new", "recovered", "new");
  }

  /** The power fails after each event of the recovery in turn. */
  @ParameterizedTest
  @EnumSource(Retention.class)
  @Tag("slow")
  void aCrashLeavesTheOldStateTheNewStateOrARefusalToStart(Retention retention) throws IOException {
    SimulatedCluster group = founded(3, retention);
    group.crash(1, 2, 3);
    var simulation = group.simulation;
    Map<String, byte[]> files = simulation.disk(id(1)).copy();
    var outcomes = new TreeSet<String>();
    boolean isDone = false;
    for (int events = 1; !isDone; events++) {
      group.crash(1);
      simulation.disk(id(1)).restore(files);
      CompletableFuture<Void> done = beginRecovery(group, 1);
      for (int i = 0; i < events && !done.isDone(); i++) {
        simulation.step();
      }
      isDone = done.isDone();
      group.crash(1);
      outcomes.add(outcomeOfStart(group));
      group.crash(1);
      recoverAndStart(group, 1);
      group.put(1, "new");
      assertThat(group.commands(id(1))).startsWith("first").endsWith("recovered", "new");
    }
    assertThat(outcomes).containsExactly("new", "old", "refused");
  }

  private static String outcomeOfStart(SimulatedCluster group) {
    try {
      group.start(1);
    } catch (UncheckedIOException e) {
      assertThat(e).hasMessageContaining("the recovery was interrupted");
      return "refused";
    }
    boolean isAlone = group.node(1).view().configuration().single();
    assertThat(group.record(1).fence() != null).isEqualTo(isAlone);
    return isAlone ? "new" : "old";
  }

  @Test
  void aFullDiskAndAForeignDirectoryAreErrors() {
    SimulatedCluster group = founded(3, Retention.COMPACT);
    group.crash(1, 2, 3);
    RaftNodeConfig other = group.config.withSelf(id(2));
    assertThatThrownBy(() -> RaftGroups.recover(world(group, 1), other, List.of()))
        .isInstanceOf(WrongDirectoryException.class);
    group.simulation.disk(id(1)).settings(new DiskSettings(0, 0, 0, 0, 0, 0, 0, 4096));
    assertThatThrownBy(() -> beginRecovery(group, 1)).hasMessageContaining("free space on it");
  }
}
