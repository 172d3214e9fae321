package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.ring.HashRing;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.TableCodec;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.node.cluster.SimulatedCluster.Shape;
import dev.trimaran.simulation.DiskFaults;
import dev.trimaran.simulation.SeedRunner;
import dev.trimaran.simulation.Simulation;
import dev.trimaran.testsupport.Seeds;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Changes of the replication factor. The random runs of {@link SeededRun} make them too. */
@Tag("slow")
final class ReplicationFactorTest {

  /** Moves are slow, so that a node is killed while they run. */
  private static final ClusterRules SLOW_MOVES = new ClusterRules(1, 1000, 20_000, 4096, Set.of());

  private static String change(SimulatedCluster cluster, int factor) {
    cluster.simulation.run(Duration.ofSeconds(10)); // Gossip distributes the memory usage.
    return cluster.ask(cluster.connect("n1"), "RING REPLICATION-FACTOR " + factor);
  }

  private static void assertReplicas(SimulatedCluster cluster, int factor) {
    cluster.settle();
    assertThat(cluster.table.now.rows()).allMatch(row -> row.inSync().size() == factor);
  }

  private static void restart(SimulatedCluster cluster, String name) {
    cluster.kill(name);
    cluster.simulation.run(Duration.ofSeconds(2));
    cluster.start(name, 0);
  }

  private static void fill(SimulatedCluster cluster, int keys, int bytes) {
    SimulatedClient client = cluster.connect("n1");
    cluster.ask(client, "CLIENT CONSISTENCY WRITE ALL");
    for (int key = 0; key < keys; key++) {
      assertThat(cluster.ask(client, "SETRANGE k" + key + " " + bytes + " v"))
          .isEqualTo(Integer.toString(bytes + 1));
    }
  }

  @Test
  @Tag("seeded")
  void noAcknowledgedWriteIsLostIfANodeIsKilledDuringEachChange() {
    SeedRunner.run(
        Seeds.first(),
        2,
        simulation -> {
          var cluster = new SimulatedCluster(simulation, new Shape(16, 2, false, 0, SLOW_MOVES), 4);
          fill(cluster, 64, 1000);
          var workload = new Workload(cluster, "QUORUM", 3);
          for (int factor : List.of(3, 2)) {
            assertThat(change(cluster, factor)).isEqualTo("OK");
            simulation.run(Duration.ofMillis(simulation.randomness().nextInt(100 * factor - 195)));
            restart(cluster, "n" + (1 + simulation.randomness().nextInt(4)));
            assertReplicas(cluster, factor);
          }
          workload.stop();
          workload.awaitReplies();
          assertThat(cluster.mayHaveLostWritesNanos).isEmpty();
          assertThat(workload.acknowledged()).isPositive();
          workload.check(cluster.connect("n1"));
        });
  }

  @Test
  void afterARaiseWritesAtAllSurviveTheLossOfTwoOfFiveVoters() {
    var cluster = new SimulatedCluster(new Simulation(1), Shape.defaults(16), 5, 5);
    assertThat(change(cluster, 3)).isEqualTo("OK");
    assertReplicas(cluster, 3);
    fill(cluster, 64, 10);
    List<String> lost = cluster.row("k0").inSync().stream().map(Member::node).limit(2).toList();
    lost.forEach(cluster::kill);
    cluster.simulation.run(Duration.ofSeconds(5));
    SimulatedClient client = cluster.connect(cluster.running.firstKey());
    for (String name : lost) {
      assertThat(cluster.ask(client, "RING REMOVE " + name + " LOST")).isEqualTo("OK");
    }
    assertReplicas(cluster, 3);
    assertThat(IntStream.range(0, 64).mapToObj(key -> cluster.ask(client, "STRLEN k" + key)))
        .containsOnly("11");
  }

  @Test
  void rejectsAFactorThatTheNodesOrTheirMinimumCannotSupport() {
    SimulatedCluster cluster = new Scenario(16).cluster;
    assertThat(change(cluster, 8)).contains("between 1 and 7");
    assertThat(change(cluster, 4)).contains("needs 4 nodes");
    cluster.minimums.put("n3", 2);
    cluster.kill("n3");
    cluster.start("n3", 20_000);
    assertThat(change(cluster, 3)).startsWith("-TRYAGAIN n3 has not reported");
    cluster.settle();
    assertThat(change(cluster, 1)).contains("n3 runs with --cache-min-copies 2");
    cluster.kill("n3");
    assertThat(change(cluster, 3)).startsWith("-TRYAGAIN n3 would receive replicas");
    assertThat(cluster.table.now.shape().copies()).isEqualTo(2);
  }

