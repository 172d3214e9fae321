package dev.trimaran.cache.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.TableCodec;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.core.store.rdb.RdbOutput;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Parameters, passwords, users, scripts and libraries behave as on one Redis server. */
@Tag("slow")
class ClusterSettingsTest {

  private static final String[] ALL = {"n1", "n2", "n3"};
  private static final String LIBRARY =
      "#!lua name=lib\nredis.register_function('one', function() return 1 end)";

  private Scenario story = new Scenario(1);

  private String ask(String node, String... requests) {
    return story.ask(story.at(node), requests);
  }

  private String send(String node, String... words) {
    return story.cluster.ask(story.at(node), List.of(words));
  }

  /** Starts nodes, after killing those that are running. */
  private void restart(String... nodes) {
    for (String node : nodes) {
      if (story.cluster.running.containsKey(node)) {
        story.cluster.kill(node);
      }
    }
    for (String node : nodes) {
      story.cluster.start(node, 0);
    }
    story.cluster.settle();
  }

  private void restartWithPassword(String password, String... nodes) {
    for (String node : nodes) {
      story.cluster.passwords.put(node, password);
    }
    restart(nodes);
  }

  private List<String> accepted(String node) {
    assertThat(ask(node, "GET k")).startsWith("-NOAUTH");
    return List.of("old", "new", "set").stream()
        .filter(password -> ask(node, "AUTH " + password).equals("OK"))
        .toList();
  }

  @Test
  void theReplyWaitsForEveryReachableNode() {
    for (String request : List.of("CONFIG SET timeout 77", "ACL SETUSER ann on", "SCRIPT FLUSH")) {
      story.pause("n3");
      List<String> reply = story.begin(story.at("n1"), request);
      story.run(200);
      assertThat(reply).as(request).isEmpty();
      story.resume("n3");
      story.run(300);
      assertThat(reply).as(request).containsExactly("OK");
    }
    assertThat(send("n1", "FUNCTION", "LOAD", LIBRARY)).isEqualTo("lib");
    assertThat(ask("n3", "FCALL one 0")).isEqualTo("1");
    assertThat(ask("n3", "CONFIG GET timeout")).isEqualTo("[timeout, 77]");
    assertThat(ask("n1", "CONFIG RESETSTAT")).isEqualTo("OK");
    assertThat(ask("n3", "INFO commandstats")).doesNotContain("fcall");
  }

  @Test
  void aFailureOnAnotherNodeIsReported() {
    story.cluster.disk("n2").failSyncsOf("");
    assertThat(ask("n1", "CONFIG REWRITE"))
        .startsWith("-ERR")
        .contains("n2: parameters.conf cannot be written");
  }

  @Test
  void aPartitionedNodeCatchesUp() {
    String gone = send("n1", "SCRIPT", "LOAD", "return 1");
    story.pause("n3");
    assertThat(ask("n1", "CONFIG SET lua-time-limit 7", "SCRIPT FLUSH")).isEqualTo("OK");
    assertThat(ask("n2", "CONFIG SET busy-reply-threshold 8")).isEqualTo("OK");
    String kept = send("n2", "SCRIPT", "LOAD", "return 2");
    story.resume("n3");
    story.run(1000);
    for (String node : ALL) {
      assertThat(ask(node, "SCRIPT EXISTS " + gone + " " + kept)).isEqualTo("[0, 1]");
      assertThat(ask(node, "CONFIG GET lua-time-limit")).isEqualTo("[lua-time-limit, 8]");
    }
  }

  @Test
  void scriptsAndParametersSurviveARollingRestartAndReachNewNodes() {
    String script = send("n1", "SCRIPT", "LOAD", "return 5");
    SimulatedClient client = story.at("n1");
    story.ask(client, "CONFIG SET timeout 77", "MULTI");
    story.cluster.ask(client, List.of("SCRIPT", "LOAD", "return 6"));
    String inTransaction = story.ask(client, "EXEC").replaceAll("[\\[\\]]", "");
    story.run(50);
    for (String node : List.of("n1", "n2", "n3", "n4")) {
      restart(node);
    }
    assertThat(ask("n4", "EVALSHA " + script + " 1 k")).isEqualTo("5");
    assertThat(ask("n4", "EVALSHA " + inTransaction + " 1 k")).isEqualTo("6");
    assertThat(ask("n4", "CONFIG GET timeout")).isEqualTo("[timeout, 77]");
  }

