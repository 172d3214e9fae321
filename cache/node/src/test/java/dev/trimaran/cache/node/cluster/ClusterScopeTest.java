package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.model.FrameHeader;
import dev.trimaran.cache.cluster.model.Input;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.model.MessageCodec;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.core.protocol.session.Session;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** On the plain port, commands that name no key describe and change the whole cluster. */
final class ClusterScopeTest {

  private final Scenario scenario = new Scenario(1);
  private final String primary = scenario.primary("");
  private final String replica = scenario.copy("");
  private final String other = scenario.other("");
  private final SimulatedClient operator = scenario.at(replica);

  private String ask(String... requests) {
    return scenario.ask(operator, requests);
  }

  private SimulatedClient clusterPort(String node) {
    return new SimulatedClient(scenario.cluster.cache(node), Session.Port.CLUSTER);
  }

  @Test
  void aConfirmedSubscriberIsCountedOnEveryNode() {
    SimulatedClient subscriber = scenario.at(other);
    scenario.ask(scenario.at(primary), "SUBSCRIBE room", "PSUBSCRIBE r*");
    scenario.ask(subscriber, "PSUBSCRIBE r*", "SSUBSCRIBE shard", "SUBSCRIBE room");
    assertThat(ask("PUBSUB NUMSUB room hall")).isEqualTo("[room, 2, hall, 0]");
    assertThat(ask("PUBSUB NUMPAT")).isEqualTo("1");
    assertThat(ask("PUBSUB CHANNELS")).isEqualTo("[room]");
    assertThat(ask("PUBSUB CHANNELS h*")).isEqualTo("[]");
    assertThat(ask("PUBSUB SHARDCHANNELS")).isEqualTo("[shard]");
    assertThat(ask("PUBSUB SHARDNUMSUB shard")).isEqualTo("[shard, 1]");
    scenario.ask(subscriber, "UNSUBSCRIBE room");
    assertThat(ask("PUBLISH room hello")).isEqualTo("3");
    assertThat(ask("SPUBLISH shard hello")).isEqualTo("1");
    assertThat(ask("MULTI", "SET k v", "PUBLISH room hello", "EXEC")).isEqualTo("[OK, 3]");
    assertThat(ask("MULTI", "GET k", "PUBSUB NUMSUB room", "EXEC")).isEqualTo("[v, [room, 1]]");
    assertThat(ask("EVAL return(redis.call('publish','room','hello')) 1 k")).isEqualTo("3");
    assertThat(scenario.ask(clusterPort(primary), "PUBLISH room hello")).isEqualTo("2");
  }

  @Test
  void subscriberCountsFollowPartitionsFailuresAndRestarts() {
    scenario.ask(scenario.at(other), "SSUBSCRIBE room");
    scenario.pause(other);
    assertThat(scenario.ask(scenario.at(primary), "SUBSCRIBE news")).contains("news");
    scenario.run(2000);
    assertThat(ask("SPUBLISH room hello")).isEqualTo("0");
    scenario.resume(other);
    scenario.run(1000);
    assertThat(ask("SPUBLISH room hello")).isEqualTo("1");
    scenario.cluster.kill(other);
    scenario.cluster.start(other, 0);
    scenario.cluster.settle();
    assertThat(ask("SPUBLISH room hello")).isEqualTo("0");
    assertThat(scenario.ask(scenario.at(other), "PUBLISH news hello")).isEqualTo("1");
  }

  @Test
  void clientListShowsEachClientOnceAndWhetherItIsBlocked() {
    SimulatedClient worker = scenario.at(other);
    String id = scenario.ask(worker, "CLIENT SETNAME worker", "CLIENT ID");
    List<String> popped = scenario.begin(worker, "BLPOP jobs 0");
    scenario.begin(scenario.at(primary), "BLPOP jobs 0");
    assertThat(ask("CLIENT LIST").lines().filter(line -> line.contains("name=worker")))
        .singleElement()
        .asString()
        .contains("id=" + id + " ", "flags=b", "cmd=blpop");
    String own = ask("CLIENT ID");
    assertThat(ask("CLIENT LIST ID " + id + " " + own).lines().map(line -> line.split(" ", -1)[0]))
        .containsExactly("id=" + id, "id=" + own);
    assertThat(ask("INFO clients")).contains("blocked_clients:2\r");
    assertThat(scenario.ask(clusterPort(other), "INFO clients")).contains("blocked_clients:1\r");
    assertThat(scenario.ask(clusterPort(primary), "CLIENT LIST")).doesNotContain("worker");
    assertThat(ask("CLIENT UNBLOCK " + id)).isEqualTo("1");
    scenario.run(20);
    assertThat(popped).containsExactly("nil");
    assertThat(ask("INFO")).contains("blocked_clients:1\r");
    assertThat(ask("CLIENT KILL ID " + id)).isEqualTo("1");
    assertThat(ask("CLIENT LIST TYPE nonsense")).startsWith("-ERR Unknown client type");
  }

