package dev.trimaran.cache.node.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.base.codec.Digests;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.core.protocol.session.Session;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** A request keeps its original semantics when it is retried after a failover or handover. */
final class RequestsInFlightTest {

  private static final String INCREMENT = "return(redis.call('incr',KEYS[1]))";
  private static final String READ = "return(redis.call('get',KEYS[1]))";

  private static Scenario started(int shards, ClusterBug... bugs) {
    Scenario story = new Scenario(SimulatedCluster.Shape.defaults(shards).with(Set.of(bugs)));
    story.run(2000);
    story.cluster.settle();
    return story;
  }

  private static String digest(String script) {
    return Digests.sha1Hex(script.getBytes(US_ASCII), 0, script.length());
  }

  private static String await(Scenario story, List<String> reply) {
    story.simulation.runUntil(() -> !reply.isEmpty(), Duration.ofSeconds(20));
    assertThat(reply).hasSize(1);
    return reply.getFirst();
  }

  /** Returns a key whose primary is the given node. */
  private static String keyAt(Scenario story, String node) {
    return IntStream.range(0, 1000)
        .mapToObj(number -> "k" + number)
        .filter(key -> story.primary(key).equals(node))
        .findFirst()
        .orElseThrow();
  }

  @Test
  void forwardedReadReturnsTheEntryThatWasAddedDuringAFailover() {
    Scenario story = started(1);
    String reader = story.other("a");
    SimulatedClient writer = story.at(story.copy("a"));
    story.ask(writer, "XADD a 1-0 n 1", "XADD b 1-0 n 1");
    List<String> existing = story.begin(story.at(reader), "XREAD BLOCK 0 STREAMS a b 5-0 $");
    List<String> absent = story.begin(story.at(reader), "XREAD COUNT 1 BLOCK 0 STREAMS a c $ $");
    story.run(100);

    story.simulation.pause(SimulatedCluster.id(reader));
    story.cluster.kill(story.primary("a"));
    story.run(300);
    assertThat(story.ask(writer, "XADD b 2-0 n 2")).isEqualTo("2-0");
    assertThat(story.ask(writer, "XADD c 1-0 n 3")).isEqualTo("1-0");
    story.simulation.resume(SimulatedCluster.id(reader));

    assertThat(await(story, existing)).isEqualTo("[[b, [[2-0, [n, 2]]]]]");
    assertThat(await(story, absent)).isEqualTo("[[c, [[1-0, [n, 3]]]]]");
  }

  @Test
  void localReadSurvivesTheReplacementOfItsPrimaryOnBothPorts() {
    Scenario story = started(1);
    String primary = story.primary("s");
    SimulatedClient writer = story.at(story.copy("s"));
    story.ask(writer, "XADD s 1-0 n 1");
    List<List<String>> replies = new ArrayList<>();
    for (Session.Port port : List.of(Session.Port.PLAIN, Session.Port.CLUSTER)) {
      SimulatedClient reader = new SimulatedClient(story.cluster.cache(primary), port);
      replies.add(story.begin(reader, "XREAD BLOCK 0 STREAMS s $"));
    }
    story.run(100);

    story.pause(primary);
    story.run(8000);
    assertThat(story.ask(writer, "XADD s 2-0 n 2")).isEqualTo("2-0");
    story.resume(primary);

    replies.forEach(reply -> assertThat(await(story, reply)).isEqualTo("[[s, [[2-0, [n, 2]]]]]"));
  }

  @Test
  void readFailsIfItsPositionWasAnEntryThatTheFailoverLost() {
    assertThat(readAfterLostEntry(started(1))).singleElement().asString().startsWith("-UNBLOCKED");
    assertThat(readAfterLostEntry(started(1, ClusterBug.POSITION_BEFORE_QUORUM)))
        .as("with the bug, the reader misses entry 2-0 and keeps waiting")
        .isEmpty();
  }

  private static List<String> readAfterLostEntry(Scenario story) {
    String primary = story.primary("s");
    SimulatedClient reader = story.at(story.other("s"));
    story.ask(reader, "XADD s 1-0 n 1");
    story
        .simulation
        .network()
        .cut(SimulatedCluster.id(primary), SimulatedCluster.id(story.copy("s")));
    story.begin(story.at(primary), "XADD s 9-0 n lost");
    List<String> reply = story.begin(reader, "XREAD BLOCK 0 STREAMS s $");

    story.cluster.kill(primary);
    story.run(5000);
    assertThat(story.ask(story.at(reader.cache.name), "XADD s 2-0 n 2")).isEqualTo("2-0");
    story.run(500);
    return reply;
  }

  @Test
  void readThatWaitedForANewPrimaryFailsOnlyIfALaterWriteOvertookIt() {
    Scenario story = started(1);
    String node = story.other("s");
    SimulatedClient writer = story.at(story.copy("s"));
    story.ask(writer, "XADD s 1-0 n 1", "XADD quiet 1-0 n 1");
    story.cluster.table.away.add(story.copy("s"));
    story.cluster.table.away.add(node);
    story.cluster.kill(story.primary("s"));
    story.run(300);
    List<String> overtaken = story.begin(story.at(node), "XREAD BLOCK 0 STREAMS s $");
    List<String> quiet = story.begin(story.at(node), "XREAD BLOCK 0 STREAMS quiet $");
    List<String> added = story.begin(writer, "XADD s 2-0 n 2");
    assertThat(added).as("no primary yet").isEmpty();

    story.cluster.table.away.clear();
    assertThat(await(story, added)).isEqualTo("2-0");
    story.run(500);
    story.ask(writer, "XADD s 3-0 n 3", "XADD quiet 2-0 n 2");

    assertThat(await(story, overtaken)).startsWith("-UNBLOCKED");
    assertThat(await(story, quiet)).isEqualTo("[[quiet, [[2-0, [n, 2]]]]]");
  }