  @Test
  void onlyRewrittenParametersSurviveAFullRestartEvenOnANodeThatWasDown() {
    story.cluster.kill("n3");
    assertThat(ask("n1", "CONFIG SET timeout 77", "CONFIG REWRITE")).isEqualTo("OK");
    ask("n2", "CONFIG SET timeout 78 slowlog-max-len 5");
    restart(ALL);
    for (String node : ALL) {
      assertThat(ask(node, "CONFIG GET timeout slowlog-max-len"))
          .isEqualTo("[slowlog-max-len, 128, timeout, 77]");
    }
  }

  @Test
  void aNodeThatWasDownDoesNotRestoreDeletedUsersOrLibraries() {
    send("n1", "FUNCTION", "LOAD", LIBRARY);
    assertThat(ask("n1", "ACL SETUSER ann on >pw", "ACL SAVE")).isEqualTo("OK");
    assertThat(story.cluster.disk("n3").paths()).contains("users.acl");
    assertThat(ask("n3", "SAVE")).isEqualTo("OK");
    story.cluster.kill("n3");
    ask("n1", "ACL DELUSER ann", "FUNCTION DELETE lib");
    restart("n3");
    assertThat(ask("n3", "ACL USERS")).isEqualTo("[default]");
    assertThat(ask("n3", "FUNCTION LIST")).isEqualTo("[]");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aConnectionToAStartingNodeNeedsThePassword(boolean isBugPlanted) {
    if (isBugPlanted) {
      story =
          new Scenario(
              SimulatedCluster.Shape.defaults(1)
                  .with(Set.of(ClusterBug.SERVES_BEFORE_USERS_ARE_KNOWN)));
    }
    ask("n1", "SET k secret", "CONFIG SET requirepass set");
    story.cluster.table.away.addAll(List.of(ALL));
    story.cluster.start("n4", 0);
    story.run(100);
    SimulatedClient idle = story.at("n4");
    assertThat(story.ask(idle, "PING")).isEqualTo("PONG");
    List<String> read = story.begin(story.at("n4"), "GET k");
    List<String> login = story.begin(story.at("n4"), "AUTH set");
    story.cluster.table.away.clear();
    story.cluster.settle();
    if (isBugPlanted) {
      assertThat(story.ask(idle, "GET k")).isEqualTo("secret");
      return;
    }
    assertThat(story.ask(idle, "GET k")).startsWith("-NOAUTH");
    assertThat(read).singleElement().asString().startsWith("-NOAUTH");
    assertThat(login).containsExactly("OK");
    assertThat(ask("n4", "AUTH set", "CONFIG GET requirepass")).isEqualTo("[requirepass, set]");
  }

  @Test
  void aNodeThatCannotJoinAcceptsShutdownOnlyWithItsLocalPassword() {
    story.cluster.table.away.addAll(List.of(ALL));
    story.cluster.passwords.put("n4", "old");
    story.cluster.start("n4", 0);
    story.cluster.start("n5", 0);
    story.run(100);
    story.begin(story.at("n4"), "SHUTDOWN");
    story.begin(story.at("n5"), "SHUTDOWN");
    story.run(200);
    assertThat(story.cluster.running).containsKeys("n4", "n5");
    SimulatedClient operator = story.at("n4");
    assertThat(story.ask(operator, "AUTH old")).isEqualTo("OK");
    story.begin(operator, "SHUTDOWN");
    story.run(7000); // Shutdown waits for the reply to the first client.
    assertThat(story.cluster.running).containsKey("n5").doesNotContainKey("n4");
  }

  @Test
  void aUserThatCouldNotBeReadBackIsRejected() {
    for (String space : List.of(" ", "\t", "\n", "\r")) {
      assertThat(send("n1", "ACL", "SETUSER", "a" + space + "b")).contains("can't contain spaces");
      for (String rule : List.of("~a", "%R~a", "&a", "+select|a")) {
        assertThat(send("n1", "ACL", "SETUSER", "ann", rule + space + "b"))
            .endsWith("Syntax error");
      }
    }
  }

  @Test
  void anInvalidUserInTheTableDoesNotLeaveANewNodeWithoutThePassword() {
    ask("n1", "CONFIG SET requirepass set");
    TableCommand fromEarlierRelease =
        new TableCommand.Define(
            story.cluster.table.now.definitions().number(),
            new TreeMap<>(Map.of("user ann", "user ann on ~a b")));
    story.cluster.table.propose("n1", TableCodec.encode(fromEarlierRelease));
    story.run(200);
    assertThat(story.cluster.table.now.definitions().value()).containsKey("user ann");
    restart("n4");
    assertThat(accepted("n4")).containsExactly("set");
  }

  @Test
  void anUnchangedConfiguredPasswordLosesToANewerCommand() {
    restartWithPassword("old", ALL);
    assertThat(ask("n1", "AUTH old", "CONFIG SET requirepass set")).isEqualTo("OK");
    story.cluster.kill("n3");
    story.cluster.table.away.addAll(List.of(ALL));
    story.cluster.start("n3", 0);
    story.run(100);
    SimulatedClient early = story.at("n3");
    assertThat(story.ask(early, "AUTH old")).isEqualTo("OK");
    story.cluster.table.away.clear();
    story.cluster.settle();
    assertThat(early.isClosed()).isTrue();
    restart(ALL);
    for (String node : ALL) {
      assertThat(accepted(node)).containsExactly("set");
    }
    assertThat(story.cluster.logLines()).anyMatch(line -> line.contains("is not used"));

    restartWithPassword("new", "n2");
    assertThat(accepted("n1")).containsExactly("new");
    assertThat(ask("n1", "AUTH new", "CONFIG SET requirepass set")).isEqualTo("OK");
    assertThat(accepted("n2")).containsExactly("set");
  }

  @ParameterizedTest
  @ValueSource(strings = {"PING", "ACL SETUSER default -keys", "ACL SAVE"})
  void aRollingRotationKeepsTheOldPasswordOnlyOnNodesThatHaveNotRestarted(String earlier) {
    restartWithPassword("old", ALL);
    ask("n1", "AUTH old", earlier);
    restartWithPassword("new", "n3");
    assertThat(accepted("n3")).containsExactly("new");
    assertThat(accepted("n1")).containsExactly("old", "new");
    restartWithPassword("new", "n1");
    restartWithPassword("new", "n2");
    restart("n4");
    for (String node : List.of("n1", "n2", "n3", "n4")) {
      assertThat(accepted(node)).containsExactly("new");
    }
    assertThat(ask("n4", "AUTH new", "KEYS *").startsWith("-NOPERM"))
        .isEqualTo(earlier.endsWith("-keys"));
  }

  @Test
  void noPasswordAppearsInTheLogsOrInTheTable() {
    restartWithPassword("hunter1", ALL);
    ask("n1", "AUTH hunter1", "CONFIG SET requirepass hunter2", "CONFIG REWRITE", "ACL SAVE");
    restartWithPassword("hunter3", "n2");
    assertThat(story.cluster.logLines()).noneMatch(line -> line.contains("hunter"));
    assertThat(story.cluster.table.now.definitions().toString())
        .contains("user default")
        .doesNotContain("hunter");
  }

  @Test
  void aChangedFlagOverridesAnOlderCommandAndLosesToANewerOne() {
    ask("n1", "CONFIG SET maxmemory 50000000", "CONFIG REWRITE");
    restart("n3");
    assertThat(ask("n3", "CONFIG GET maxmemory")).isEqualTo("[maxmemory, 50000000]");
    story.cluster.memoryLimits.put("n3", 60_000_000L);
    for (int i = 0; i < 2; i++) {
      restart("n3");
      assertThat(ask("n3", "CONFIG GET maxmemory")).isEqualTo("[maxmemory, 60000000]");
    }
    assertThat(ask("n1", "CONFIG GET maxmemory")).isEqualTo("[maxmemory, 50000000]");
    ask("n1", "CONFIG SET maxmemory 70000000");
    restart("n3");
    assertThat(ask("n3", "CONFIG GET maxmemory")).isEqualTo("[maxmemory, 70000000]");
  }

  private String onClusterPort(String node, String... requests) {
    return story.ask(ClusterTopologyTest.clusterClient(story, node), requests);
  }

  @Test
  void eachPrimaryConfirmsTheDeletionOfALibraryOnce() {
    send("n1", "FUNCTION", "LOAD", LIBRARY);
    for (String expected : List.of("OK", "-ERR Library not found")) {
      for (String node : ALL) {
        assertThat(onClusterPort(node, "FUNCTION DELETE lib")).isEqualTo(expected);
      }
    }
  }

  @Test
  void aPasswordSavedOnTheClusterPortSurvivesARestart() {
    ask("n1", "ACL SAVE");
    assertThat(onClusterPort("n1", "CONFIG SET requirepass set", "CONFIG REWRITE")).isEqualTo("OK");
    restart("n1");
    assertThat(accepted("n1")).containsExactly("set");
  }

  @Test
  void loadingAnOlderFileKeepsThePasswordOfTheCluster() {
    ask("n1", "ACL SAVE");
    restartWithPassword("old", "n1");
    assertThat(ask("n2", "AUTH old", "ACL LOAD")).isEqualTo("OK");
    assertThat(accepted("n3")).containsExactly("old");
    ask("n1", "AUTH old", "ACL SAVE");
    restartWithPassword("new", "n1");
    assertThat(ask("n2", "AUTH new", "ACL LOAD")).contains("has been replaced");
    assertThat(accepted("n3")).containsExactly("new");
  }

  @Test
  void aNodeWithoutAFileRestrictsTheDefaultUserLikeTheOthers() {
    byte[] file = "user default off\nuser app on >pw ~* +@all".getBytes(StandardCharsets.UTF_8);
    story.cluster.disk("n4").restore(Map.of("users.acl", file));
    restart("n4");
    restart("n5");
    assertThat(accepted("n5")).isEmpty();
    assertThat(ask("n4", "AUTH app pw", "ACL SAVE")).isEqualTo("OK");
    assertThat(ask("n5", "AUTH app pw", "SET k v")).isEqualTo("OK");
  }

  @ParameterizedTest
  @ValueSource(strings = {"ACL DELUSER ann", "ACL SETUSER ann off"})
  void aRevocationThatIsRepeatedAfterADisconnectReachesEveryNode(String request) {
    ask("n1", "ACL SETUSER ann on >pw");
    story.cluster.table.away.addAll(List.of(ALL));
    SimulatedClient impatient = story.at("n1");
    story.begin(impatient, request);
    impatient.close();
    story.run(200);
    story.cluster.table.away.clear();
    story.cluster.settle();
    assertThat(ask("n1", request)).doesNotStartWith("-");
    assertThat(ask("n2", "AUTH ann pw")).startsWith("-WRONGPASS");
  }

  @Test
  void anInvalidUserInTheTableDoesNotKeepOlderUsers() {
    ask("n1", "ACL SETUSER ann on >pw", "ACL SETUSER bob on >pw");
    TableCommand change =
        new TableCommand.Define(
            story.cluster.table.now.definitions().number(),
            new TreeMap<>(Map.of("user ann", "user ann off ~a b", "user bob", "")));
    story.cluster.table.propose("n1", TableCodec.encode(change));
    story.run(200);
    assertThat(ask("n2", "ACL USERS")).isEqualTo("[default]");
  }

  @Test
  void eachPrimaryAcceptsTheSameRestoreOfLibraries() {
    RdbOutput payload = new RdbOutput();
    payload.library(LIBRARY.getBytes(StandardCharsets.UTF_8));
    List<String> request =
        List.of("FUNCTION", "RESTORE", new String(payload.finish(), StandardCharsets.ISO_8859_1));
    for (String node : ALL) {
      assertThat(story.cluster.ask(ClusterTopologyTest.clusterClient(story, node), request))
          .isEqualTo("OK");
    }
    assertThat(story.cluster.ask(story.at("n1"), request)).contains("already exists");
  }
}
