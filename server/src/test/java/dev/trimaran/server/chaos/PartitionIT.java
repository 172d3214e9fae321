package dev.trimaran.server.chaos;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.chaos.process.cluster.CacheProbe;
import dev.trimaran.chaos.process.cluster.ClusterSpec;
import dev.trimaran.chaos.process.cluster.ClusterUnderTest;
import dev.trimaran.chaos.process.cluster.FaultKind;
import dev.trimaran.chaos.process.cluster.Node;
import dev.trimaran.chaos.process.cluster.Role;
import dev.trimaran.server.cluster.TestProgram;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * A chaos test would also pass if its partitions had no effect, so this test checks that they
 * isolate a node from both Raft and the cache's cluster bus.
 */
@Tag("slow")
class PartitionIT {

  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  @Test
  void theOtherNodesReplaceAnIsolatedLeaderAndAnIsolatedPrimary(@TempDir Path directory)
      throws Exception {
    var spec =
        new ClusterSpec(TestProgram.server(), Set.of(Role.KV, Role.CACHE), 3, 1, true, TIMEOUT);
    try (var cluster = ClusterUnderTest.start(spec, directory)) {
      cluster.awaitSettled();
      Node leader = cluster.awaitLeader(Role.KV);
      cluster.inject(FaultKind.CUT, leader);
      cluster.await("another node leads", () -> cluster.awaitLeader(Role.KV) != leader);
      assertThatThrownBy(() -> cluster.restart(leader)).hasMessageContaining("during a partition");
      cluster.heal(FaultKind.CUT, leader);
      cluster.awaitSettled();

      Node primary = CacheProbe.replicas(cluster, "key").getFirst();
      Node other = cluster.members().stream().filter(at -> at != primary).findAny().orElseThrow();
      cluster.inject(FaultKind.CUT, primary);
      cluster.await("the cache has failed over", () -> tryWrite(other));
      assertThat(tryWrite(primary)).as("a write through the isolated node").isFalse();
      cluster.heal(FaultKind.CUT, primary);
      cluster.awaitSettled();
      assertThat(tryWrite(primary)).as("a write after the partition has healed").isTrue();
    }
  }

  private static boolean tryWrite(Node node) {
    try (var client = node.connectToCache()) {
      return client.call("SET", "key", "value").equals("OK");
    } catch (IOException e) {
      return false;
    }
  }
}
