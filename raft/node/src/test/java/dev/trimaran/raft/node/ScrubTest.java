package dev.trimaran.raft.node;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.node.model.Healing;
import dev.trimaran.raft.node.model.ScrubPolicy;
import dev.trimaran.raft.node.model.SnapshotPolicy;
import dev.trimaran.raft.node.simulation.cluster.FileDamage;
import dev.trimaran.simulation.DiskFaults;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.IntUnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A running node finds damage in its files, and repairs it without leaving its group. */
@Tag("slow")
class ScrubTest {

  private static final NodeId ONE = new NodeId(1);
  private static final String FIRST_SEGMENT = "wal/0000000000000001.wal";

  private SimulatedCluster cluster = new SimulatedCluster(1, 3);
  private final List<String> written = new ArrayList<>();

  private void start(int size, Retention retention) {
    cluster = new SimulatedCluster(1, size);
    cluster.config = cluster.config.withRetention(retention);
    cluster.snapshots = new SnapshotPolicy(8, Long.MAX_VALUE, 20);
    cluster.startAll();
    written.clear();
    write(20);
    cluster.simulation.run(Duration.ofMillis(1100)); // lets the node update wal/end
  }

  private void write(int commands) {
    for (int i = 0; i < commands; i++) {
      written.add(written.size() + "x".repeat(5000));
      cluster.put(cluster.leader(), written.getLast());
    }
    cluster.awaitSame();
  }

  private DiskFaults disk() {
    return cluster.simulation.disk(ONE);
  }

  private Healing healing() {
    return cluster.node(ONE).healing();
  }

  private int scrub() {
    CompletableFuture<Integer> pass = healing().scrub();
    cluster.await(pass::isDone);
    return pass.join();
  }

  private void assertRepaired(String what) {
    assertThat(scrub()).as(what).isOne();
    cluster.simulation.run(Duration.ofSeconds(8));
    assertThat(healing().metrics().damagedFiles()).as(what).isZero();
    assertThat(healing().metrics().damageFound()).as(what).isOne();
    assertThat(scrub()).as(what).isZero();
    cluster.crash(ONE);
    cluster.start(ONE);
    assertThat(healing().metrics().damageFound()).as(what).isZero();
    write(1);
    assertThat(cluster.commands(ONE)).as(what).isEqualTo(written);
  }

  private void damageEachFile(int size, Retention retention, IntUnaryOperator offset) {
    start(size, retention);
    List<String> paths =
        disk().paths().stream().filter(path -> FileDamage.usedBytes(disk(), path) > 0).toList();
    assertThat(paths).hasSizeGreaterThanOrEqualTo(6);
    for (String path : paths) {
      start(size, retention);
      int at = offset.applyAsInt(FileDamage.usedBytes(disk(), path));
      disk().flipBit(path, at, 2);
      assertRepaired(path + " at " + at);
    }
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  void eachPartOfEachFileIsRepaired(Retention retention) {
    damageEachFile(3, retention, _ -> 20);
    damageEachFile(3, retention, used -> Math.min(used - 1, 512 + 36)); // a batch's own checksum
    damageEachFile(3, retention, used -> used / 2);
    damageEachFile(3, retention, used -> used - 1);
  }

  @Test
  void aSingleNodeReplacesTheCorruptFilesOfACompactedLog() {
    damageEachFile(1, Retention.COMPACT, used -> used / 2);
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  void anUnreadableSectorOfTheActiveSegmentIsRepaired(Retention retention) {
    start(3, retention);
    disk().breakSector("wal/0000000000000002.wal", 8000);
    assertRepaired("a sector");
  }

  @Test
  void theHeaderOfARewrittenSegmentIsRestored() {
    start(3, Retention.KEEP);
    disk().flipBit(FIRST_SEGMENT, 8000, 0);
    assertRepaired("an entry");
    ByteBuffer before = ByteBuffer.wrap(requireNonNull(disk().copy().get(FIRST_SEGMENT)));
    disk().flipBit(FIRST_SEGMENT, 50, 0);
    cluster.crash(new NodeId(3));
    assertThat(scrub()).isOne();
    cluster.await(() -> healing().metrics().damagedFiles() == 0);
    assertThat(ByteBuffer.wrap(requireNonNull(disk().copy().get(FIRST_SEGMENT)))).isEqualTo(before);
  }

  @Test
  void metricsKeepReportingUnrepairableCorruption() {
    start(1, Retention.KEEP);
    disk().flipBit(FIRST_SEGMENT, 8000, 0);
    assertThat(scrub()).isOne();
    cluster.simulation.run(Duration.ofSeconds(70));
    assertThat(healing().metrics().damagedFiles()).isOne();
    assertThat(healing().metrics().damageFound()).isOne();
    write(1);
  }

  @ParameterizedTest
  @EnumSource(Retention.class)
  void filesThatChangeDuringAPassAreNotMistakenForDamaged(Retention retention) {
    start(3, retention);
    healing().schedule(new ScrubPolicy(Duration.ofMillis(1), 5 << 20));
    write(100);
    cluster.simulation.run(Duration.ofSeconds(2));
    assertThat(healing().metrics().passes()).isGreaterThan(1);
    assertThat(healing().metrics().damageFound()).isZero();
    cluster.kill(ONE);
    assertThat(cluster.start(ONE).healing().metrics().damageFound()).isZero();
  }

  @Test
  void scrubbingFollowsItsScheduleAndRateLimit() {
    start(1, Retention.KEEP);
    healing().schedule(new ScrubPolicy(Duration.ofSeconds(48), 50_000));
    cluster.simulation.run(Duration.ofMillis(1900));
    assertThat(healing().metrics().bytesVerified()).isZero();
    cluster.simulation.run(Duration.ofSeconds(3));
    assertThat(healing().metrics().passes()).isZero();
    cluster.simulation.run(Duration.ofSeconds(40));
    assertThat(healing().metrics().passes()).isOne();
    assertThat(healing().metrics().bytesVerified()).isGreaterThan(200_000);
    cluster.simulation.run(Duration.ofSeconds(20));
    assertThat(healing().metrics().passes()).isEqualTo(2);

    healing().schedule(new ScrubPolicy(Duration.ZERO, 50_000));
    cluster.simulation.run(Duration.ofSeconds(60));
    assertThat(healing().metrics().passes()).isEqualTo(2);
    CompletableFuture<Integer> unfinished = healing().scrub();
    cluster.node(ONE).shutdown();
    cluster.await(unfinished::isCompletedExceptionally);
  }

  @Test
  void aSnapshotThatWasSentOnceIsVerifiedAgainForTheNextFollower() {
    start(3, Retention.COMPACT);
    NodeId leader = cluster.leader();
    NodeId follower = leader.equals(ONE) ? new NodeId(2) : ONE;
    DiskFaults files = cluster.simulation.disk(leader);
    write(30);
    for (int round = 0; round < 2; round++) {
      cluster.kill(follower);
      cluster.simulation.disk(follower).wipe();
      cluster.start(follower, true);
      cluster.awaitSame();
      cluster.simulation.run(Duration.ofSeconds(2));
      assertThat(cluster.node(follower).stopped()).isNotDone();
      assertThat(cluster.node(leader).healing().metrics().damageFound()).isEqualTo(round);
      List<String> snapshots = files.paths().stream().filter(p -> p.endsWith(".snap")).toList();
      files.flipBit(snapshots.getLast(), 9000, 0);
    }
  }
}
