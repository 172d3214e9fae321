package dev.trimaran.raft.node.trace;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.raft.core.model.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Generates the dashboard's guided scenes from the production Raft core, asserts what their
 * captions claim, and compares the traces with the files in {@code dashboard/src/scenes}. With
 * {@code -Dscenes.rewrite=true}, the test writes those files instead.
 */
class GuidedScenesTest {

  @Test
  void theLeaderCrashes() throws IOException {
    var cluster = new SceneCluster("The leader crashes", 3);
    cluster.runUntilHeartbeat();
    cluster.caption(
        "n1 is the leader, and sends a heartbeat every 50 ms to show the two followers that it"
            + " is alive.");
    cluster.run(4);
    cluster.caption(
        "Each heartbeat restarts the follower's election timer, which is the ring around the"
            + " node, so no timer runs out.");
    cluster.run(6);
    cluster.write(1);
    cluster.runUntil(() -> cluster.allHaveCommitted(2));
    cluster.run(6);
    cluster.crash(1);
    cluster.caption(
        "n1 crashes, so the heartbeats stop and nothing restarts the election timers of n2 and"
            + " n3.");
    cluster.run(130);
    assertThat(cluster.view(2).role()).isEqualTo(Role.FOLLOWER);
    cluster.caption(
        "The timers keep running down, and because each node has a different timeout, one of"
            + " them will run out first.");
    cluster.runUntil(() -> cluster.allHaveCommitted(3));
    assertThat(cluster.view(2).role()).isEqualTo(Role.LEADER);
    cluster.run(6);
    cluster.restart(1);
    assertThat(cluster.view(1).committed()).isZero();
    cluster.caption(
        "n1 restarts as a follower, with the term and the log from its disk, but it does not"
            + " yet know which entries are committed.");
    cluster.runUntil(() -> cluster.allHaveCommitted(3));
    cluster.run(4);
    assertSameLogs(cluster, 3, 1L, 1L, 2L);
    cluster.caption(
        "All three logs are equal again, and the client's write in entry 2 has survived,"
            + " because a majority had stored it.");
    assertIsCommitted("leader-crash", cluster);
  }

  @Test
  void aMinorityIsPartitioned() throws IOException {
    var cluster = new SceneCluster("A minority is partitioned", 5);
    cluster.caption(
        "n1 leads a cluster of five nodes, in which every decision needs a majority of three.");
    cluster.run(6);
    cluster.partition(1, 2);
    cluster.caption(
        "A network partition separates n1 and n2 from the other three nodes, but no node is"
            + " notified of it.");
    cluster.run(2);
    cluster.read(1);
    cluster.run(8);
    cluster.caption(
        "Only n2 replies, and two of five is not a majority, so n1 cannot rule out a newer"
            + " leader and lets the read wait.");
    cluster.runUntil(() -> cluster.view(3).committed() == 2);
    cluster.run(2);
    cluster.write(3);
    cluster.runUntil(() -> cluster.view(3).committed() == 3);
    cluster.runUntil(() -> cluster.view(1).role() == Role.PRE_CANDIDATE);
    cluster.run(12);
    assertThat(cluster.lines()).noneMatch(line -> line.contains("read-served"));
    assertThat(cluster.view(1).term()).isEqualTo(1);
    cluster.caption(
        "The minority can collect only two of the three votes that it needs, so it has no"
            + " leader and serves no client.");
    cluster.run(1);
    cluster.partition();
    cluster.caption("The partition heals, and the leader's next messages reach n1 and n2.");
    cluster.runUntil(() -> cluster.allHaveCommitted(3));
    cluster.run(4);
    assertSameLogs(cluster, 5, 1L, 2L, 2L);
    cluster.caption(
        "All five logs are equal again: the majority kept working, and the minority never"
            + " returned an outdated value.");
    assertIsCommitted("minority", cluster);
  }

  @Test
  void uncommittedEntriesAreOverwritten() throws IOException {
    var cluster = new SceneCluster("Uncommitted entries are overwritten", 3);
    cluster.caption(
        "n1 leads term 1, and each log holds one committed entry, drawn as a box with the term"
            + " in which it was created.");
    cluster.run(6);
    cluster.partition(1);
    cluster.caption(
        "A network partition isolates n1, which does not notice and continues to accept writes.");
    cluster.run(2);
    cluster.write(1);
    cluster.run(6);
    cluster.write(1);
    cluster.run(6);
    assertThat(cluster.view(1).committed()).isEqualTo(1);
    cluster.crash(1);
    cluster.partition();
    cluster.caption(
        "n1 crashes with entries 2 and 3 on its disk only, so they are not committed and their"
            + " clients have received no reply.");
    cluster.runUntil(() -> cluster.allHaveCommitted(2));
    cluster.run(6);
    cluster.crash(2);
    cluster.restart(1);
    assertThat(cluster.logTerms(1)).containsExactly(1L, 1L, 1L);
    assertThat(cluster.logTerms(3)).containsExactly(1L, 2L);
    cluster.caption(
        "Now n2 crashes and n1 restarts, with a log that is longer than the log of n3 but"
            + " lacks the committed entry of term 2.");
    cluster.runUntil(() -> cluster.view(3).role() == Role.LEADER);
    cluster.runUntil(() -> cluster.allHaveCommitted(3));
    cluster.run(4);
    assertThat(cluster.logTerms(1)).containsExactly(1L, 2L, 3L).isEqualTo(cluster.logTerms(3));
    cluster.caption(
        "The two writes of term 1 are gone, which breaks no promise, because Raft acknowledges"
            + " a write only after committing it.");
    assertIsCommitted("overwrite", cluster);
  }

  private static void assertSameLogs(SceneCluster cluster, int size, Long... terms) {
    for (int node = 1; node <= size; node++) {
      assertThat(cluster.logTerms(node)).containsExactly(terms);
    }
  }

  private static void assertIsCommitted(String name, SceneCluster cluster) throws IOException {
    Path scenes = Path.of("../../dashboard/src/scenes");
    Path file = scenes.resolve(name + ".ndjson");
    List<String> lines = cluster.lines();
    if (Boolean.getBoolean("scenes.rewrite")) {
      Files.writeString(file, String.join("\n", lines) + "\n");
    }
    assertThat(Files.readAllLines(file))
        .as(
            "%s is outdated; run this test with -Dscenes.rewrite=true, and rebuild the dashboard",
            file)
        .isEqualTo(lines);
  }
}
