package dev.trimaran.raft.node;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.engine.RaftCore;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.simulation.cluster.FileDamage;
import dev.trimaran.simulation.DiskFaults;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A node that finds damage at startup discards it and rejoins. */
@Tag("slow")
class HealingTest {

  private static final NodeId ONE = new NodeId(1);
  private static final NodeId TWO = new NodeId(2);
  private static final NodeId THREE = new NodeId(3);

  /** Twelve commands of this size fill a segment. */
  private static final String PADDING = "x".repeat(5000);

  private SimulatedCluster cluster = new SimulatedCluster(1, 3);
  private final List<String> written = new ArrayList<>();
  private Set<PlantedBug> bugs = Set.of();

  private void start(int size, Retention retention) {
    cluster = new SimulatedCluster(1, size);
    bugs.forEach(cluster::plant);
    cluster.config = cluster.config.withRetention(retention);
    cluster.startAll();
    written.clear();
  }

  private void write(int commands) {
    for (int i = 0; i < commands; i++) {
      written.add(written.size() + PADDING);
      cluster.put(cluster.leader(), written.getLast());
    }
    cluster.awaitSame();
  }

  private <T> T await(CompletableFuture<T> call) {
    cluster.await(call::isDone);
    return call.join();
  }

  private DiskFaults disk(NodeId id) {
    return cluster.simulation.disk(id);
  }

  private static String segment(int number) {
    return String.format(Locale.ROOT, "wal/%016x.wal", number);
  }

  private String checkpoint(NodeId id) {
    return disk(id).paths().stream().filter(p -> p.startsWith("snapshot/")).toList().getLast();
  }

  private void killAndDamage(NodeId id, String path) {
    cluster.simulation.run(Duration.ofMillis(1100)); // lets the node update wal/end
    cluster.kill(id);
    disk(id).flipBit(path, FileDamage.usedBytes(disk(id), path) / 2, 3);
  }

  private void awaitHealed(NodeId id) {
    cluster.await(() -> !FileDamage.isHealing(disk(id)));
    cluster.awaitSame();
    assertThat(cluster.commands(id)).isEqualTo(written);
    assertThat(cluster.node(id).healing().metrics().rejoining()).isFalse();
  }

  private boolean electsLeader() {
    return cluster.simulation.runUntil(
        () -> cluster.nodes.values().stream().anyMatch(node -> node.view().role() == Role.LEADER),
        Duration.ofSeconds(8));
  }

  @Test
  void aCompactedLogIsDiscardedAndCopiedAgainButOnlyOncePerHour() {
    start(3, Retention.COMPACT);
    write(5);
    killAndDamage(ONE, segment(1));
    RaftNode node = cluster.start(ONE);
    assertThat(node.view().lastIndex()).isZero();
    assertThat(disk(ONE).paths()).contains("damaged/" + segment(1));
    assertThat(node.healing().metrics().rejoining()).isTrue();
    assertThat(node.healing().metrics().damageFound()).isOne();
    awaitHealed(ONE);

    killAndDamage(ONE, segment(1));
    Map<String, byte[]> before = disk(ONE).copy();
    assertThatThrownBy(() -> cluster.start(ONE))
        .cause()
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContainingAll("Nothing was changed", "0 min ago", "member/healed");
    assertThat(disk(ONE).copy()).containsExactlyEntriesOf(before);

    cluster.nodes.keySet().stream().toList().forEach(cluster::kill);
    cluster.kill(ONE);
    cluster.simulation.run(Duration.ofHours(1));
    cluster.startAll();
    awaitHealed(ONE);
  }

  @Test
  void healingAnUncompactedLogKeepsItsIntactPrefixAndCheckpoint() {
    start(3, Retention.KEEP);
    write(14);
    long within = await(cluster.node(ONE).takeSnapshot());
    write(8);
    await(cluster.node(ONE).takeSnapshot());
    String beyond = checkpoint(ONE);
    killAndDamage(ONE, segment(2));
    RaftNode node = cluster.start(ONE);
    assertThat(node.view().snapshotIndex()).isEqualTo(within);
    assertThat(node.view().lastIndex()).isBetween(within, within + 7);
    assertThat(disk(ONE).paths())
        .contains(segment(1), segment(2), "damaged/" + segment(2), "damaged/" + beyond)
        .doesNotContain("damaged/" + segment(1), beyond);
    awaitHealed(ONE);
  }

