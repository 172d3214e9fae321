package dev.trimaran.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.config.Service;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.operations.local.layout.ClusterDirectory;
import dev.trimaran.testsupport.Await;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Changes the members of a local cluster of real processes with the CLI. */
@Tag("slow")
class MemberCommandsIT {

  @AutoClose private final ProcessCluster cluster;

  MemberCommandsIT(@TempDir Path temporary) throws IOException {
    cluster = new ProcessCluster(temporary.resolve("cluster"));
  }

  private void write() {
    cluster.run("kv put k v");
    cluster.run("cache set k v");
    cluster.run("stream append s T {}");
  }

  private void assertServes(String... names) {
    assertThat(names(cluster.run("ps"), 0)).containsExactly(names);
    assertThat(names(cluster.run("member list").replaceAll("\\d voters?;.*\n", ""), 1))
        .containsExactlyInAnyOrder(names);
    assertThat(new ClusterDirectory(cluster.directory).endpoints(Service.KV)).hasSameSizeAs(names);
    assertThat(cluster.run("kv get k --print-value-only")).isEqualTo("v\n");
    assertThat(cluster.run("cache get k")).isEqualTo("v\n");
    assertThat(cluster.run("stream read s -o json")).contains("\"T\"");
  }

  private static List<String> names(String table, int column) {
    return table.lines().skip(1).map(line -> line.split(" +")[column]).toList();
  }

  private void assertRejected(String line, int exit, String message) {
    Invocation ran = cluster.attempt(line);
    assertThat(ran.err()).as(line).contains(message);
    assertThat(ran.exit()).as(line).isEqualTo(exit);
  }

  @Test
  void upGrowsAndShrinksARunningCluster() {
    cluster.create("up --nodes 1");
    write();
    assertThat(cluster.run("up --nodes 3")).contains("3 nodes up", "unsharded cluster");
    assertServes("n1", "n2", "n3");
    cluster.run("up --nodes 5");
    assertThat(cluster.run("member list")).endsWith("5 voters; 2 may fail\n");
    cluster.run("up --nodes 3 --yes");
    assertServes("n1", "n2", "n3");
    assertThat(cluster.directory.resolve("n5/data")).doesNotExist();
    assertThat(cluster.run("logs n5")).contains("removed");

    assertThat(cluster.run("down")).contains("n1, n2, n3");
    cluster.run("up");
    assertServes("n1", "n2", "n3");
  }

  @Test
  void membersAreReplacedPromotedAndRemoved() throws IOException {
    cluster.create("up --chaos");
    write();
    assertThat(cluster.run("member replace n1"))
        .contains(
            "n4 is a voter and has replaced n1", "delete " + cluster.directory.resolve("n1/data"));
    assertServes("n2", "n3", "n4");

    assertThat(cluster.run("member add --learner")).contains("n5 is a learner and has caught up");
    assertThat(cluster.run("status")).contains("learner");
    cluster.run("up");

    cluster.kill("n2");
    assertRejected("member remove n3", 4, "would cost the quorum");
    assertRejected("member remove n3 --lost", 4, "n3 is running");
    assertThat(cluster.run("member list")).contains("n2 unreachable; no more may fail");
    // If n2 led a group, the learner cannot catch up until that group has elected a new leader.
    var promotion =
        Await.that("n5 has caught up")
            .until(
                () -> cluster.attempt("member promote n5"),
                result -> !result.err().contains("has not caught up"));
    assertThat(promotion.out()).as(promotion.err()).contains("n5 is a voter");
    assertThat(cluster.run("member remove n2 --lost -o json"))
        .contains("\"state\":\"removed\"", "\"complete\":true");
    assertServes("n3", "n4", "n5");

    cluster.run("fault restart n4");
    cluster.run("up");
    assertThat(cluster.run("down")).contains("n3, n4, n5");
    cluster.run("up");
    assertServes("n3", "n4", "n5");
  }

  @Test
  void badInputChangesNothing() {
    cluster.create("up --nodes 1 --no-cache --no-events");
    String peer = "127.0.0.1:" + FreePorts.pick();
    String corrected = "127.0.0.1:" + FreePorts.pick();
    String before = cluster.run("member list -o json");
    assertRejected("member add n2 127.0.0.1", 2, "write it as host:port");
    assertRejected("member add n2 127.0.0.400:1", 2, "not a valid IP address");
    assertRejected("member add n2", 2, "both a name and a peer address");
    assertRejected("member add n1 " + peer, 4, "already exists");
    assertRejected("member replace n9 n2 " + peer, 4, "the members are n1");
    assertRejected("member promote n1", 4, "already a voter");
    assertRejected("member remove n1", 4, "at least one voter");
    assertRejected("member remove n1 --no-wait --wait-timeout 1", 2, "contradicts");
    assertRejected("up --nodes 0", 2, "1 to 9 nodes");
    assertThat(cluster.run("member list -o json")).isEqualTo(before);

    // A member with a wrong address never counts toward a quorum, so it can be updated or removed.
    assertThat(cluster.run("member add n2 " + peer + " --no-wait"))
        .contains("--name n2 --listen-peer " + peer + " --advertise-peer " + peer + " --join ");
    cluster.run("kv put k v");
    assertThat(cluster.run("member update n2 " + corrected)).contains("is now " + corrected);
    assertThat(cluster.run("member list"))
        .contains("joining", "its first start", "1 voter; none may fail");
    assertThat(cluster.run("member remove n2")).contains("removed n2");
    assertRejected("member add n2 " + peer + " --wait --wait-timeout 1", 5, "its first start");
  }
}
