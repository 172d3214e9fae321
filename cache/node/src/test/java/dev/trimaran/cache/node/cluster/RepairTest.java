package dev.trimaran.cache.node.cluster;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.cache.cluster.replication.ReplicationCounts;
import dev.trimaran.cache.core.store.ShardStore;
import dev.trimaran.cache.core.store.packed.View;
import java.time.Duration;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Anti-entropy and read repair find a replica whose memory has changed, and resync it. */
final class RepairTest {

  /** Anti-entropy checks the ranges in order, 20 per second. */
  private static final int EARLY_RANGE = 200;

  private final Scenario story = new Scenario(1);
  private final SimulatedCluster cluster = story.cluster;
  private final SimulatedClient client = story.at(story.primary("k"));
  private final SimulatedCache replica = cluster.cache(story.copy("k"));
  private final ShardStore store = replica.store.shards();
  private final ReplicationCounts counts = replica.node.replicaStore().counts();

  @Test
  void antiEntropyFindsAChangedValue() {
    String key = writeKeyInRanges(EARLY_RANGE, EARLY_RANGE + 50);
    long handle = store.peek(0, view(key));
    var keys = replica.store.database(0);
    keys.array(handle)[keys.offset(handle)] ^= 1;
    assertThatThrownBy(cluster::checkReplicas).hasMessageContaining("replicas at the same version");

    story.simulation.runUntil(() -> counts.differences > 0, Duration.ofSeconds(30));
    assertThat(counts.differences).isEqualTo(1);
    assertRepaired(key);
  }

  @Test
  void aQuorumReadFindsAMissingKey() {
    String key = writeKeyInRanges(10 * EARLY_RANGE, store.ranges());
    store.remove(0, store.range(view(key)), version -> true, (keys, handle) -> {});

    assertThat(story.ask(client, "GET " + key)).isEqualTo("value");
    story.run(100);
    assertThat(counts.readRepairs).as("after an ordinary read").isZero();
    assertThat(story.ask(client, "CLIENT CONSISTENCY READ QUORUM", "GET " + key))
        .isEqualTo("value");
    assertThat(counts.readRepairs).isEqualTo(1);
    assertRepaired(key);
  }

  private String writeKeyInRanges(int first, int end) {
    cluster.expectsChangedMemory = true;
    String key =
        IntStream.iterate(0, number -> number + 1)
            .mapToObj(number -> "k" + number)
            .filter(each -> store.range(view(each)) >= first && store.range(view(each)) < end)
            .findFirst()
            .orElseThrow();
    assertThat(story.ask(client, "SET " + key + " value")).isEqualTo("OK");
    return key;
  }

  /** The former replica must serve the right value once it is the primary. */
  private void assertRepaired(String key) {
    story.run(3000);
    cluster.settle();
    assertThat(cluster.warnings()).anyMatch(line -> line.contains("differs from the primary"));
    cluster.kill(story.primary(key));
    assertThat(story.ask(story.at(replica.name), "GET " + key)).isEqualTo("value");
    assertThat(story.primary(key)).isEqualTo(replica.name);
  }

  private static View view(String key) {
    return new View().of(key.getBytes(US_ASCII));
  }
}