  /** The checkpoint's own term proves nothing if a leader was elected after the damaged entry. */
  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aLongPrefixWithoutACheckpointIsNotLoadedIntoMemory(boolean electsAgain) {
    start(3, Retention.KEEP);
    write(58);
    if (electsAgain) {
      NodeId leader = cluster.leader();
      await(cluster.node(leader).transferLeadership(leader.equals(TWO) ? THREE : TWO));
    }
    write(1);
    await(cluster.node(ONE).takeSnapshot());
    killAndDamage(ONE, segment(5));
    RaftNode node = cluster.start(ONE);
    assertThat(node.view().snapshotIndex()).isGreaterThan(48).isEqualTo(node.view().lastIndex());
    awaitHealed(ONE);
    assertThat(await(node.healing().scrub())).isZero();
  }

  @Test
  void aPrefixThatMayBeUncommittedIsShortenedUntilItFitsIntoMemory() {
    start(3, Retention.KEEP);
    write(52);
    NodeId leader = cluster.leader();
    await(cluster.node(leader).transferLeadership(leader.equals(TWO) ? THREE : TWO));
    write(14);
    await(cluster.node(ONE).takeSnapshot());
    cluster.kill(ONE);
    disk(ONE).flipBit(segment(5), 20, 0);
    for (int offset = 600; offset < 60_000; offset += 100) {
      disk(ONE).flipBit(segment(5), offset, 0);
    }
    RaftNode node = cluster.start(ONE);
    assertThat(node.view().snapshotIndex()).isZero();
    assertThat(node.view().lastIndex()).isBetween(20L, 26L);
    awaitHealed(ONE);
  }

  @Test
  void healsCorruptionThatIsFoundOnlyDuringAReplay() {
    start(3, Retention.KEEP);
    write(30);
    await(cluster.node(ONE).takeSnapshot());
    killAndDamage(ONE, segment(1));
    disk(ONE).flipBit(checkpoint(ONE), 100, 0);
    cluster.start(ONE);
    awaitHealed(ONE);
  }

  @Test
  void aCorruptVoterInATwoNodeGroupFailsToStartAndSuggestsRecovery() {
    start(2, Retention.COMPACT);
    write(5);
    killAndDamage(ONE, segment(1));
    assertThatThrownBy(() -> cluster.start(ONE))
        .cause()
        .hasMessageContainingAll("Nothing was changed", "trimaran server --recover");
    assertThat(FileDamage.isHealing(disk(ONE))).isFalse();
  }

