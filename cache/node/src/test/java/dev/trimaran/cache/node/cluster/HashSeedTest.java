package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.simulation.Simulation;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A cluster without a secret hashes its keys with a private seed. Nodes with a secret derive their
 * seed from the secret, so they stand in for nodes that still have the public seed.
 */
@Tag("slow")
final class HashSeedTest {

  private static final List<String> NODES = List.of("n1", "n2", "n3");
  private static final String SECRET = "secret";
  private static final List<String> KEYS =
      IntStream.range(0, 1500).mapToObj(number -> "k" + number).toList();

  @Test
  void eachNewClusterHasItsOwnSeed() {
    assertThat(order(1, SECRET)).isEqualTo(order(2, SECRET));
    assertThat(order(1, "")).isNotEqualTo(order(2, ""));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 16})
  void aClusterChangesItsSeedNodeByNode(int shards) {
    changeSeeds(shards, Set.of());
  }

  @Test
  void nodesMustNotCompareRangesOfDifferentSeeds() {
    assertThatThrownBy(() -> changeSeeds(16, Set.of(ClusterBug.HASH_SEEDS_ASSUMED_EQUAL)))
        .hasMessageContaining("replica");
  }

  /** Each restart needs a resync of a replica that has data, and happens during a scan. */
  private static void changeSeeds(int shards, Set<ClusterBug> bugs) {
    SimulatedCluster cluster = filled(1, SECRET, shards, bugs);
    List<String> restarts = List.of("n3", "n3", "n1", "n2");
    List<Long> privateSeeds = new ArrayList<>();
    for (String name : restarts) {
      SimulatedClient client = cluster.connect(name.equals("n1") ? "n2" : "n1");
      List<String> found = new ArrayList<>();
      String cursor = scan(cluster, client, "0", found);
      cluster.stop(name);
      for (int i = 0; i < 20; i++) {
        cluster.ask(client, "SET " + KEYS.get(i) + " " + "v".repeat(1000));
      }
      cursor = scan(cluster, client, cursor, found);
      cluster.secrets.remove(name);
      cluster.start(name, 0);
      cluster.simulation.run(Duration.ofSeconds(3));
      cluster.settle();
      while (!cursor.equals("0")) {
        cursor = scan(cluster, client, cursor, found);
      }
      assertThat(Set.copyOf(found)).isEqualTo(Set.copyOf(KEYS));
      privateSeeds.add(
          NODES.stream().filter(n -> cluster.cache(n).store.shards().hasPrivateSeed()).count());
    }
    assertThat(privateSeeds).containsExactly(1L, 1L, 2L, 3L);
  }

  private static SimulatedCluster filled(
      long seed, String secret, int shards, Set<ClusterBug> bugs) {
    var rules = new ClusterRules(1, 1000, 64L << 20, /* backlogBytes= */ 512, bugs);
    var shape = new SimulatedCluster.Shape(shards, 3, true, 0, rules);
    var cluster = new SimulatedCluster(new Simulation(seed), shape, 0);
    NODES.forEach(name -> cluster.secrets.put(name, secret));
    NODES.forEach(name -> cluster.start(name, 0));
    cluster.simulation.run(Duration.ofSeconds(1));
    cluster.settle();
    SimulatedClient client = cluster.connect("n1");
    KEYS.forEach(key -> client.ask("SET " + key + " v", reply -> {}));
    cluster.ask(client, "PING");
    return cluster;
  }

  private static String order(long seed, String secret) {
    SimulatedCluster cluster = filled(seed, secret, 1, Set.of());
    return cluster.ask(cluster.connect("n1"), "KEYS k1?");
  }

  private static String scan(
      SimulatedCluster cluster, SimulatedClient client, String cursor, List<String> found) {
    String reply = cluster.ask(client, "SCAN " + cursor + " COUNT 40");
    List<String> words = List.of(reply.substring(1).split("[\\[\\], ]+"));
    found.addAll(words.subList(1, words.size()));
    assertThat(Long.parseLong(words.getFirst())).isLessThan(1L << 53);
    return words.getFirst();
  }
}
