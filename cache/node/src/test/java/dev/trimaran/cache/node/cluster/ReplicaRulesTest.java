package dev.trimaran.cache.node.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.cache.cluster.model.StreamMessage;
import dev.trimaran.cache.cluster.replication.Replica;
import dev.trimaran.cache.cluster.replication.ReplicaStore;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.Version;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.store.packed.View;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** The rules by which a replica accepts messages, and the records that it reads from disk. */
final class ReplicaRulesTest {

  private static void check(ClusterBug bug, Predicate<Scenario> keepsRule) {
    assertThat(keepsRule.test(new Scenario(1))).as("without the bug").isTrue();
    Scenario buggy = new Scenario(SimulatedCluster.Shape.defaults(1).with(Set.of(bug)));
    assertThat(keepsRule.test(buggy)).as("with the bug").isFalse();
  }

  /** Writes a message into the primary's stream, and returns the replica that will receive it. */
  private static Replica sendToReplica(Scenario story, StreamMessage message) {
    SimulatedCache primary = story.cluster.cache(story.primary("k"));
    SimulatedCache target = story.cluster.cache(story.copy("k"));
    requireNonNull(primary.node.peers().of(target.node.view().self())).stream().send(message);
    return target.node.replicaStore().of(0);
  }

  @Test
  void aStaleResyncMessageDoesNotResetAReplica() {
    check(
        ClusterBug.LATE_RESYNC,
        story -> {
          story.ask(story.at(story.primary("k")), "SET k v");
          Replica replica = sendToReplica(story, new StreamMessage.Begin(0, -1, Version.of(1, 1)));
          return !story.simulation.runUntil(() -> !replica.isComplete(), Duration.ofSeconds(1));
        });
  }

  @Test
  void aReplicaAppliesNoWritesDuringAChecksumComparison() {
    check(
        ClusterBug.UNIT_AFTER_CHECKSUMS,
        story -> {
          SimulatedClient client = story.at(story.primary("k"));
          story.ask(client, "SET k v");
          Replica replica = sendToReplica(story, new StreamMessage.Compare(0, -1));
          long before = replica.last();
          story.begin(client, "SET k w");
          return replica.last() == before;
        });
  }

  @Test
  void aDropRunsInTheBackgroundUnlessAProbeFollowsIt() {
    for (boolean probes : new boolean[] {false, true}) {
      Scenario story = new Scenario(1);
      story.ask(story.at(story.primary("k")), "SET k v");
      Replica replica = sendToReplica(story, new StreamMessage.Drop(0));
      if (probes) {
        var expected =
            new StreamMessage.Expectation(0, Version.epoch(replica.last()), replica.last());
        sendToReplica(story, new StreamMessage.Probe(0, List.of(expected)));
      }
      boolean isDropped =
          story.simulation.runUntil(() -> replica.last() == 0, Duration.ofSeconds(1));
      assertThat(isDropped).isEqualTo(!probes);
    }
  }

  @Test
  void readsTheRecordsOfRelease020() throws IOException {
    Scenario story = new Scenario(1);
    SimulatedCache node = story.cluster.cache(story.other("k"));
    ReplicaStore replicas = node.node.replicaStore();
    replicas.belongsTo(0xc3edaef3351b8db7L);
    try (InputStream in = getClass().getResourceAsStream("/cluster/records-0.2.0.txt")) {
      for (String line : new String(requireNonNull(in).readAllBytes(), US_ASCII).split("\n")) {
        if (!line.startsWith("#")) {
          byte[] record = HexFormat.of().parseHex(line.strip());
          replicas.replay(0, 0, Arguments.of("@CLUSTER".getBytes(US_ASCII), record));
        }
      }
    }
    assertThat(replicas.of(0).isComplete()).isTrue();
    assertThat(replicas.of(0).last()).isEqualTo(Version.of(4, 9));
    assertThat(List.of("k", "l", "h", "s"))
        .map(key -> node.store.shards().version(0, new View().of(key.getBytes(US_ASCII))))
        .containsExactly(Version.of(2, 7), Version.of(1, 3), Version.of(1, 4), Version.of(1, 5));
  }
}
