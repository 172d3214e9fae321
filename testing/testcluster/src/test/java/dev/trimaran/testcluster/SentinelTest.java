package dev.trimaran.testcluster;

import static dev.trimaran.testcluster.TrimaranCluster.SENTINEL_MASTER_NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.testsupport.Await;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol.Command;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.params.SetParams;
import redis.clients.jedis.util.SafeEncoder;

/** The Sentinel mode under each fault. {@link SentinelDifferentialIT} compares it with Redis. */
@Tag("slow")
class SentinelTest {

  @RegisterExtension
  static TrimaranCluster cluster = TrimaranCluster.builder().redisWithSentinel().build();

  private static String script = "";

  private final List<Jedis> clients = new ArrayList<>();

  @BeforeAll
  static void writeStartupData() {
    try (Jedis redis = SentinelDifferentialIT.connect(cluster.redisUri().getPort())) {
      redis.set("startup", "1");
      redis.configSet("notify-keyspace-events", "gE");
      script = redis.scriptLoad("return 1");
    }
  }

  @AfterEach
  void closeClients() {
    clients.forEach(Jedis::close);
  }

  private Jedis connect(URI uri) {
    clients.add(SentinelDifferentialIT.connect(uri.getPort()));
    return clients.getLast();
  }

  private Jedis primary() {
    return connect(cluster.redisUri());
  }

  private static List<TrimaranNode> replicas() {
    return cluster.nodes().stream().filter(node -> !node.equals(cluster.cachePrimary(""))).toList();
  }

  @Test
  void announcesAFailoverBetweenALookupAndItsSubscription() {
    Jedis sentinel = connect(cluster.sentinelUri());
    String oldPort = sentinel.sentinelGetMasterAddrByName(SENTINEL_MASTER_NAME).get(1);
    cluster.failOverCache();
    sentinel.sendCommand(Command.SUBSCRIBE, "+switch-master");
    assertThat(SafeEncoder.encodeObject(sentinel.sendCommand(Command.PING)).toString())
        .contains(oldPort + " 127.0.0.1 " + cluster.cachePrimary("").redisUri().getPort());
  }

  @RepeatedTest(2)
  void eachTestStartsWithReplicatedStartupData() {
    assertThat(primary().evalsha(script)).isEqualTo(1L);
    assertThat(primary().configGet("notify-keyspace-events")).containsValue("gE");
    primary().set("lost", "1");
    cluster.killCachePrimary();
    assertThat(primary().keys("*")).containsExactly("startup");
    assertThat(primary().scriptExists(script)).isFalse();
    primary().set("kept", "1");
    cluster.awaitReplication();
    cluster.killCachePrimary();
    assertThat(primary().keys("*")).containsExactlyInAnyOrder("startup", "kept");
  }

  @Test
  void aNodeThatIsPromotedAgainAlsoLacksTheScripts() {
    for (int i = 0; i < cluster.nodes().size(); i++) {
      String sha = primary().scriptLoad("return 2");
      cluster.failOverCache();
      assertThat(primary().scriptExists(sha)).isFalse();
    }
  }

  @Test
  void aFailoverKeepsExpiryTimes() {
    primary().set("lock", "1", SetParams.setParams().ex(600));
    primary().set("short", "1", SetParams.setParams().px(200));
    long expiry = primary().pexpireTime("lock");
    cluster.awaitReplication();
    Await.until("the key expires", () -> !primary().exists("short"));
    cluster.failOverCache();
    assertThat(primary().exists("short")).isFalse();
    assertThat(primary().pexpireTime("lock")).isEqualTo(expiry);
  }

  @Test
  void aWriteThatWasReadFromAReplicaSurvives() {
    TrimaranNode replica = replicas().getLast();
    primary().set("key", "read");
    assertThat(connect(replica.redisUri()).get("key")).isEqualTo("read");
    primary().set("key", "lost");
    cluster.cachePrimary("").restart();
    assertThat(cluster.cachePrimary("")).isEqualTo(replica);
    assertThat(primary().get("key")).isEqualTo("read");
  }