  @Test
  void aPauseHoldsTheWritesOfEveryNode() {
    assertThat(ask("CLIENT PAUSE 60000 WRITE")).isEqualTo("OK");
    List<String> written = scenario.begin(scenario.at(primary), "SET k v");
    assertThat(written).isEmpty();
    assertThat(scenario.ask(scenario.at(other), "CLIENT UNPAUSE")).isEqualTo("OK");
    scenario.run(100);
    assertThat(written).containsExactly("OK");
  }

  @Test
  void aTransactionRunsAdministrativeCommandsOnItsOwnNode() {
    String remote = scenario.ask(scenario.at(primary), "CLIENT ID");
    assertThat(ask("MULTI", "CLIENT KILL ID " + remote, "CLIENT UNBLOCK " + remote, "EXEC"))
        .isEqualTo("[0, 0]");
    for (String request :
        List.of(
            "CLIENT PAUSE 0",
            "CLIENT UNPAUSE",
            "SLOWLOG RESET",
            "CONFIG RESETSTAT",
            "CONFIG REWRITE",
            "ACL SAVE")) {
      assertThat(ask("MULTI", request, "EXEC")).as(request).isEqualTo("[OK]");
    }
    assertThat(ask("MULTI", "CONFIG SET timeout 1")).contains("not allowed inside a transaction");
  }

  @Test
  void aMonitorSeesEachRequestOfTheClusterOnce() {
    SimulatedClient ofOneNode = clusterPort(replica);
    scenario.ask(ofOneNode, "MONITOR");
    ask("MONITOR");
    scenario.ask(
        scenario.at(other), "PING", "SET k v", "MULTI", "GET k", "EXEC", "SCRIPT EXISTS a", "INFO");
    scenario.run(20);
    assertThat(operator.messages.stream().map(line -> line.split("\"", -1)[1]))
        .containsExactlyInAnyOrder("PING", "SET", "MULTI", "GET", "EXEC", "SCRIPT", "INFO");
    assertThat(ofOneNode.messages).isEmpty();
  }

  @Test
  void theSlowLogAndTheAclLogCoverEveryNode() {
    ask("CONFIG SET slowlog-log-slower-than 0");
    scenario.run(20);
    scenario.ask(scenario.at(other), "SET slow v");
    ask("CONFIG SET slowlog-log-slower-than -1");
    scenario.run(20);
    assertThat(ask("SLOWLOG GET -1")).containsOnlyOnce("[SET, slow, v]");
    assertThat(ask("SLOWLOG GET 0")).isEqualTo("[]");
    assertThat(ask("SLOWLOG RESET", "SLOWLOG LEN")).isEqualTo("0");
    scenario.ask(scenario.at(primary), "AUTH first wrong");
    scenario.run(20);
    scenario.ask(scenario.at(other), "AUTH second wrong");
    assertThat(ask("ACL LOG")).containsSubsequence("second", "first");
    assertThat(ask("ACL LOG 1")).contains("second").doesNotContain("first");
    assertThat(ask("ACL LOG RESET", "ACL LOG")).isEqualTo("[]");
  }

  @Test
  void anUnreachableNodeHangsNoCommand() {
    ask("SET k v EX 100");
    List<String> replies = new ArrayList<>();
    scenario.isolate(other);
    for (String request :
        List.of("CLIENT LIST", "INFO keyspace", "SCRIPT KILL", "FUNCTION STATS")) {
      scenario.at(replica).ask(request, replies::add);
    }
    scenario.run(1500);
    assertThat(replies).hasSize(4);
    assertThat(replies.toString())
        .contains("cmd=client|list", "db0:keys=1,expires=1", "-NOTBUSY", "running_script, nil");
  }

  @Test
  void requestsForABusyPrimaryThatCannotBeReplacedFailWithBusy() {
    FrameHeader header = new FrameHeader(scenario.cluster.row("").primary().run(), 0, 0);
    byte[] busy = MessageCodec.write(header, new Message.Busy(false), new Wire()).copy();
    scenario.cluster.table.away.addAll(List.of(replica, other));
    scenario.pause(primary);
    List<String> read = scenario.begin(operator, "GET k");
    for (int i = 0; i < 16; i++) {
      operator.cache.deliver(new Input.Received(primary, busy));
      scenario.run(500);
    }
    assertThat(read).singleElement().asString().startsWith("-BUSY");
    scenario.run(2000);
    assertThat(ask("GET k")).startsWith("-CLUSTERDOWN");
  }
}