  @Test
  void rejectsAFactorThatWouldEvictKeys() {
    SimulatedCluster cluster =
        new Scenario(Shape.defaults(16).withMemory(4 << 20, "allkeys-lru")).cluster;
    fill(cluster, 480, 8000);
    assertThat(change(cluster, 3)).contains("would store about", "raise maxmemory");
    cluster.ask(cluster.connect("n1"), "CONFIG SET maxmemory 6mb");
    assertThat(change(cluster, 3)).isEqualTo("OK");
    assertReplicas(cluster, 3);
    assertThat(cluster.ask(cluster.connect("n1"), "DBSIZE")).isEqualTo("480");
  }

  private static List<List<String>> planForTwo(OwnershipTable table) {
    var nodes = table.nodes().values().stream().map(NodeEntry::facts).toList();
    return HashRing.plan(table.plan().value(), nodes, 2);
  }

  /**
   * Returns a cluster with a factor of 1, in which each node has one large shard. At a factor of 2,
   * two of these shards would fit on a node, but the plan puts all three on n3.
   */
  private static SimulatedCluster withThreeLargeShards() {
    Shape shape =
        new Shape(16, 1, false, 0, ClusterRules.DEFAULT).withMemory(8 << 20, "allkeys-lru");
    SimulatedCluster cluster = new Scenario(shape).cluster;
    List<List<String>> plan = planForTwo(cluster.table.now);
    for (String node : List.of("n1", "n2", "n3")) {
      String tag =
          IntStream.range(0, 1000)
              .mapToObj(number -> "{" + number + "}")
              .filter(key -> cluster.row(key).primary().node().equals(node))
              .filter(key -> plan.get(cluster.shard(key)).contains("n3"))
              .findFirst()
              .orElseThrow();
      SimulatedClient client = cluster.connect(node);
      for (int key = 0; key < 350; key++) {
        cluster.ask(client, "SETRANGE " + tag + key + " 8000 v");
      }
    }
    return cluster;
  }

  @Test
  void judgesMemoryByTheSizeOfEachShard() {
    SimulatedCluster cluster = withThreeLargeShards();
    assertThat(change(cluster, 2)).contains("n3 would store about");
    cluster.ask(cluster.connect("n1"), "CONFIG SET maxmemory 12mb");
    assertThat(change(cluster, 2)).isEqualTo("OK");
    assertReplicas(cluster, 2);
    assertThat(cluster.ask(cluster.connect("n1"), "DBSIZE")).isEqualTo("1050");
  }

  /** The command bypasses the memory check, as if the data had grown after that check. */
  @Test
  void aRaiseThatDoesNotFitLeavesShardsUnderReplicatedAndEvictsNothing() {
    SimulatedCluster cluster = withThreeLargeShards();
    OwnershipTable table = cluster.table.now;
    var plan = new TableCommand.SetPlan(table.plan().number(), planForTwo(table));
    cluster.table.propose(
        "n1", TableCodec.encode(new TableCommand.SetReplicationFactor(2, table.lastRun(), plan)));
    cluster.simulation.run(Duration.ofSeconds(20));
    assertThat(cluster.ask(cluster.connect("n1"), "DBSIZE")).isEqualTo("1050");
    assertThat(cluster.warnings()).anyMatch(line -> line.contains("not enough memory on n3"));
    cluster.ask(cluster.connect("n1"), "CONFIG SET maxmemory 12mb");
    assertReplicas(cluster, 2);
  }

  private static SimulatedCluster withFactorThree(int minimum) {
    return new Scenario(
            new Shape(1, 3, false, 0, new ClusterRules(minimum, 1000, 1 << 20, 4096, Set.of())))
        .cluster;
  }