  @Test
  void aPartitionedPrimaryAcceptsWritesAndLosesThemWhenItRejoins() {
    Jedis alice = primary();
    alice.ping();
    TrimaranNode old = cluster.cachePrimary("").partition();
    assertThat(alice.setnx("lock", "alice")).isOne();
    assertThat(alice.waitReplicas(1, 10)).isZero();
    assertThat(primary().setnx("lock", "bob")).isOne();
    old.heal();
    assertThatThrownBy(alice::ping).isInstanceOf(JedisConnectionException.class);
    assertThat(connect(old.redisUri()).get("lock")).isEqualTo("bob");
  }

  @Test
  void aPartitionedFormerPrimaryIsNotPromoted() {
    for (int i = 0; i < 5; i++) {
      primary().incr("count");
      primary().role(); // Advances the primary's offset beyond the offsets of its replicas.
    }
    cluster.cachePrimary("").partition();
    primary().set("count", "replicated");
    cluster.awaitReplication();
    cluster.killCachePrimary();
    assertThat(primary().get("count")).isEqualTo("replicated");
  }

  @Test
  void aPausedReplicaKeepsItsConnections() {
    Jedis replica = connect(replicas().getFirst().redisUri());
    replica.ping();
    replicas().getFirst().pause();
    primary().set("key", "1");
    assertThat(primary().waitReplicas(2, 10)).isOne();
    cluster.heal();
    assertThat(replica.get("key")).isEqualTo("1");
  }

  @Test
  void replicatesTheWritesOfAScriptAtomically() {
    Jedis writer = primary();
    String increment = "for i = 1, 500 do redis.call('incr', 'count' .. i) end";
    writer.eval(increment);
    var writes =
        CompletableFuture.runAsync(
            () -> {
              while (true) {
                writer.eval(increment);
              }
            },
            Thread::startVirtualThread);
    cluster.awaitReplication();
    cluster.failOverCache();
    assertThatThrownBy(writes::join).hasCauseInstanceOf(JedisConnectionException.class);
    String[] keys = primary().keys("count*").toArray(String[]::new);
    assertThat(primary().mget(keys).stream().distinct()).hasSize(1);
  }

  @Test
  void everyKindOfWriteAdvancesTheReplicationOffset() {
    Jedis redis = primary();
    String writes =
        "XADD s 1 a b;XGROUP CREATE s g 0;XREADGROUP GROUP g c STREAMS s >;XCLAIM s g d 0 1;"
            + "XACK s g 1;EXPIRE s 600;PERSIST s;SWAPDB 0 1;FUNCTION FLUSH;FLUSHALL";
    for (String write : writes.split(";", -1)) {
      Object offset = redis.role().get(1);
      SentinelDifferentialIT.reply(redis, write.split(" "));
      assertThat(redis.role().get(1)).as(write).isNotEqualTo(offset);
    }
  }

  @Test
  void aPausedPrimaryResumesAsAReplica() {
    TrimaranNode old = cluster.cachePrimary("").pause();
    primary().set("key", "1");
    old.resume();
    assertThatThrownBy(() -> connect(old.redisUri()).del("key")).hasMessageStartingWith("READONLY");
  }

  @Test
  void shutdownCausesAFailover() {
    TrimaranNode old = cluster.cachePrimary("");
    primary().shutdown();
    Await.until("the failover", () -> !cluster.cachePrimary("").equals(old));
    assertThat(primary().get("startup")).isEqualTo("1");
  }

  @Test
  void waitCountsNeitherSlowNorPartitionedReplicas() {
    Jedis redis = primary();
    assertThat(redis.waitReplicas(2, 0)).isEqualTo(2);
    replicas().getFirst().slow(Duration.ofSeconds(5));
    TrimaranNode partitioned = replicas().getLast().partition();
    redis.set("startup", "2");
    assertThat(redis.waitReplicas(1, 10)).isZero();
    assertThat(connect(partitioned.redisUri()).get("startup")).isEqualTo("1");
  }

