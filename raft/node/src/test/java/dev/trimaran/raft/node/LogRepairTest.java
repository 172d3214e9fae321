package dev.trimaran.raft.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.random.SeededRandomness;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.testsupport.Seeds;
import dev.trimaran.testsupport.Soak;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the repair of bit rot in the full segments of an uncompacted log. */
class LogRepairTest {

  private static final int COMMANDS = 600;

  private static SimulatedCluster cluster(long seed) {
    SimulatedCluster cluster = new SimulatedCluster(seed, 3);
    cluster.config = cluster.config.withRetention(Retention.KEEP);
    cluster.startAll();
    NodeId leader = cluster.leader();
    List<CompletableFuture<?>> writes = new ArrayList<>();
    for (int i = 0; i < COMMANDS; i++) {
      writes.add(cluster.propose(leader, i + "-" + "x".repeat(i % 700)));
      cluster.simulation.run(Duration.ofMillis(1));
    }
    cluster.await(() -> writes.stream().allMatch(CompletableFuture::isDone));
    cluster.awaitSame();
    return cluster;
  }

  private static List<String> segments(SimulatedCluster cluster, NodeId id) {
    return cluster.simulation.disk(id).paths().stream()
        .filter(path -> path.endsWith(".wal"))
        .toList();
  }

  /** Reading the whole log is expensive, so it is read every 100 ms and not after every event. */
  private static void awaitRepair(SimulatedCluster cluster, NodeId id, List<Entry> model) {
    for (int i = 0; i < 600 && damaged(cluster, id, model) > 0; i++) {
      cluster.simulation.run(Duration.ofMillis(100));
    }
    assertThat(cluster.simulation.failures().all()).isEmpty();
    assertThat(damaged(cluster, id, model)).as("damaged entries after a minute").isZero();
  }

  /** Counts the unreadable entries, and asserts that all other entries match the model. */
  private static long damaged(SimulatedCluster cluster, NodeId id, List<Entry> model) {
    long damaged = 0;
    for (Entry entry : model) {
      try {
        Entry read = cluster.node(id).log().read(entry.index());
        assertThat(read.term()).isEqualTo(entry.term());
        assertThat(read.kind()).isEqualTo(entry.kind());
        assertThat(read.data()).isEqualTo(entry.data());
      } catch (DamagedFileException e) {
        damaged++;
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return damaged;
  }

  /**
   * Flips a bit of an entry in the first segments. A flip between entries is reverted, because
   * those bytes are read only at startup.
   */
  private static void rot(SimulatedCluster cluster, NodeId id, List<Entry> model, long seed) {
    SeededRandomness random = new SeededRandomness(seed);
    long before = damaged(cluster, id, model);
    while (damaged(cluster, id, model) == before) {
      String path = segments(cluster, id).get(random.nextInt(2));
      int position = 5_000 + random.nextInt(40_000);
      cluster.simulation.disk(id).flipBit(path, position, 3);
      if (damaged(cluster, id, model) == before) {
        cluster.simulation.disk(id).flipBit(path, position, 3);
      }
    }
  }

  private static List<Entry> all(SimulatedCluster cluster, NodeId id) throws IOException {
    LogReader log = cluster.node(id).log();
    List<Entry> all = new ArrayList<>();
    while (all.size() < log.lastIndex()) {
      all.addAll(log.read(all.size() + 1, 1000, 1 << 20));
    }
    return all;
  }

  @Test
  @Tag("slow")
  @Tag("seeded")
  @Tag("soak")
  void damagedEntriesAreFetchedFromPeers() {
    Seeds.forEach(
        Soak.size(3, 15),
        seed -> {
          SimulatedCluster cluster = cluster(seed);
          List<Entry> model = all(cluster, cluster.ids.getFirst());
          NodeId victim = cluster.ids.get(Math.floorMod(seed, 3));
          for (int bit = 0; bit < 3; bit++) {
            rot(cluster, victim, model, 10 * seed + bit);
          }
          assertThat(damaged(cluster, victim, model)).isGreaterThanOrEqualTo(3);
          awaitRepair(cluster, victim, model);
          cluster.crash(victim);
          cluster.start(victim);
          cluster.awaitSame();
          assertThat(damaged(cluster, victim, model)).isZero();
        });
  }

  @Test
  @Tag("slow")
  void repairsAnUnreadableSector() throws IOException {
    SimulatedCluster cluster = cluster(4);
    NodeId victim = cluster.ids.getFirst();
    List<Entry> model = all(cluster, victim);
    cluster.simulation.disk(victim).breakSector(segments(cluster, victim).getFirst(), 20_480);
    assertThat(damaged(cluster, victim, model)).isPositive();
    awaitRepair(cluster, victim, model);
  }

  @Test
  void aLeaderRepairsItsLogToReplicateToAWipedFollower() throws IOException {
    SimulatedCluster cluster = cluster(1);
    NodeId leader = cluster.leader();
    NodeId follower =
        cluster.ids.stream().filter(id -> !id.equals(leader)).findFirst().orElseThrow();
    rot(cluster, leader, all(cluster, leader), 1);
    cluster.crash(follower);
    cluster.simulation.disk(follower).wipe();
    cluster.start(follower, true);
    cluster.awaitSame();
    assertThat(cluster.commands(follower)).hasSize(COMMANDS);
  }

  @Test
  void retriesARepairAfterANetworkPartitionHeals() throws IOException {
    SimulatedCluster cluster = cluster(2);
    NodeId victim = cluster.leader();
    List<Entry> model = all(cluster, victim);
    rot(cluster, victim, model, 1);
    cluster.simulation.network().isolate(victim);
    for (int i = 0; i < 5; i++) {
      assertThat(damaged(cluster, victim, model)).isPositive();
      cluster.simulation.run(Duration.ofSeconds(4));
    }
    cluster.simulation.network().heal();
    awaitRepair(cluster, victim, model);
  }

  @Test
  void aSingleNodeReportsHowToRecoverFromCorruption() throws IOException {
    SimulatedCluster cluster = new SimulatedCluster(3, 1);
    cluster.config = cluster.config.withRetention(Retention.KEEP);
    cluster.startAll();
    NodeId only = cluster.leader();
    for (int i = 0; i < 150; i++) {
      cluster.put(only, "x".repeat(900));
    }
    rot(cluster, only, all(cluster, only), 1);
    assertThatThrownBy(() -> all(cluster, only))
        .isInstanceOf(DamagedFileException.class)
        .hasMessageContaining("restored from a backup");
    cluster.simulation.run(Duration.ofSeconds(10));
    assertThatThrownBy(() -> all(cluster, only)).isInstanceOf(DamagedFileException.class);
  }
}
