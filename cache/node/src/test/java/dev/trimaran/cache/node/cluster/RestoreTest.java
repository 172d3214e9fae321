package dev.trimaran.cache.node.cluster;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.cluster.NodeSettings;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.core.protocol.session.Consistency;
import dev.trimaran.cache.node.clients.PlainClient;
import dev.trimaran.cache.node.clients.RunningCache;
import dev.trimaran.cache.node.cluster.SimulatedCluster.Shape;
import dev.trimaran.cache.node.model.CacheConfig;
import dev.trimaran.cache.node.model.CacheConfig.Durability;
import dev.trimaran.io.disk.FileDisk;
import dev.trimaran.simulation.Simulation;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Restores the snapshots of a sharded cluster into clusters of other sizes and kinds. */
final class RestoreTest {

  private static final int SHARDS = 8;
  private static final int KEYS = 48;
  private static final Shape SHARDED = Shape.defaults(SHARDS);

  /** The snapshots of n1, n2 and n3, and an older snapshot of n1 from before many changes. */
  private static final Map<String, byte[]> SNAPSHOTS = new TreeMap<>();

  @TempDir Path directory;

  @BeforeAll
  static void takeSnapshots() {
    SimulatedCluster source = new SimulatedCluster(new Simulation(1), SHARDED, 3);
    SimulatedClient client = source.connect("n1");
    for (int i = 0; i < KEYS; i++) {
      source.ask(client, "SET key" + i + " old");
      source.ask(client, "SET deleted" + i + " old");
    }
    loadLibrary(source, "deleted");
    SNAPSHOTS.put("old", snapshot(source, "n1"));
    for (int i = 0; i < KEYS; i++) {
      source.ask(client, "SET key" + i + " new PXAT 4102444800000");
      source.ask(client, "DEL deleted" + i);
    }
    source.ask(client, "FUNCTION DELETE deleted");
    loadLibrary(source, "kept");
    List.of("n1", "n2", "n3").forEach(node -> SNAPSHOTS.put(node, snapshot(source, node)));
    SNAPSHOTS.put("unrelated", snapshot(new SimulatedCluster(new Simulation(2), SHARDED, 3), "n1"));
  }

  private static void loadLibrary(SimulatedCluster cluster, String name) {
    String code = "#!lua name=%s\nredis.register_function('%s', function() return 1 end)";
    cluster.ask(cluster.connect("n1"), List.of("FUNCTION", "LOAD", code.formatted(name, name)));
    run(cluster, 1);
  }

  private static byte[] snapshot(SimulatedCluster cluster, String node) {
    assertThat(cluster.ask(cluster.connect(node), "SAVE")).isEqualTo("OK");
    Map<String, byte[]> files = cluster.disk(node).copy();
    files.keySet().removeIf(name -> !name.endsWith(".snapshot"));
    return requireNonNull(files.get(Collections.max(files.keySet())));
  }

  private static void run(SimulatedCluster cluster, int seconds) {
    cluster.simulation.run(Duration.ofSeconds(seconds));
  }

  private static SimulatedCluster newCluster(Shape shape) {
    return new SimulatedCluster(new Simulation(3), shape, 0);
  }

  private static Map<String, byte[]> files(String... snapshots) {
    Map<String, byte[]> files = new TreeMap<>();
    for (String name : snapshots) {
      files.put(
          snapshots.length == 1 ? "dump.rdb" : "dump-" + name + ".rdb",
          requireNonNull(SNAPSHOTS.get(name)));
    }
    return files;
  }

  private static void start(SimulatedCluster cluster, String node, String... snapshots) {
    cluster.disk(node).restore(files(snapshots));
    cluster.start(node, 0);
  }