  @Test
  void aForeignDirectoryIsNeverDiscarded() {
    start(3, Retention.COMPACT);
    write(5);
    killAndDamage(TWO, segment(1));
    cluster.kill(ONE);
    disk(TWO).flipBit(segment(1), 20, 0); // only the member file still names the owner
    disk(ONE).restore(disk(TWO).copy());
    assertThatThrownBy(() -> cluster.start(ONE)).cause().hasMessageContaining("belongs to");
    assertThat(FileDamage.isHealing(disk(ONE))).isFalse();
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  void withTwoOfThreeDamagedTheGroupStopsAndKeepsTheFiles(Retention retention) {
    start(3, retention);
    write(5);
    killAndDamage(ONE, segment(1));
    killAndDamage(TWO, segment(1));
    cluster.kill(THREE);
    byte[] damaged = disk(ONE).copy().get(segment(1));
    cluster.startAll();
    cluster.simulation.run(Duration.ofSeconds(25));
    for (NodeId id : cluster.ids) {
      assertThatThrownBy(() -> await(cluster.node(id).readIndex()))
          .hasMessageContainingAll("trimaran server --recover", "damaged/");
    }
    cluster.kill(ONE);
    cluster.start(ONE);
    assertThat(electsLeader()).isFalse();
    assertThat(disk(ONE).copy().get("damaged/" + segment(1))).isEqualTo(damaged);
  }

  @Test
  void discardedFilesSurviveARecoveryOnTheDamagedNode() throws IOException {
    start(3, Retention.KEEP);
    write(5);
    killAndDamage(ONE, segment(1));
    cluster.kill(TWO);
    cluster.kill(THREE);
    cluster.start(ONE);
    cluster.kill(ONE);
    await(RaftGroups.recover(cluster.simulation.world(ONE), cluster.config, List.of()));
    cluster.kill(ONE);
    RaftNode survivor = cluster.start(ONE);
    cluster.simulation.run(Duration.ofSeconds(5));
    assertThat(survivor.view().role()).isEqualTo(Role.LEADER);
    assertThat(survivor.healing().metrics().rejoining()).isFalse();
    assertThat(disk(ONE).paths()).contains("damaged/keep", "damaged/" + segment(1));
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  void aCrashDuringHealingNeverLetsANodeVoteWithATruncatedLog(Retention retention) {
    assertThat(stepsAfterWhichACommittedEntryIsLost(retention)).isEmpty();
  }

  @Test
  void movingTheFilesBeforeRejoiningLosesACommittedEntry() {
    bugs = Set.of(PlantedBug.FILES_MOVED_BEFORE_REJOINING);
    assertThat(stepsAfterWhichACommittedEntryIsLost(Retention.KEEP)).isNotEmpty();
  }

  /**
   * Only the leader and the damaged node have the last entries. The damaged node loses power during
   * its repair, and can then reach only the third node. If those two elected a leader, the entries
   * would be lost.
   */
  private List<Integer> stepsAfterWhichACommittedEntryIsLost(Retention retention) {
    List<Integer> unsafe = new ArrayList<>();
    for (int step = 0; ; step++) {
      start(3, retention);
      write(3);
      NodeId leader = cluster.leader();
      List<NodeId> followers = cluster.ids.stream().filter(id -> !id.equals(leader)).toList();
      NodeId damaged = followers.getFirst();
      await(cluster.node(damaged).takeSnapshot());
      cluster.kill(followers.getLast());
      write(12);
      await(cluster.node(damaged).takeSnapshot());
      killAndDamage(damaged, segment(1));
      disk(damaged).flipBit(checkpoint(damaged), 100, 0);
      cluster.kill(leader);
      boolean crashed = crashesWhileStarting(damaged, step);
      followers.forEach(cluster::start);
      if (electsLeader()) {
        unsafe.add(step);
      } else {
        cluster.start(leader);
        awaitHealed(damaged);
      }
      if (!crashed) {
        assertThat(step).isGreaterThan(20);
        return unsafe;
      }
    }
  }

  /**
   * Starts a node, and crashes it at blocking disk operation number {@code step}. If startup
   * finishes first, crashes the node afterward and returns false.
   */
  private boolean crashesWhileStarting(NodeId id, int step) {
    World world = cluster.simulation.world(id);
    int[] waits = {0};
    Disk failing =
        (Disk)
            Proxy.newProxyInstance(
                Disk.class.getClassLoader(),
                new Class<?>[] {Disk.class},
                (proxy, method, arguments) -> {
                  if (method.getName().equals("beforeBlocking") && waits[0]++ == step) {
                    throw new PowerFailure();
                  }
                  try {
                    return method.invoke(world.disk(), arguments);
                  } catch (InvocationTargetException e) {
                    throw requireNonNull(e.getCause());
                  }
                });
    try {
      PlantedNode.start(
          new World(world.clock(), world.randomness(), failing, world.network(), world.loops()),
          cluster.config.withSelf(id),
          new ListMachine(),
          RaftCore::new,
          bugs);
      return false;
    } catch (PowerFailure e) {
      return true;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } finally {
      cluster.crash(id);
    }
  }

  private static final class PowerFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;
  }

  /** Starts node 1 alone, and adds nodes 2 and 3 as voters. */
  private Configuration growFromOneToThree(Retention retention) {
    start(1, retention);
    write(2);
    RaftNode founder = cluster.node(ONE);
    cluster.start(TWO);
    cluster.start(THREE);
    var learners = new Configuration(Set.of(ONE), Set.of(), Set.of(TWO, THREE));
    await(founder.changeMembers(founder.view(), learners));
    await(cluster.node(TWO).readIndex());
    await(cluster.node(THREE).readIndex());
    write(1);
    cluster.simulation.run(Duration.ofMillis(300));
    Configuration grown = Configuration.of(Set.of(ONE, TWO, THREE));
    await(founder.changeMembers(founder.view(), grown));
    write(14);
    await(founder.takeSnapshot());
    return grown;
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  void aFounderThatWasOnceAloneHealsEvenWithoutItsMemberFile(Retention retention) {
    Configuration grown = growFromOneToThree(retention);
    killAndDamage(ONE, segment(2));
    disk(ONE).flipBit(segment(1), 20, 0);
    disk(ONE).flipBit("member/known", 20, 0);
    cluster.start(ONE);
    awaitHealed(ONE);
    assertThat(cluster.node(ONE).view().configuration()).isEqualTo(grown);
  }

  @Test
  void afterADamagedCheckpointTheVotersComeFromTheLog() {
    assertThat(founderLeadsAloneAfterADamagedCheckpoint()).isFalse();
    assertThat(cluster.node(ONE).view().configuration().voters()).hasSize(3);
  }

  @Test
  void withVotersFromTheFlagsTheFounderElectsItselfWithoutAMajority() {
    bugs = Set.of(PlantedBug.VOTERS_FROM_FLAGS);
    assertThat(founderLeadsAloneAfterADamagedCheckpoint()).isTrue();
  }

  private boolean founderLeadsAloneAfterADamagedCheckpoint() {
    growFromOneToThree(Retention.KEEP);
    killAndDamage(ONE, checkpoint(ONE));
    cluster.kill(TWO);
    cluster.kill(THREE);
    cluster.start(ONE);
    return electsLeader();
  }
}
