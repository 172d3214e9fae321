package dev.trimaran.apichaos.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.Trimaran;
import dev.trimaran.client.api.DistributedMap;
import dev.trimaran.client.failure.TrimaranException.OutcomeUnknown;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.testcluster.TrimaranCluster;
import dev.trimaran.testcluster.TrimaranNode;
import dev.trimaran.testsupport.Await;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("slow")
class MapFaultsTest {
  private final TrimaranCluster cluster = Backend.cluster();
  private final String name = Backend.unique();
  private final String prefix = "trimaran/maps/" + name + "/";
  private final Trimaran client = connect(cluster.keyValueLeader());
  private final DistributedMap<String, String> map = client.map(name, String.class, String.class);
  private final List<String> changes = new CopyOnWriteArrayList<>();

  private static Trimaran connect(TrimaranNode... seeds) {
    return Backend.TRIMARAN
        .builder()
        .uri(
            String.join(",", Stream.of(seeds).map(node -> node.etcdEndpoint().toString()).toList()))
        .build();
  }

  private TrimaranNode follower() {
    TrimaranNode leader = cluster.keyValueLeader();
    return cluster.nodes().stream().filter(node -> !node.equals(leader)).findFirst().orElseThrow();
  }

  private void watch(Trimaran watcher) {
    watcher
        .map(name, String.class, String.class)
        .watch(change -> changes.add(MapContractTest.text(change)));
    map.put("ready", "1");
    Await.until("the watch runs", () -> changes.contains("ready=1"));
    changes.clear();
  }

  @AfterEach
  void reset() {
    client.close();
    cluster.reset();
  }

  @Test
  void aLostReplyNeverAppliesAWriteTwice() {
    map.put("a", "x");
    watch(client);
    for (Runnable write :
        List.<Runnable>of(
            () -> map.compute("a", (key, old) -> old + "x"),
            () -> map.put("b", "1"),
            () -> map.putIfAbsent("c", "1"))) {
      cluster.onRequest("Txn").keyPrefix(prefix).loseReply();
      assertThatThrownBy(write::run).isInstanceOf(OutcomeUnknown.class);
    }
    map.put("end", "1");
    Await.until("the last change", () -> changes.contains("end=1"));
    assertThat(changes).containsExactly("a=xx", "b=1", "c=1", "end=1");
    Await.until("the failures are counted", () -> client.statistics().unknownOutcomes() >= 3);
  }

  @Test
  void resolvesTheLostReplyOfAWriteThatAnotherWriterPreceded() {
    map.put("a", "first");
    Optional<String> result =
        map.compute(
            "a",
            (key, old) -> {
              if ("first".equals(old)) {
                map.put("a", "second");
                cluster.onRequest("Txn").keyPrefix(prefix).loseReply();
              }
              return old + "!";
            });
    assertThat(result).contains("second!");
  }

  @Test
  void aWatchDeliversTheDifferenceAfterACompaction() {
    List.of("same", "changed", "removed").forEach(key -> map.put(key, "1"));
    watch(client);
    cluster.compactUnderWatches(() -> {
      map.put("changed", "2");
      map.remove("removed");
      map.put("changed", "3");
    });
    Await.until("the removal", () -> changes.contains("removed=-"));
    assertThat(changes).containsExactly("changed=3", "removed=-");
  }

  @Test
  void aResumedWatchRepeatsNothing() {
    watch(client);
    cluster.dropSubscriptions();
    map.put("a", "1");
    Await.until("the change", () -> changes.contains("a=1"));
    assertThat(changes).containsExactly("a=1");
  }

  @Test
  void aWatchAndANewClientFailOverFromAPausedSeed() {
    TrimaranNode seed = follower();
    try (Trimaran watcher = connect(seed);
        Trimaran late = connect(seed, cluster.keyValueLeader())) {
      watch(watcher);
      seed.pause();
      late.map(name, String.class, String.class).put("a", "1");
      Await.asserted(() -> assertThat(changes).containsExactly("a=1"));
    }
  }

  @Test
  void aWatchFailsOverFromAPartitionedNode() {
    TrimaranNode seed = follower();
    try (Trimaran watcher = connect(seed)) {
      watch(watcher);
      seed.partition();
      map.put("a", "1");
      Await.asserted(() -> assertThat(changes).containsExactly("a=1"));
    }
  }

  @Test
  void aLostRegistrationIsReportedAndRestoredUnlessItsKeyIsTaken() {
    var losses = new AtomicInteger();
    map.register("taken", "1").onLost(losses::incrementAndGet);
    map.register("a", "0").onLost(losses::incrementAndGet);
    map.replace("a", "0", "1");
    map.put("taken", "2");
    cluster.expireLeases();
    map.register("later", "1");
    Await.until(
        "the losses are reported",
        () -> losses.get() >= 2 && client.statistics().lostSessions() >= 1);
    Await.asserted(() ->
        assertThat(map)
            .containsExactly(
                Map.entry("a", "1"), Map.entry("later", "1"), Map.entry("taken", "2")));
  }

  @Test
  void theEventLogIsClosedOnlyWithTheClient() {
    Trimaran client = Backend.TRIMARAN.connect();
    client.events().close();
    assertThat(client.events().read(Read.stream(name)).events()).isEmpty();
    assertThat(client.health().problems()).isEmpty();
    client.close();
    assertThatThrownBy(() -> client.events().read(Read.stream(name)))
        .hasMessageContaining("closed");
  }

  @Test
  void theLimitsOfAnEntryAndOfTheStoreAreExplained() {
    try (var small =
            TrimaranCluster.builder()
                .keyValueStore("--quota-bytes=2097152", "--auto-compaction-retention=0")
                .timeout(Await.TIMEOUT)
                .build();
        Trimaran filler = Trimaran.builder().uri(small.uri()).timeout(Backend.TIMEOUT).build()) {
      var full = filler.map(name, Integer.class, byte[].class);
      assertThatThrownBy(() -> full.put(0, new byte[1_700_000]))
          .isInstanceOf(Rejected.class)
          .hasMessageContaining("split the value");
      assertThatThrownBy(() -> IntStream.range(0, 50).forEach(i -> full.put(0, new byte[600_000])))
          .isInstanceOf(OutcomeUnknown.class)
          .hasMessageContaining("compact the store");
    }
  }
}