  private static void assertRestored(SimulatedCluster cluster) {
    cluster.settle();
    SimulatedClient client = cluster.connect("n2");
    assertThat(cluster.ask(client, "DBSIZE")).isEqualTo(Integer.toString(KEYS));

    for (int i = 0; i < KEYS; i++) {
      assertThat(cluster.ask(client, "GET key" + i)).isEqualTo("new");
    }
    assertThat(cluster.ask(client, "PEXPIRETIME key7")).isEqualTo("4102444800000");
    for (String node : cluster.running.keySet()) {
      assertThat(cluster.ask(cluster.connect(node), "FUNCTION LIST"))
          .contains("kept")
          .doesNotContain("deleted");
    }
  }

  private static SimulatedCluster restoreWithOldSnapshotFirst(Shape shape) {
    SimulatedCluster cluster = newCluster(shape);
    start(cluster, "n1", "old");
    start(cluster, "n2", "n2");
    run(cluster, 70);
    start(cluster, "n3", "n3");
    assertRestored(cluster);
    return cluster;
  }

  @Test
  @Tag("slow")
  void theNewestReplicasWinEvenIfTheirNodeStartsLate() {
    assertThat(restoreWithOldSnapshotFirst(SHARDED).warnings())
        .anyMatch(line -> line.contains("only 2 of the 3 nodes"));
  }

  @ParameterizedTest
  @Tag("slow")
  @CsvSource({
    "RESTORE_KEEPS_OUTDATED, replicas at the same version are equal",
    "RESTORE_DOES_NOT_WAIT, the cluster was restored before this node joined"
  })
  void aPlantedBugIsFound(ClusterBug bug, String violation) {
    assertThatThrownBy(() -> restoreWithOldSnapshotFirst(SHARDED.with(Set.of(bug))))
        .hasMessageContaining(violation);
  }

  @ParameterizedTest
  @ValueSource(ints = {1, SHARDS, 2 * SHARDS})
  void oneNodeCanBringAllSnapshotsToAClusterOfAnyKind(int shards) {
    SimulatedCluster cluster = newCluster(Shape.defaults(shards));
    start(cluster, "n1");
    start(cluster, "n2");
    run(cluster, 1);
    start(cluster, "n3", "old", "n2", "n3");
    assertRestored(cluster);
    assertThat(cluster.warnings()).isEmpty();
  }

  @Test
  @Tag("slow")
  void aRestoreSurvivesRestartsAndWaitsForANonVoter() {
    SimulatedCluster cluster = newCluster(SHARDED.with(Shape.FSYNC_ALWAYS));
    List<String> voters = List.of("n1", "n2", "n3");
    start(cluster, "n1", "old");
    start(cluster, "n2", "n2");
    start(cluster, "n3");
    run(cluster, 5);
    voters.forEach(cluster::powerLoss);
    voters.forEach(node -> cluster.start(node, 0));
    run(cluster, 5);
    start(cluster, "n4", "n3");
    assertRestored(cluster);

    List<String> all = List.copyOf(cluster.running.keySet());
    all.forEach(cluster::powerLoss);
    all.forEach(node -> cluster.start(node, 0));
    assertRestored(cluster);
  }

  @Test
  @Tag("slow")
  void aNodeThatArrivesAfterTheRestoreJoinsUnlessItsSnapshotIsNewer() {
    SimulatedCluster cluster = newCluster(SHARDED);
    cluster.allowsRefusals = true;
    start(cluster, "n1", "old");
    start(cluster, "n2", "n2");
    start(cluster, "n3");
    cluster.settle();
    start(cluster, "n4", "n2");
    start(cluster, "n5", "n3");
    run(cluster, 3);
    assertThat(cluster.running).containsKey("n4").doesNotContainKey("n5");
    assertThat(cluster.warnings()).anyMatch(line -> line.contains("snapshot has newer data"));
    assertThat(cluster.disk("n5").paths()).contains("dump.rdb");
  }

