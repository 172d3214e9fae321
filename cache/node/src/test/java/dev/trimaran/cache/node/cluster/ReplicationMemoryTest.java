package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import dev.trimaran.simulation.DiskSettings;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The buffers of replication and persistence are counted, and stay within a small heap's share. */
@Tag("slow")
final class ReplicationMemoryTest {

  private static final int MIB = 1 << 20;
  private static final String VALUE = "x".repeat(MIB / 8);
  private static final long HOUR_NANOS = Duration.ofHours(1).toNanos();

  private final Scenario story =
      new Scenario(
          SimulatedCluster.Shape.defaults(1).with(RecoverySequence.Storage.EVERYSEC.durability));
  private final SimulatedCluster cluster = story.cluster;
  private final String primary = story.primary("k");
  private final String replica = story.copy("k");
  private long peakBytes;

  /**
   * Restarts a node with a heap of 32 MiB, which leaves 12 MiB for data and up to 17 MiB of working
   * memory.
   */
  private void shrink(String name) {
    cluster.heaps.put(name, 32L * MIB);
    cluster.stop(name);
    cluster.start(name, 0);
    cluster.settle();
    story.run(500);
    MemoryPool pool = pool(name);
    story.simulation.afterEveryEvent(
        () -> peakBytes = Math.max(peakBytes, pool.usedBytes() - backlogBytes(name)));
  }

  private MemoryPool pool(String name) {
    return cluster.cache(name).memory.pool(Purpose.CACHE_REPLICATION);
  }

  private long backlogBytes(String name) {
    SimulatedCache cache = cluster.running.get(name);
    return cache == null ? 0 : cache.node.replicaStore().backlogBytes();
  }

  private void writeTime(String name, long nanos) {
    cluster
        .disk(name)
        .settings(new DiskSettings(nanos, nanos, nanos, nanos, 0.5, 0, 0, Long.MAX_VALUE));
  }

  /** Repeats a write without waiting for replicas, and returns the last reply. */
  private String write(String command, int mebibytes) {
    SimulatedClient client = story.at(primary);
    String reply = story.ask(client, "CLIENT CONSISTENCY WRITE ONE");
    for (int i = 0; i < mebibytes * MIB / VALUE.length(); i++) {
      reply = cluster.ask(client, List.of(command, "k", VALUE));
      assertThat(reply).doesNotStartWith("-");
    }
    return reply;
  }

  @Test
  void theBacklogIsCountedAndShrinksWhenOthersNeedTheMemory() {
    shrink(primary);
    write("SET", 16);
    story.run(2000);
    assertThat(backlogBytes(primary)).isBetween(4L * MIB, 8L * MIB);
    assertThat(pool(primary).usedBytes() - backlogBytes(primary)).isBetween(-MIB / 2L, MIB / 2L);
    cluster.cache(primary).memory.pool(Purpose.KV_CALLS).add(14L * MIB);
    story.run(cluster.shape.rules().heartbeatMs()); // An idle node ticks once per heartbeat.
    assertThat(backlogBytes(primary)).isLessThanOrEqualTo(MIB);
  }

  @Test
  void writesForAPausedReplicaAreLimited() {
    shrink(primary);
    story.pause(replica);
    write("SET", 16);
    assertThat(peakBytes).isBetween((long) MIB, 6L * MIB);
  }

  @Test
  void aHungDiskOnAReplicaNeitherFillsItsHeapNorStopsWrites() {
    shrink(replica);
    writeTime(replica, HOUR_NANOS);
    write("SET", 24);
    story.run(3000);
    assertThat(story.ask(story.at(primary), "SET k small")).isEqualTo("OK");
    assertThat(peakBytes).isBetween((long) MIB, 10L * MIB);
  }

  @Test
  void aSlowDiskOnThePrimaryDelaysWrites() {
    shrink(primary);
    writeTime(primary, 5_000_000);
    write("SET", 16);
    assertThat(peakBytes).isBetween((long) MIB, 6L * MIB);
  }

