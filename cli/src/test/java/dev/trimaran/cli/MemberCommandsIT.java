package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cli.cluster.LocalCluster;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Changes the members of a local cluster of real processes with the CLI. */
@Tag("long")
class MemberCommandsIT extends WithLocalCluster {

  private void write() {
    run("kv put k v");
    run("cache set k v --timeout 60");
    run("stream append s T {}");
  }

  private void assertServes(String... names) {
    assertThat(names(run("ps"), 0)).containsExactly(names);
    assertThat(names(run("member list").replaceAll("\\d voters?;.*\n", ""), 1))
        .containsExactlyInAnyOrder(names);
    assertThat(LocalCluster.endpoints(cluster())).hasSameSizeAs(names);
    assertThat(run("kv get k --print-value-only")).isEqualTo("v\n");
    assertThat(run("cache get k --timeout 60")).isEqualTo("v\n");
    assertThat(run("stream read s -o json")).contains("\"T\"");
  }

  private static List<String> names(String table, int column) {
    return table.lines().skip(1).map(line -> line.split(" +")[column]).toList();
  }

  private void assertRejected(String line, int exit, String message) {
    Ran ran = attempt(line);
    assertThat(ran.err()).as(line).contains(message);
    assertThat(ran.exit()).as(line).isEqualTo(exit);
  }

  @Test
  void upGrowsAndShrinksARunningCluster() {
    up(" --nodes 1");
    write();
    assertThat(run("up --nodes 3 --timeout 120")).contains("3 nodes up", "unsharded cluster");
    assertServes("n1", "n2", "n3");
    run("up --nodes 5 --timeout 120");
    assertThat(run("member list")).endsWith("5 voters; 2 may fail\n");
    run("up --nodes 3 --yes --timeout 120");
    assertServes("n1", "n2", "n3");
    assertThat(cluster().resolve("n5/data")).doesNotExist();
    assertThat(run("logs n5")).contains("removed");

    assertThat(run("down")).contains("n1, n2, n3");
    run("up --timeout 120");
    assertServes("n1", "n2", "n3");
  }

  @Test
  void membersAreReplacedPromotedAndRemoved() throws IOException {
    up(" --chaos");
    write();
    assertThat(run("member replace n1"))
        .contains("n4 is a voter and has replaced n1", "delete " + cluster().resolve("n1/data"));
    assertServes("n2", "n3", "n4");

    assertThat(run("member add --learner")).contains("n5 is a learner and has caught up");
    assertThat(run("status --timeout 60")).contains("learner");
    run("up --timeout 120");

    kill("n2");
    assertRejected("member remove n3", 4, "would cost the quorum");
    assertRejected("member remove n3 --lost", 4, "n3 is running");
    assertThat(run("member list")).contains("n2 unreachable; no more may fail");
    assertThat(run("member promote n5")).contains("n5 is a voter");
    assertThat(run("member remove n2 --lost -o json"))
        .contains("\"state\":\"removed\"", "\"complete\":true");
    assertServes("n3", "n4", "n5");

    run("fault restart n4");
    run("up --timeout 120");
    assertThat(run("down")).contains("n3, n4, n5");
    run("up --timeout 120");
    assertServes("n3", "n4", "n5");
  }

  @Test
  void badInputChangesNothing() {
    up(" --nodes 1 --no-cache --no-events");
    String before = run("member list -o json");
    assertRejected("member add n2 127.0.0.1", 2, "write it as host:port");
    assertRejected("member add n2 127.0.0.400:1", 2, "not a valid IP address");
    assertRejected("member add n2", 2, "both a name and a peer address");
    assertRejected("member add n1 127.0.0.1:1", 4, "already exists");
    assertRejected("member replace n9 n2 127.0.0.1:1", 4, "the members are n1");
    assertRejected("member promote n1", 4, "already a voter");
    assertRejected("member remove n1", 4, "at least one voter");
    assertRejected("member remove n1 --no-wait --wait-timeout 1", 2, "contradicts");
    assertRejected("up --nodes 0", 2, "1 to 9 nodes");
    assertThat(run("member list -o json")).isEqualTo(before);

    // A member with a wrong address never counts, so it can be corrected or removed.
    assertThat(run("member add n2 127.0.0.1:1 --no-wait"))
        .contains("--name n2 --listen-peer 127.0.0.1:1 --advertise-peer 127.0.0.1:1 --join ");
    run("kv put k v");
    assertThat(run("member update n2 127.0.0.1:2")).contains("is now 127.0.0.1:2");
    assertThat(run("member list")).contains("joining", "its first start", "1 voter; none may fail");
    assertThat(run("member remove n2")).contains("removed n2");
    assertRejected("member add n2 127.0.0.1:1 --wait --wait-timeout 1", 5, "its first start");
  }
}