  @Test
  void subscribersReceiveMessagesFromReplicasAndSentinels() {
    Jedis replica = connect(replicas().getFirst().redisUri());
    replica.sendCommand(Command.SUBSCRIBE, "news");
    primary().publish("news", "hello");
    assertThat(nextMessage(replica)).isEqualTo("[message, news, hello]");
    Jedis sentinel = connect(cluster.sentinelUri());
    sentinel.sendCommand(Command.PSUBSCRIBE, "+switch-*");
    int oldPort = cluster.cachePrimary("").redisUri().getPort();
    connect(cluster.sentinelUri()).sentinelFailover(SENTINEL_MASTER_NAME);
    assertThat(nextMessage(sentinel))
        .isEqualTo(
            "[pmessage, +switch-*, +switch-master, mymaster 127.0.0.1 %s 127.0.0.1 %s]",
            oldPort, cluster.cachePrimary("").redisUri().getPort());
  }

  private static String nextMessage(Jedis subscriber) {
    return SafeEncoder.encodeObject(subscriber.getConnection().getOne()).toString();
  }

  @Test
  void requestFaultsAndEvictionApplyToTheNewPrimary() {
    cluster.failOverCache();
    cluster.onRequest("INCR").key("count").loseReply();
    assertThatThrownBy(() -> primary().incr("count")).isInstanceOf(JedisConnectionException.class);
    assertThat(primary().get("count")).isEqualTo("1");
    cluster.awaitReplication();
    cluster.evict("count");
    cluster.awaitReplication();
    cluster.failOverCache();
    assertThat(primary().exists("count")).isFalse();
  }

  @Test
  void reportsMissingNodes() {
    replicas().forEach(TrimaranNode::kill);
    assertThatThrownBy(cluster::failOverCache).hasMessageContaining("no replica");
    assertThatThrownBy(cluster::awaitReplication).hasMessageContaining("no replica");
    cluster.killCachePrimary();
    assertThatThrownBy(cluster::awaitRecovery).hasMessageContaining("call heal()");
  }

  @Test
  void rejectsMisuse() {
    assertThatThrownBy(TrimaranCluster.builder().nodes(1).redisWithSentinel()::build)
        .hasMessageContaining("at least 2 nodes");
    assertThatThrownBy(TrimaranCluster.builder().shardedCache().redisWithSentinel()::build)
        .hasMessageContaining("shardedCache()");
    assertThatThrownBy(TrimaranCluster.builder().cache().build()::sentinelUri)
        .hasMessageContaining("redisWithSentinel()");
    assertThatThrownBy(cluster::redisClusterUris).hasMessageContaining("redisWithSentinel()");
    Jedis sentinel = connect(cluster.sentinelUri());
    assertThatThrownBy(() -> sentinel.sentinelMaster("other")).hasMessageContaining("use mymaster");
    assertThatThrownBy(() -> sentinel.get("key")).hasMessageContaining("redisUri()");
  }

  @Test
  void announcesReplicasThatGoDownAndReturn() {
    Jedis sentinel = connect(cluster.sentinelUri());
    sentinel.sendCommand(Command.PSUBSCRIBE, "*");
    Supplier<String> next =
        () -> SafeEncoder.encodeObject(sentinel.getConnection().getOne()).toString();
    TrimaranNode replica = replicas().getFirst();
    String details =
        "slave 127.0.0.1:%1$s 127.0.0.1 %1$s @ %2$s 127.0.0.1 %3$s"
            .formatted(
                replica.redisUri().getPort(),
                SENTINEL_MASTER_NAME,
                cluster.cachePrimary("").redisUri().getPort());
    replica.restart().pause().resume();
    for (String channel : List.of("+sdown", "-sdown", "+sdown", "-sdown")) {
      assertThat(next.get()).contains(channel + ", " + details);
    }
    cluster.failOverCache();
    for (String channel : List.of("+switch-master", "+slave", "+slave")) {
      assertThat(next.get()).contains(channel);
    }
  }
}