  @Test
  void aResyncFollowsTheSpeedOfTheDiskAndIsLogged() {
    write("RPUSH", 8);
    String next = story.other("k");
    shrink(next);
    writeTime(next, 50_000_000);
    story.ask(story.at(primary), "RING REMOVE " + replica);
    cluster.await(
        "the copy ends",
        () -> cluster.logLines().stream().anyMatch(line -> line.startsWith("copied 8 MiB")));
    cluster.settle();
    assertThat(cluster.logLines()).anyMatch(line -> line.startsWith("copying replicas"));
    assertThat(peakBytes).isBetween((long) MIB, 4L * MIB);
  }

  @Test
  void aWriteDuringASnapshotDoesNotCopyAWholeKey() {
    String length = write("RPUSH", 9);
    assertThat(story.ask(story.at(primary), "SAVE")).isEqualTo("OK");
    shrink(primary);
    story.run(2000);
    peakBytes = 0;
    writeTime(primary, 20_000_000);
    assertThat(story.ask(story.at(primary), "BGSAVE", "LSET k 0 y")).isEqualTo("OK");
    writeTime(primary, 1000);
    story.run(2000);
    assertThat(peakBytes).isBetween((long) MIB, 6L * MIB);
    assertThat(cluster.logLines())
        .filteredOn(line -> line.startsWith("snapshot of generation"))
        .hasSize(2);
    cluster.loseDirectory(replica);
    cluster.kill(primary);
    List.of(primary, replica).forEach(name -> cluster.start(name, 0));
    cluster.settle();
    assertThat(story.ask(story.at(primary), "LLEN k")).isEqualTo(length);
  }

  @Test
  void thePrimaryRejectsAWriteThatIsTooLargeForAReplica() {
    shrink(replica);
    SimulatedClient client = story.at(primary);
    assertThat(cluster.ask(client, List.of("SET", "k", "x".repeat(8 * MIB))))
        .startsWith("-OOM")
        .contains(replica);
    assertThat(story.ask(client, "SETRANGE k " + 40 * MIB + " x")).startsWith("-OOM");
    assertThat(story.ask(client, "EXISTS k")).isEqualTo("0");
    assertThat(cluster.ask(client, List.of("SET", "k", "x".repeat(3 * MIB)))).isEqualTo("OK");
    cluster.checkReplicas();
  }

  @Test
  void aForwardedReplyNeedsRoomForOnlyOneCopy() {
    shrink(primary);
    write("APPEND", 2);
    String value = story.ask(story.at(primary), "GET k");
    try (var others = cluster.cache(primary).memory.pool(Purpose.KV_CALLS).newReservation()) {
      others.add(pool(primary).availableBytes() + backlogBytes(primary) - 5 * MIB);
      story.run(2000);
      assertThat(story.ask(story.at(replica), "GET k").length()).isEqualTo(value.length());
    }
  }

  @Test
  void noPartOfASplitRequestRunsIfAPrimaryCannotReceiveItsPart() {
    Scenario sharded = new Scenario(16);
    String small = sharded.primary("k");
    sharded.cluster.heaps.put(small, 32L * MIB);
    sharded.cluster.stop(small);
    sharded.cluster.start(small, 0);
    sharded.cluster.settle();
    sharded.run(500);
    assertThat(sharded.cluster.shard("other")).isNotEqualTo(sharded.cluster.shard("k"));
    SimulatedClient client = sharded.at(sharded.copy("k"));
    assertThat(
            sharded.cluster.ask(client, List.of("MSET", "other", "v", "k", "x".repeat(20 * MIB))))
        .startsWith("-OOM");
    assertThat(sharded.ask(client, "EXISTS other k")).isEqualTo("0");
  }

  @Test
  void aReplicaThatUnexpectedlyRunsOutOfMemoryCatchesUpLater() {
    shrink(replica);
    MemoryPool others = cluster.cache(replica).memory.pool(Purpose.KV_CALLS);
    others.add(16L * MIB);
    assertThat(cluster.ask(story.at(primary), List.of("SET", "k", "x".repeat(3 * MIB))))
        .isEqualTo("OK");
    assertThat(cluster.warnings()).anyMatch(line -> line.contains("no memory to receive"));
    others.release(16L * MIB);
    cluster.settle();
  }
}
