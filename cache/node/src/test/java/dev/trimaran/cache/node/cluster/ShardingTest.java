package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.table.ClusterRules;
import dev.trimaran.cache.core.protocol.session.Session;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code RING SHARD}, as clients and operators see it. */
final class ShardingTest {
  private static final String CROSS_SLOT_SCRIPT =
      "redis.call('get',KEYS[1]);redis.call('get','x');return(redis.call('get','y'))";

  private final Scenario story =
      new Scenario(new SimulatedCluster.Shape(1, 2, true, 0, ClusterRules.DEFAULT));
  private final SimulatedCluster cluster = story.cluster;
  private final SimulatedClient operator = story.at(story.other("any"));

  @BeforeEach
  void waitForGossip() {
    story.run(4000);
  }

  private void assertUnsharded() {
    story.run(2000);
    assertThat(cluster.table.now.rows()).hasSize(1);
  }

  @Test
  void keepsEverythingAndSpreadsTheKeys() {
    IntStream.range(0, 300).forEach(i -> story.ask(operator, "SET k" + i + " v" + i));
    story.ask(
        operator,
        "SET session x EX 5000",
        "XADD s 1-1 f v",
        "XGROUP CREATE s g 0",
        "XREADGROUP GROUP g c STREAMS s >",
        "ACL SETUSER reader on >secret ~* +get");
    String digest = story.ask(operator, "SCRIPT LOAD return(redis.call('get',KEYS[1]))");
    cluster.ask(
        operator,
        List.of(
            "FUNCTION",
            "LOAD",
            "#!lua name=l\nredis.register_function('f', function(k) return redis.call('get', k[1]) end)"));

    assertThat(story.ask(operator, "RING SHARD")).isEqualTo("OK");
    story.run(20_000);
    cluster.settle();

    assertThat(story.ask(operator, "EVALSHA " + digest + " 1 k1")).isEqualTo("v1");
    assertThat(story.ask(operator, "RING SHARD")).isEqualTo("OK");
    cluster
        .running
        .values()
        .forEach(node -> assertThat(node.store.shards().count()).isBetween(150L, 250L));
    assertThat(cluster.warnings()).isEmpty();
    List.of("n1", "n2", "n3").forEach(cluster::powerLoss);
    List.of("n1", "n2", "n3").forEach(name -> cluster.start(name, 0));
    cluster.settle();
    SimulatedClient client = story.at("n2");
    IntStream.range(0, 300)
        .forEach(i -> assertThat(story.ask(client, "GET k" + i)).isEqualTo("v" + i));
    assertThat(Integer.parseInt(story.ask(client, "TTL session"))).isBetween(4800, 5000);
    assertThat(story.ask(client, "XPENDING s g")).isEqualTo("[1, 1-1, 1-1, [[c, 1]]]");
    assertThat(story.ask(client, "FCALL f 1 k2")).isEqualTo("v2");
    assertThat(story.ask(client, "AUTH reader secret")).isEqualTo("OK");
  }

  @Test
  void requestsThatWaitDuringTheConversionGetTheResultsOfAShardedCluster() {
    story.ask(operator, "MSET a 1 b 2 c 3");
    List<String> popped = story.begin(story.at(story.primary("any")), "BLPOP q1 q2 0");
    List<String> moved = story.begin(story.at(story.copy("any")), "BLMOVE {q}3 {q}4 LEFT LEFT 0");
    SimulatedClient oneSlot = story.at("n1");
    SimulatedClient twoSlots = story.at("n2");
    SimulatedClient watching = story.at("n3");
    story.ask(oneSlot, "MULTI", "INCR c");
    story.ask(twoSlots, "MULTI", "INCR a", "INCR b");
    story.ask(watching, "WATCH a", "MULTI", "INCR a");
    cluster.table.loses = _ -> true;
    List<String> sharded = story.begin(operator, "RING SHARD FORCE");
    story.run(100);
    List<String> replies = new ArrayList<>();
    SimulatedClient pipeline = story.at(story.other("any"));
    for (String request :
        List.of("SET d 4", "MGET a d b", "DBSIZE", "RENAME a b", "DEL d e", "GET d")) {
      pipeline.ask(request, replies::add);
    }
    story.run(100);
    assertThat(replies).isEmpty();

    cluster.table.loses = _ -> false;
    story.run(1000);

    assertThat(sharded).containsExactly("OK");
    assertThat(replies.remove(3))
        .startsWith("-CROSSSLOT")
        .endsWith("cluster port " + pipeline.cache.name + ":2");
    assertThat(replies).containsExactly("OK", "[1, 4, 2]", "4", "1", "nil");
    assertThat(story.ask(oneSlot, "EXEC")).isEqualTo("[4]");
    assertThat(story.ask(twoSlots, "EXEC")).contains("CROSSSLOT");
    assertThat(story.ask(watching, "EXEC")).isEqualTo("nil");
    assertThat(story.ask(twoSlots, "MGET a b")).isEqualTo("[1, 2]");
    story.ask(operator, "RPUSH q2 job", "RPUSH {q}3 other");
    story.run(2000);
    assertThat(popped).containsExactly("[q2, job]");
    assertThat(moved).containsExactly("other");
  }

