package dev.trimaran.testcluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import redis.clients.jedis.Jedis;

@Tag("slow")
class NodeFaultsTest {

  private static final int CLIENT_TIMEOUT_MS = 30_000;

  @RegisterExtension
  static TrimaranCluster cluster =
      TrimaranCluster.builder()
          .nodes(3)
          .cache()
          .keyValueStore()
          .eventStore()
          .timeout(Await.TIMEOUT)
          .build();

  static Stream<Named<Consumer<TrimaranNode>>> outages() {
    return Stream.of(
        Named.of("kill", TrimaranNode::kill),
        Named.of("pause", TrimaranNode::pause),
        Named.of("partition", TrimaranNode::partition),
        Named.of("one-way partition", TrimaranNode::oneWay),
        Named.of("total loss", node -> node.lossy(100)));
  }

  private static Jedis connect() {
    return new Jedis(cluster.redisUri(), CLIENT_TIMEOUT_MS);
  }

  @ParameterizedTest
  @MethodSource("outages")
  void everySystemFailsOver(Consumer<TrimaranNode> fault) {
    try (Jedis redis = connect()) {
      assertThat(redis.incr("count")).isOne();
    }
    TrimaranNode victim = cluster.cachePrimary("count");
    fault.accept(victim);
    cluster.awaitRecovery();
    assertThat(
            List.of(
                cluster.cachePrimary("count"),
                cluster.keyValueLeader(),
                cluster.eventStoreLeader()))
        .doesNotContain(victim);
    try (Jedis redis = connect()) {
      assertThat(redis.incr("count")).isEqualTo(2);
    }
    cluster.heal();
    cluster.awaitRecovery();
    try (var redis = new Jedis(victim.redisUri(), CLIENT_TIMEOUT_MS)) {
      assertThat(redis.get("count")).isEqualTo("2");
    }
  }

  @Test
  void aPausedNodeAcceptsConnectionsButDoesNotReply() {
    TrimaranNode node = cluster.node("n2").pause();
    assertThat(node.isRunning()).isFalse();
    assertThatThrownBy(() -> new Jedis(node.redisUri(), 200).ping())
        .hasMessageContaining("timed out");
    node.kill().resume();
    assertThat(node.isRunning()).isTrue();
  }

  @Test
  void aWriteWaitsForTheSlowLinksOfItsPrimary() {
    TrimaranNode primary = cluster.cachePrimary("a");
    try (var redis = new Jedis(primary.redisUri(), CLIENT_TIMEOUT_MS)) {
      redis.getConnection().setSoTimeout(100);
      primary.slow(Duration.ofSeconds(2));
      assertThatThrownBy(() -> redis.set("a", "1")).hasMessageContaining("timed out");
    }
  }

  @Test
  void aShardedCacheKeepsAllKeysWhenANodeIsKilled() {
    try (var sharded = TrimaranCluster.builder().nodes(3).shardedCache().build()) {
      List<String> keys = IntStream.range(0, 30).mapToObj(i -> "key" + i).toList();
      try (var redis = new Jedis(sharded.redisUri(), CLIENT_TIMEOUT_MS)) {
        keys.forEach(key -> redis.set(key, key));
      }
      assertThat(keys.stream().map(sharded::cachePrimary).distinct()).hasSize(3);
      sharded.cachePrimary("key0").kill();
      sharded.awaitRecovery();
      try (var redis = new Jedis(sharded.redisUri(), CLIENT_TIMEOUT_MS)) {
        assertThat(keys.stream().map(redis::get)).isEqualTo(keys);
      }
    }
  }

  @Test
  void anEvictionReachesTheReplicas() {
    try (Jedis redis = connect()) {
      redis.set("a", "1");
      cluster.evict("a");
      redis.set("b", "1");
    }
    cluster.killCachePrimary();
    cluster.awaitRecovery();
    try (Jedis redis = connect()) {
      assertThat(redis.keys("*")).containsExactly("b");
    }
  }

  @Test
  void aLeaderThatIsPartitionedFromEachPeerIsReplacedAndRejoins() {
    TrimaranNode leader = cluster.keyValueLeader();
    assertThatThrownBy(() -> leader.partitionFrom(leader)).hasMessageContaining("choose one or");
    cluster.nodes().stream().filter(node -> !node.equals(leader)).forEach(leader::partitionFrom);
    cluster.awaitRecovery();
    assertThat(cluster.keyValueLeader()).isNotEqualTo(leader);
    leader.heal();
    cluster.awaitRecovery();
    try (var redis = new Jedis(leader.redisUri(), CLIENT_TIMEOUT_MS)) {
      assertThat(redis.incr("count")).isOne();
    }
  }

  @Test
  void theConnectionPropertiesListEveryNode() {
    assertThat(cluster.redisUris()).hasSize(3).doesNotHaveDuplicates();
    assertThat(cluster.eventStoreEndpoints()).hasSize(3).doesNotHaveDuplicates();
    String events = String.join(",", cluster.eventStoreEndpoints());
    assertThat(cluster.properties())
        .containsEntry("spring.data.redis.url", cluster.redisUri().toString())
        .containsEntry("trimaran.events.endpoints", events)
        .containsEntry(
            "trimaran.test.kurrent-connection-string", "kurrentdb://" + events + "?tls=false");
  }
}