  @Test
  void clientUnblockEndsARequestThatWaitsForANewPrimary() {
    Scenario story = started(1);
    String node = story.other("s");
    SimulatedClient reader = story.at(node);
    String id = story.ask(reader, "CLIENT ID");
    List<String> reply = story.begin(reader, "XREAD BLOCK 0 STREAMS s 0");

    story.cluster.kill(story.primary("s"));
    SimulatedClient admin = new SimulatedClient(story.cluster.cache(node), Session.Port.CLUSTER);
    assertThat(story.ask(admin, "CLIENT UNBLOCK " + id)).isEqualTo("1");

    assertThat(await(story, reply)).isEqualTo("nil");
  }

  @Test
  void timeoutsIncludeTheTimeBeforeAHandover() {
    Scenario story = started(1);
    String node = story.other("k");
    SimulatedClient waiter = story.at(node);
    story.ask(waiter, "XGROUP CREATE s g $ MKSTREAM");
    List<List<String>> replies = new ArrayList<>();
    for (String request :
        List.of(
            "BLPOP k 10",
            "BZMPOP 10 1 z MIN",
            "XREAD BLOCK 10000 STREAMS s $",
            "XREADGROUP GROUP g c BLOCK 10000 STREAMS s >")) {
      replies.add(story.begin(story.at(node), request));
    }
    List<String> wait = story.begin(waiter, "WAIT 5 10000");
    long startMs = story.cluster.nowMs();
    story.run(4000);

    story.cluster.stop(story.primary("k"));
    story.run(startMs + 9500 - story.cluster.nowMs());
    assertThat(replies).allMatch(List::isEmpty);
    assertThat(wait).isEmpty();
    story.run(1000);

    assertThat(replies).containsOnly(List.of("nil"));
    assertThat(wait).hasSize(1);
  }

  @Test
  void waitDoesNotConfirmAWriteThatAFailoverLost() {
    assertThat(waitAfterLostWrite(started(1))).isEqualTo("0");
    assertThat(waitAfterLostWrite(started(1, ClusterBug.WAIT_IGNORES_FAILOVER))).isEqualTo("1");
  }

  private static String waitAfterLostWrite(Scenario story) {
    String primary = story.primary("k");
    SimulatedClient client = story.at(story.other("k"));
    story.ask(client, "CLIENT CONSISTENCY WRITE ONE", "SET k kept");
    assertThat(story.ask(client, "WAIT 1 0")).isEqualTo("1");
    story
        .simulation
        .network()
        .cut(SimulatedCluster.id(primary), SimulatedCluster.id(story.copy("k")));
    assertThat(story.ask(client, "SET k lost")).isEqualTo("OK");
    List<String> wait = story.begin(client, "WAIT 1 0");

    story.cluster.kill(primary);
    story.simulation.network().heal();
    story.cluster.start(primary, 0);

    String replicas = await(story, wait);
    assertThat(story.ask(client, "GET k")).isEqualTo("kept");
    assertThat(story.ask(client, "SET k new", "WAIT 1 0")).isEqualTo("1");
    return replicas;
  }

  @Test
  void scriptsThatAConnectionUsedSurviveAFailover() {
    Scenario story = started(1);
    SimulatedClient client = story.at(story.other("k"));
    story.ask(client, "EVAL " + INCREMENT + " 1 k");
    story.ask(story.at(story.primary("k")), "EVAL_RO " + READ + " 1 k");
    assertThat(story.ask(client, "EVALSHA_RO " + digest(READ) + " 1 k")).isEqualTo("1");

    story.cluster.kill(story.primary("k"));
    story.run(5000);

    story.ask(client, "MULTI", "INCR a", "EVALSHA " + digest(INCREMENT) + " 1 k");
    assertThat(story.ask(client, "EXEC")).isEqualTo("[1, 2]");
    assertThat(story.ask(client, "EVALSHA_RO " + digest(READ) + " 1 k")).isEqualTo("2");
  }

  @Test
  void scriptsFollowTheKeysOfAShardedClusterUntilTheyAreFlushed() {
    Scenario story = started(16);
    SimulatedClient client = story.at("n1");
    List<String> keys = List.of(keyAt(story, "n1"), keyAt(story, "n2"), keyAt(story, "n3"));
    String increment = "EVALSHA " + digest(INCREMENT) + " 1 ";
    for (String first : keys) {
      story.ask(client, "EVAL " + INCREMENT + " 1 " + first);
      keys.forEach(key -> assertThat(story.ask(client, increment + key)).matches("[0-9]+"));
      story.ask(client, "SCRIPT FLUSH");
      keys.forEach(key -> assertThat(story.ask(client, increment + key)).startsWith("-NOSCRIPT"));
    }

    story.ask(client, "MULTI", "SCRIPT LOAD " + READ, "SET " + keys.get(1) + " v", "EXEC");
    assertThat(story.ask(client, "EVALSHA " + digest(READ) + " 1 " + keys.get(2))).isEqualTo("4");
  }

  @Test
  void anEvalshaInFlightDoesNotRestoreAFlushedScript() {
    Scenario story = started(1);
    SimulatedClient client = story.at(story.other("k"));
    story.ask(story.at(story.primary("k")), "EVAL " + INCREMENT + " 1 k");
    String increment = "EVALSHA " + digest(INCREMENT) + " 1 k";

    client.ask(increment, reply -> assertThat(reply).isEqualTo("2"));
    story.ask(client, "SCRIPT FLUSH");

    assertThat(story.ask(client, increment)).startsWith("-NOSCRIPT");
  }
}