  @ParameterizedTest
  @ValueSource(strings = {"RING REMOVE n3", "RING REMOVE n3 LOST"})
  void onlyANodeThatIsDownCanBeRemovedBelowTheMinimum(String removal) {
    SimulatedCluster cluster = withFactorThree(3);
    cluster.simulation.run(Duration.ofSeconds(2));
    SimulatedClient client = cluster.connect("n1");
    assertThat(cluster.ask(client, "RING REMOVE n3")).contains("(2) than --cache-min-copies (3)");
    assertThat(cluster.ask(client, "SET k v")).isEqualTo("OK");
    cluster.kill("n3");
    cluster.simulation.run(Duration.ofSeconds(10));
    assertThat(cluster.ask(client, removal)).isEqualTo("OK");
    assertThat(cluster.ask(client, "INFO ring")).contains("writes are rejected; add a node");
  }

  @Test
  void aRemovalBelowTheFactorIsReportedAsUnderReplication() {
    SimulatedCluster cluster = withFactorThree(2);
    SimulatedClient client = cluster.connect("n1");
    String remedy = "trimaran ring replication-factor 2";
    assertThat(cluster.ask(client, "RING REMOVE n3")).isEqualTo("OK");
    assertReplicas(cluster, 2);
    assertThat(cluster.ask(client, "INFO ring")).contains("ring_vnodes_degraded:1", remedy);
    assertThat(change(cluster, 2)).isEqualTo("OK");
    assertThat(cluster.ask(client, "INFO ring"))
        .contains("ring_vnodes_degraded:0")
        .doesNotContain(remedy);
  }

  @Test
  void aNodeIsNotReadyWhileItsMinimumExceedsTheStoredFactor() {
    SimulatedCluster cluster = new Scenario(1).cluster;
    cluster.minimums.put("n3", 3);
    restart(cluster, "n3");
    cluster.simulation.run(Duration.ofSeconds(10));
    String remedy = "trimaran ring replication-factor 3";
    assertThat(cluster.cache("n3").node.view().obstacle()).contains(remedy);
    assertThat(cluster.warnings()).anyMatch(line -> line.contains(remedy));
    assertThat(change(cluster, 3)).isEqualTo("OK");
    assertReplicas(cluster, 3);
  }

  /** The setting is always the opposite of the stored factor. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2})
  void theStoredFactorDecidesWhetherDamagedFilesAreMovedAside(int stored) {
    var scenario = new Scenario(new Shape(1, 3 - stored, true, 0, ClusterRules.DEFAULT));
    SimulatedCluster cluster = scenario.cluster;
    assertThat(change(cluster, stored)).isEqualTo("OK");
    assertReplicas(cluster, stored);
    fill(cluster, 10, 100);
    String primary = scenario.primary("k0");
    List<String> files = restartWithDamagedLog(cluster, primary);
    if (stored == 1) {
      assertThat(cluster.warnings()).anyMatch(line -> line.contains("the cache is stopping"));
      assertThat(cluster.disk(primary).paths()).containsExactlyElementsOf(files);
    } else {
      assertReplicas(cluster, 2);
      assertThat(scenario.ask(scenario.at(primary), "STRLEN k0")).isEqualTo("101");
    }
  }

  @Test
  void damagedFilesStayInPlaceUntilARaiseHasCreatedASecondReplica() {
    var scenario = new Scenario(new Shape(1, 1, true, 0, SLOW_MOVES));
    SimulatedCluster cluster = scenario.cluster;
    fill(cluster, 100, 1000);
    assertThat(change(cluster, 2)).isEqualTo("OK");
    assertThat(cluster.row("k0").inSync()).hasSize(1);
    String primary = scenario.primary("k0");
    List<String> files = restartWithDamagedLog(cluster, primary);
    assertThat(cluster.disk(primary).paths()).containsExactlyElementsOf(files);
    assertThat(cluster.warnings()).anyMatch(line -> line.contains("the cache is stopping"));
  }

  /** Returns the files that the node had before it started. */
  private static List<String> restartWithDamagedLog(SimulatedCluster cluster, String node) {
    cluster.kill(node);
    cluster.expectsDamage = true;
    cluster.allowsDiskFailures = true;
    DiskFaults disk = cluster.disk(node);
    String log = disk.paths().stream().filter(name -> name.endsWith(".log")).toList().getLast();
    disk.flipBit(log, disk.size(log) / 2, 0);
    List<String> files = List.copyOf(disk.paths());
    cluster.start(node, 0);
    cluster.simulation.run(Duration.ofSeconds(10));
    return files;
  }
}