  @Test
  @Tag("slow")
  void missingShardsBlockTheRestoreUntilAnOperatorAcceptsTheLoss() {
    SimulatedCluster cluster = newCluster(SHARDED);
    start(cluster, "n1", "n1");
    start(cluster, "n2");
    start(cluster, "n3");
    run(cluster, 70);
    assertThat(cluster.table.now.rows()).allMatch(row -> row.epoch() == 0);
    assertThat(cluster.warnings()).anyMatch(line -> line.contains("--cache-restore-partial"));

    cluster.kill("n3");
    startWithPartialRestore(cluster, "n3");
    cluster.settle();
    assertThat(Integer.parseInt(cluster.ask(cluster.connect("n3"), "DBSIZE")))
        .isBetween(1, KEYS - 1);
    assertThat(cluster.warnings()).anyMatch(line -> line.contains("restored without the keys"));
  }

  private static void startWithPartialRestore(SimulatedCluster cluster, String voter) {
    NodeSettings settings =
        new NodeSettings(
            new NodeFacts(voter, voter + ":1", voter + ":2", voter, "", 1, true, NodeFacts.RELEASE),
            cluster.table.now.shape(),
            List.of(),
            SHARDED.rules(),
            Consistency.DEFAULT,
            false);
    CacheConfig config =
        new CacheConfig(
            new CacheConfig.Listeners(List.of(), "nio", Optional.empty(), 100, 0),
            new CacheConfig.Memory(0, "noeviction", 16),
            Durability.NONE,
            Optional.empty(),
            "",
            "yes",
            false);
    cluster.running.put(
        voter, new SimulatedCache(cluster, settings.withPartialRestore(true), config, 0));
  }

  @Test
  void anUnshardedClusterAsksForAllSnapshotsOnOneNode() {
    SimulatedCluster cluster = newCluster(Shape.defaults(1));
    List.of("n1", "n2", "n3").forEach(node -> start(cluster, node, node));
    run(cluster, 10);
    assertThat(cluster.table.now.row(0).epoch()).isZero();
    assertThat(cluster.warnings()).anyMatch(line -> line.contains("needs them on one node"));
  }

  @Test
  void aNodeWithTheSnapshotOfAnUnrelatedClusterIsRejected() {
    SimulatedCluster cluster = newCluster(SHARDED);
    cluster.allowsRefusals = true;
    start(cluster, "n1", "n1");
    start(cluster, "n2", "n2");
    run(cluster, 1);
    start(cluster, "n3", "unrelated");
    run(cluster, 2);
    assertThat(cluster.running).doesNotContainKey("n3");
    assertThat(cluster.warnings()).anyMatch(line -> line.contains("from a different cluster"));
  }

  @Test
  void aStandaloneCacheCombinesSnapshots() throws IOException {
    try (FileDisk disk = diskWith("old", "n2", "n3");
        RunningCache cache = RunningCache.start(disk, Durability.NONE);
        PlainClient client = new PlainClient(cache.address())) {
      assertThat(client.ask("DBSIZE")).isEqualTo(":" + KEYS);
      for (int i = 0; i < KEYS; i++) {
        assertThat(client.text("GET key" + i)).isEqualTo("new");
      }
      assertThat(client.ask("PEXPIRETIME key7")).isEqualTo(":4102444800000");
      assertThat(client.ask("FCALL kept 0")).isEqualTo(":1");
      assertThat(client.ask("FCALL deleted 0")).startsWith("-ERR");
    }
  }

  @Test
  void snapshotsOfUnrelatedClustersInOneDirectoryAreRejected() throws IOException {
    try (FileDisk disk = diskWith("n1", "unrelated")) {
      assertThatThrownBy(() -> RunningCache.start(disk, Durability.NONE))
          .hasMessageContaining("dump-n1.rdb and dump-unrelated.rdb were taken from different");
    }
  }

  private FileDisk diskWith(String... snapshots) throws IOException {
    for (Map.Entry<String, byte[]> file : files(snapshots).entrySet()) {
      Files.write(directory.resolve(file.getKey()), file.getValue());
    }
    return FileDisk.open(directory, "test");
  }
}
