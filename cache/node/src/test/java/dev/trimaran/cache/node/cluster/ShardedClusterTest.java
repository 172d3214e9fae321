package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.protocol.session.Session;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Commands in a sharded cluster. */
@Tag("slow")
final class ShardedClusterTest {

  private final Scenario story = new Scenario(Slots.SHARDED);
  private final SimulatedClient client = story.at("n1");

  private void fill(int keys) {
    story.ask(
        client,
        IntStream.range(0, keys)
            .mapToObj(i -> "k" + i + " " + i)
            .collect(Collectors.joining(" ", "MSET ", "")));
  }

  @Test
  void thePlainPortSplitsCrossSlotCommandsOrRejectsThem() {
    fill(100);
    assertThat(story.ask(client, "MGET k1 none k2 k1")).isEqualTo("[1, nil, 2, 1]");
    assertThat(story.ask(client, "DEL k1 k2 none")).isEqualTo("2");
    assertThat(story.ask(client, "DBSIZE")).isEqualTo("98");
    assertThat(story.ask(client, "INFO keyspace")).contains("db0:keys=98");
    assertThat(story.ask(client, "KEYS k9?").split(",")).hasSize(10);
    assertThat(story.ask(client, "RANDOMKEY")).startsWith("k");
    assertThat(story.ask(client, "RENAME k3 k4")).startsWith("-CROSSSLOT");
    assertThat(story.ask(client, "MULTI", "GET k3", "GET k4")).startsWith("-CROSSSLOT");
    assertThat(story.ask(client, "EXEC")).startsWith("-EXECABORT");
    assertThat(story.ask(client, "MULTI", "SET {t}a 1", "RENAME {t}a {t}b", "EXEC"))
        .isEqualTo("[OK, OK]");
    assertThat(story.ask(client, "SWAPDB 0 1")).contains("not allowed in cluster mode");
    assertThat(story.ask(client, "FLUSHALL", "DBSIZE")).isEqualTo("0");
    story.cluster.settle();
  }

  @Test
  void aPopOverSeveralSlotsTakesOneElement() {
    assertThat(story.ask(client, "BLPOP a b 0.1")).isEqualTo("nil");
    List<String> popped = story.begin(client, "BLPOP a b c 0");
    story.ask(story.at("n2"), "RPUSH b x y");
    story.run(200);
    assertThat(popped).containsExactly("[b, x]");
    assertThat(story.ask(client, "LLEN b")).isEqualTo("1");
  }

  @Test
  void aScanSurvivesAFailover() {
    fill(1000);
    Set<String> seen = new HashSet<>();
    String cursor = "0";
    do {
      List<String> words =
          List.of(story.ask(client, "SCAN " + cursor).substring(1).split("[\\[\\], ]+"));
      cursor = words.getFirst();
      seen.addAll(words.subList(1, words.size()));
      if (seen.size() > 300) {
        story.cluster.kill("n2");
      }
    } while (!cursor.equals("0"));
    assertThat(seen).hasSize(1000);
  }

  @Test
  void theClusterPortRedirectsClientsToThePrimary() {
    SimulatedClient smart =
        new SimulatedClient(story.cluster.cache(story.copy("foo")), Session.Port.CLUSTER);
    assertThat(story.ask(smart, "GET foo"))
        .isEqualTo("-MOVED 12182 " + story.primary("foo") + ":2");
    assertThat(story.ask(smart, "MGET foo bar")).startsWith("-CROSSSLOT");
    assertThat(story.ask(smart, "CLUSTER INFO")).contains("cluster_state:ok");
    assertThat(story.ask(smart, "INFO cluster")).contains("cluster_enabled:1");
    assertThat(story.ask(client, "INFO cluster")).contains("cluster_enabled:0");
  }

  private void assertNoGap(SimulatedClient smart) {
    int next = 0;
    Matcher range =
        Pattern.compile("\\[(\\d+), (\\d+), \\[n").matcher(story.ask(smart, "CLUSTER SLOTS"));
    while (range.find()) {
      assertThat(Integer.parseInt(range.group(1))).isEqualTo(next);
      next = Integer.parseInt(range.group(2)) + 1;
    }
    assertThat(next).isEqualTo(Slots.COUNT);
  }

  @Test
  void addingAndRemovingNodesFailsNoRequests() {
    fill(2000);
    SimulatedClient smart = new SimulatedClient(story.cluster.cache("n2"), Session.Port.CLUSTER);
    story.cluster.start("n4", 0);
    story.cluster.start("n5", 0);
    for (int i = 0; i < 2000; i++) {
      assertThat(story.ask(client, "INCR k" + i)).isEqualTo(Integer.toString(i + 1));
      if (i % 20 == 0) {
        assertNoGap(smart);
        story.run(100);
      }
      if (i == 1000) {
        assertThat(story.cluster.cache("n5").store.shards().count()).isBetween(600L, 1000L);
        story.ask(client, "RING REMOVE n4", "RING REMOVE n5");
      }
    }
    assertThat(story.cluster.running).containsOnlyKeys("n1", "n2", "n3");
    assertThat(story.cluster.table.now.nodes()).hasSize(3);
  }

  @Test
  void surplusReplicasAreDroppedAfterRebalancing() {
    fill(2000);
    story.cluster.start("n4", 0);
    story.run(40_000);
    assertThat(
            story.cluster.running.values().stream()
                .mapToLong(cache -> cache.store.shards().count())
                .sum())
        .isEqualTo(4000);
  }

  @Test
  void theShardsOfANodeDeclaredLostReopenEmpty() {
    Scenario single =
        new Scenario(new SimulatedCluster.Shape(16, 1, false, 0, ClusterRules.DEFAULT));
    String lost = single.primary("k");
    SimulatedClient operator = single.at(single.other("k"));
    assertThat(single.ask(operator, "SET k v", "RING REMOVE " + lost + " LOST"))
        .contains("is alive");
    single.cluster.kill(lost);
    assertThat(single.ask(operator, "GET k")).startsWith("-CLUSTERDOWN");
    single.ask(operator, "RING REMOVE " + lost + " LOST");
    single.run(500);
    assertThat(single.ask(operator, "GET k")).isEqualTo("nil");
  }

  @Test
  void aNodeRemovedDuringAPartitionStopsAfterThePartitionHeals() {
    story.cluster.start("n4", 0);
    story.run(2000);
    story.cluster.settle();
    fill(100);
    story.cluster.simulation.network().isolate(SimulatedCluster.id("n4"));
    story.ask(client, "RING REMOVE n4");
    story.run(15_000);
    story.cluster.simulation.network().heal();
    story.run(10_000);
    assertThat(story.cluster.running).doesNotContainKey("n4");
    assertThat(story.ask(client, "DBSIZE")).isEqualTo("100");
  }

  @Test
  void evictionKeepsPrimariesAndReplicasNearTheMemoryLimit() {
    long limit = 8 << 20;
    Scenario small =
        new Scenario(
            new SimulatedCluster.Shape(Slots.SHARDED, 2, false, limit, ClusterRules.DEFAULT));
    SimulatedClient writer = small.at("n1");
    String value = "v".repeat(2000);
    for (int i = 0; i < 20_000; i++) {
      assertThat(small.ask(writer, "SET k" + i + " " + value)).isEqualTo("OK");
      small
          .cluster
          .running
          .values()
          .forEach(cache -> assertThat(cache.store.usedBytes()).isLessThan(limit + (4 << 20)));
    }
    small.run(1000);
    small.cluster.settle();
    assertThat(Integer.parseInt(small.ask(writer, "DBSIZE"))).isBetween(3500, 6500);
  }
}