  @Test
  void aScanThatSpansTheConversionMissesNoKey() {
    IntStream.range(0, 200).forEach(i -> story.ask(operator, "SET k" + i + " v"));
    Set<String> found = new HashSet<>();
    String cursor = "0";
    int pages = 0;
    do {
      List<String> reply =
          List.of(
              story
                  .ask(operator, "SCAN " + cursor + " COUNT 30")
                  .substring(1)
                  .split("[\\[\\], ]+"));
      cursor = reply.getFirst();
      found.addAll(reply.subList(1, reply.size()));
      if (++pages == 3) {
        assertThat(story.ask(operator, "RING SHARD")).isEqualTo("OK");
      }
    } while (!cursor.equals("0"));
    assertThat(pages).isGreaterThan(3);
    assertThat(found).hasSize(200);
  }

  @Test
  void thePlanCountsWhatAShardedClusterWouldRejectForADay() {
    story.ask(
        operator,
        "CLIENT SETINFO LIB-NAME Lettuce",
        "MSET a 1 b 2",
        "MGET a b",
        "DEL a b",
        "SET {t}a 1",
        "RENAME {t}a {t}b");
    story.ask(
        operator,
        "MULTI",
        "GET {t}a",
        "GET {t}b",
        "EXEC",
        "EVAL return(redis.call('get',KEYS[1])) 1 a");
    assertThat(story.ask(operator, "RING SHARD PLAN")).contains("rejected, [], obstacles, []");

    story.ask(
        operator,
        "SET a 1",
        "RENAME a b",
        "RENAME b a",
        "MULTI",
        "GET a",
        "INCR b",
        "GET c",
        "EXEC");
    story.ask(
        operator,
        "WATCH a b",
        "UNWATCH",
        "EVAL " + CROSS_SLOT_SCRIPT + " 1 a",
        "EVAL " + CROSS_SLOT_SCRIPT + " 2 a b");
    story.ask(
        new SimulatedClient(cluster.cache(story.primary("a")), Session.Port.CLUSTER), "MGET a b");

    assertThat(story.ask(operator, "RING SHARD PLAN").split("kind, ")).hasSize(7);
    assertThat(story.ask(operator, "RING SHARD PLAN"))
        .contains(
            "command, command, RENAME, library, Lettuce, count, 2,",
            "Spring Session",
            "transaction, command, INCR, library, Lettuce, count, 1,",
            "transaction, command, WATCH, library, Lettuce, count, 1,",
            "script, command, EVAL, library, Lettuce, count, 1,",
            "command, command, EVAL, library, Lettuce, count, 1,",
            "command, command, MGET, library, , count, 1,");
    assertThat(story.ask(operator, "RING SHARD")).contains("would have rejected 7 of", "--force");
    assertUnsharded();
    assertThat(story.ask(operator, "RING SHARD FORCE")).isEqualTo("OK");
  }

  @Test
  void isRejectedWhileANodeIsDown() {
    String down = story.copy("any");
    cluster.kill(down);
    assertThat(story.ask(operator, "RING SHARD FORCE")).contains(down + " is down");
    assertUnsharded();
  }

  @Test
  void isRejectedIfAnotherDatabaseHasKeys() {
    story.ask(operator, "SELECT 3", "SET a 1");
    assertThat(story.ask(operator, "RING SHARD FORCE"))
        .contains("databases other than 0 have keys (3)");
    assertUnsharded();
  }

  @Test
  void isRejectedIfANodeLacksMemoryForItsShare() {
    cluster.memoryLimits.put("n4", 1L << 20);
    cluster.start("n4", 0);
    IntStream.range(0, 400)
        .forEach(i -> story.ask(operator, "SET k" + i + " " + "v".repeat(10_000)));
    story.run(4000);
    assertThat(story.ask(operator, "RING SHARD FORCE"))
        .containsPattern("n4 would store about [12]\\.\\d MiB");
    assertUnsharded();
  }

  @Test
  void aFullClusterNamesTheWayToGrowAndThenHasRoom() {
    var small = new Scenario(SimulatedCluster.Shape.defaults(1).withMemory(16 << 20, "noeviction"));
    SimulatedClient client = small.at("n1");
    String value = " " + "v".repeat(5000);
    assertThat(small.ask(client, "INFO memory")).contains("maxmemory_nearly_full:0");
    int keys = 0;
    while (small.ask(client, "SET k" + keys + value).equals("OK")) {
      keys++;
    }
    small.run(4000);
    assertThat(small.ask(client, "SET more" + value))
        .startsWith("-OOM")
        .contains("trimaran ring shard");
    assertThat(small.ask(small.at(small.primary("any")), "INFO memory"))
        .contains("maxmemory_nearly_full:1");
    assertThat(small.ask(client, "RING PLAN ADD n4")).contains("adds no capacity");

    assertThat(small.ask(client, "RING SHARD")).isEqualTo("OK");
    small.run(30_000);
    small.cluster.settle();

    assertThat(small.ask(client, "SET more" + value, "DBSIZE"))
        .isEqualTo(Integer.toString(keys + 1));
    assertThat(small.ask(client, "INFO memory ring"))
        .contains("maxmemory_nearly_full:0", "ring_too_full_to_replace_node:1");
    small.cluster.start("n4", 0);
    small.run(30_000);
    small.cluster.settle();
    assertThat(small.ask(client, "INFO ring")).contains("ring_too_full_to_replace_node:0");
  }
}
