package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.model.Input;
import dev.trimaran.cache.cluster.table.ClusterRules;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** An unsharded cluster behaves like a single Redis server that survives the failure of a node. */
final class UnshardedClusterTest {

  private final Scenario story = new Scenario(1);
  private final String primary = story.primary("");
  private final SimulatedClient client = story.at(story.other(""));

  @Test
  void crossSlotCommandsWorkBeforeAndAfterAFailover() {
    for (int round = 1; round <= 2; round++) {
      assertThat(story.ask(client, "MULTI", "INCR a", "RPUSH b x", "RENAME b c", "EXEC"))
          .isEqualTo("[" + round + ", 1, OK]");
      List<String> popped = story.begin(client, "BRPOP d e 0");
      story.ask(story.at(client.cache.name), "LMOVE c e LEFT LEFT");
      story.run(20);
      assertThat(popped).containsExactly("[e, x]");
      story.cluster.kill(primary);
      story.run(20);
    }
  }

  @Test
  void aKilledPrimaryIsReplacedInHalfASecondAndAHungOneInTwo() {
    story.cluster.kill(primary);
    story.run(500);
    assertThat(story.begin(client, "INCR n")).containsExactly("1");
    story.cluster.start(primary, 0);
    story.cluster.settle();
    story.pause(story.primary(""));
    story.run(2000);
    assertThat(story.begin(client, "INCR n")).containsExactly("2");
  }

  @Test
  void aGracefulStopFailsNeitherWritesNorBlockedRequests() {
    List<String> popped = story.begin(story.at(client.cache.name), "BLPOP jobs 0");
    SimulatedCache leaving = story.cluster.cache(primary);
    leaving.deliver(new Input.Stopping());
    for (int i = 1; i <= 500; i++) {
      assertThat(story.ask(client, "INCR n")).isEqualTo(Integer.toString(i));
    }
    assertThat(story.cluster.running).doesNotContainKey(primary);
    story.ask(client, "RPUSH jobs one");
    story.run(20);
    assertThat(popped).containsExactly("[jobs, one]");
  }

  @Test
  void aFailoverCountsAsAChangeOfWatchedKeys() {
    assertThat(story.ask(client, "WATCH k", "MULTI", "SET k 1", "EXEC")).isEqualTo("[OK]");
    story.ask(client, "WATCH k");
    story.ask(story.at(primary), "SET k 2");
    assertThat(story.ask(client, "MULTI", "SET k 3", "EXEC")).isEqualTo("nil");
    story.ask(client, "WATCH k");
    story.cluster.kill(primary);
    story.run(1000);
    assertThat(story.ask(client, "MULTI", "SET k 4", "EXEC")).isEqualTo("nil");
    assertThat(story.ask(client, "GET k")).isEqualTo("2");
  }

  @Test
  void anIsolatedPrimaryAcknowledgesOnlyLevelOneAndThenRejectsRequests() {
    SimulatedClient careful = story.at(primary);
    SimulatedClient hasty = story.at(primary);
    story.isolate(primary);
    assertThat(story.ask(hasty, "CLIENT CONSISTENCY WRITE ONE", "SET a 1")).isEqualTo("OK");
    assertThat(story.ask(careful, "SET b 1")).startsWith("-ERR the write may or may not last");
    assertThat(story.ask(careful, "GET c")).startsWith("-CLUSTERDOWN");
    story.simulation.network().heal();
    story.cluster.table.away.clear();
    story.run(1000);
    story.cluster.settle();
    assertThat(story.ask(careful, "EXISTS a b")).isEqualTo("0");
    assertThat(story.ask(careful, "INFO ring")).contains("ring_unsure_writes_total:2");
  }

  @Test
  void aWriteIsRejectedWithoutEffectWhenTooFewReplicasAreInSync() {
    Scenario strict =
        new Scenario(
            new SimulatedCluster.Shape(
                1, 3, false, 0, new ClusterRules(3, 1000, 1 << 20, 1 << 20, Set.of())));
    SimulatedClient writer = strict.at(strict.primary(""));
    assertThat(strict.ask(writer, "SET k 1", "WAIT 2 0")).isEqualTo("2");
    strict.cluster.kill(strict.copy(""));
    strict.run(1000);
    assertThat(strict.ask(writer, "SET k 2")).startsWith("-NOREPLICAS");
    assertThat(strict.ask(writer, "GET k")).isEqualTo("1");
    assertThat(strict.ask(writer, "WAIT 2 100")).isEqualTo("1");
  }

  @Test
  void writesContinueWhileTheOwnershipTableIsUnavailable() {
    story.cluster.table.away.addAll(List.of("n1", "n2", "n3"));
    story.run(10_000);
    assertThat(story.ask(client, "INCR n")).isEqualTo("1");
    assertThat(story.ask(client, "ACL SETUSER ann on")).contains("has no majority");
    assertThat(story.ask(client, "ACL USERS")).isEqualTo("[default]");
  }

  @Test
  void messagesEventsAndInvalidationsReachEveryNode() {
    story.ask(client, "CONFIG SET notify-keyspace-events E$");
    story.ask(client, "PSUBSCRIBE *");
    SimulatedClient writer = story.at(story.copy(""));
    story.run(100);
    story.ask(writer, "PUBLISH news hello", "SET k v");
    story.run(20);
    assertThat(client.messages)
        .containsExactlyInAnyOrder(
            "[pmessage, *, news, hello]", "[pmessage, *, __keyevent@0__:set, k]");

    SimulatedClient receiver = story.at(writer.cache.name);
    String id = story.ask(receiver, "CLIENT ID");
    story.ask(receiver, "SUBSCRIBE __redis__:invalidate");
    story.ask(writer, "CLIENT TRACKING ON REDIRECT " + id, "GET k");
    story.ask(story.at(primary), "SET k w");
    story.run(20);
    assertThat(receiver.messages).contains("[message, __redis__:invalidate, [k]]");
  }

  @Test
  void aclUsersAndPermissionsApplyOnANewNode() {
    story.ask(client, "ACL SETUSER ann on >pw ~a* +get +set");
    story.cluster.start("n4", 0);
    story.cluster.settle();
    SimulatedClient ann = story.at("n4");
    assertThat(story.ask(ann, "AUTH ann pw", "SET a 1")).isEqualTo("OK");
    assertThat(story.ask(ann, "GET b")).startsWith("-NOPERM");
  }

  @Test
  @Tag("slow")
  void aKeyOfAMillionElementsMovesWhileItIsWritten() {
    String thousand = " x".repeat(1000);
    for (int i = 0; i < 1000; i++) {
      story.ask(client, "RPUSH large" + thousand);
    }
    story.ask(client, "RING REMOVE " + primary);
    int length = 1_000_000;
    while (story.cluster.table.now.isInAnySet(story.cluster.cache(primary).node.view().self())) {
      assertThat(story.ask(client, "LPUSH large y")).isEqualTo(Integer.toString(++length));
    }
    story.cluster.settle();
    assertThat(story.cluster.cache(client.cache.name).store.shards().count()).isEqualTo(1);
  }
}
