package dev.trimaran.testcluster;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.testcluster.spi.Engine.Data;
import dev.trimaran.testsupport.Await;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.KeyValue;
import io.etcd.jetcd.options.GetOption;
import io.etcd.jetcd.options.PutOption;
import io.etcd.jetcd.options.WatchOption;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.StreamEntryID;
import redis.clients.jedis.params.XReadGroupParams;

/** Restores the cache and the key-value store to captured data while their clients run. */
@Tag("slow")
class RestoreTest {

  @RegisterExtension
  static final TrimaranCluster CLUSTER = TrimaranCluster.builder().cache().keyValueStore().build();

  @AutoClose
  private final Client etcd = Client.builder().endpoints(CLUSTER.etcdEndpoints()).build();

  @Test
  void restoresAStandaloneCache() {
    restoresUnderABlockedConsumer(CLUSTER);
  }

  @Test
  void restoresAReplicatedCache() {
    try (var cluster =
        TrimaranCluster.builder().nodes(2).cache("--cache-failure-timeout=10s").build()) {
      restoresUnderABlockedConsumer(cluster);
    }
  }

  @Test
  void restoresAShardedCache() {
    try (var cluster =
        TrimaranCluster.builder().nodes(2).shardedCache("--cache-failure-timeout=10s").build()) {
      restoresUnderABlockedConsumer(cluster);
    }
  }

  private static void restoresUnderABlockedConsumer(TrimaranCluster cluster) {
    byte[] binary = {0, -1, '\r', '\n'};
    try (var redis = new Jedis(cluster.redisUri(), 30_000);
        var consumer = new Jedis(cluster.redisUri(), 30_000)) {
      redis.functionLoad(
          "#!lua name=shop\nredis.register_function('one', function() return 1 end)");
      redis.xgroupCreate("jobs", "workers", new StreamEntryID(), true);
      redis.select(3);
      redis.setex(binary, 5_000, binary);
      Data data = cluster.engine().capture();

      redis.flushDB();
      redis.functionFlush();
      redis.select(0);
      redis.set("leftover", "1");
      redis.xadd("jobs", StreamEntryID.NEW_ENTRY, Map.of("job", "old"));
      assertThat(nextJob(consumer)).containsValue("old");
      var blocked = CompletableFuture.supplyAsync(() -> nextJob(consumer));
      Await.asserted(() -> assertThat(redis.info("clients")).contains("blocked_clients:1"));
      cluster.restore(data);

      assertThat(redis.keys("*")).containsExactly("jobs");
      assertThat(redis.xpending("jobs", "workers").getTotal()).isZero();
      redis.xadd("jobs", StreamEntryID.NEW_ENTRY, Map.of("job", "new"));
      assertThat(blocked.join()).containsValue("new");
      assertThat(redis.fcall("one", List.of(), List.of())).isEqualTo(1L);
      redis.select(3);
      assertThat(redis.get(binary)).isEqualTo(binary);
      assertThat(redis.ttl(binary)).isBetween(1L, 5_000L);
    }
  }

  private static Map<String, String> nextJob(Jedis consumer) {
    var streams = Map.of("jobs", StreamEntryID.XREADGROUP_UNDELIVERED_ENTRY);
    var read = consumer.xreadGroup("workers", "w", new XReadGroupParams().block(60_000), streams);
    return read.getFirst().getValue().getFirst().getFields();
  }

  @Test
  void restoresScriptsAndEndsLoadLeases() {
    Data data;
    String early;
    try (var redis = new Jedis(CLUSTER.redisUri(), 30_000)) {
      early = redis.scriptLoad("return 1 --" + "x".repeat(5_000));
      data = CLUSTER.engine().capture();
    }
    CLUSTER.node("n1").restart();
    try (var redis = new Jedis(CLUSTER.redisUri(), 30_000)) {
      String late = redis.scriptLoad("return 2");
      assertThat(getsLoadLease(redis)).isTrue();
      assertThat(getsLoadLease(redis)).isFalse();
      CLUSTER.restore(data);
      assertThat(redis.scriptExists(early, late)).containsExactly(true, false);
      assertThat(getsLoadLease(redis)).isTrue();
    }
  }

  @Test
  void replacesACacheThatRejectsTheRestore() {
    try (var redis = new Jedis(CLUSTER.redisUri(), 30_000)) {
      redis.set("kept", "1");
      Data data = CLUSTER.engine().capture();
      redis.configSet("requirepass", "secret");
      CLUSTER.restore(data);
    }
    try (var redis = new Jedis(CLUSTER.redisUri(), 30_000)) {
      assertThat(redis.get("kept")).isEqualTo("1");
    }
  }

  private static boolean getsLoadLease(Jedis redis) {
    return ((List<?>) redis.sendCommand(() -> "GETLEASE".getBytes(UTF_8), "page", "600000"))
            .getLast()
        != null;
  }

  @Test
  void aWatcherSeesTheRestoredValue() {
    put("mode", "initial", 0);
    Data data = CLUSTER.engine().capture();
    List<String> seen = new CopyOnWriteArrayList<>();
    var from = WatchOption.builder().withRevision(entries().getFirst().getModRevision()).build();
    etcd.getWatchClient()
        .watch(
            bytes("mode"),
            from,
            reply ->
                reply
                    .getEvents()
                    .forEach(event -> seen.add(event.getKeyValue().getValue().toString())));
    put("mode", "changed", 0);
    // These keys exceed both a page and a transaction.
    IntStream.range(0, 1_001)
        .mapToObj(i -> etcd.getKVClient().put(bytes("k" + i), bytes("")))
        .toList()
        .forEach(CompletableFuture::join);
    CLUSTER.restore(data);
    assertThat(entries()).hasSize(1);
    Await.asserted(() -> assertThat(seen).containsExactly("initial", "changed", "initial"));
  }

  @Test
  void sessionsAndLeadersSurviveButLocksDoNot() {
    long session = session();
    put("leader/" + Long.toHexString(session), "a", session);
    List<KeyValue> leader = entries();
    var held = etcd.getLockClient().lock(bytes("lock"), session).join();
    Data data = CLUSTER.engine().capture();

    etcd.getLockClient().unlock(held.getKey()).join();
    long lateSession = session();
    etcd.getLockClient().lock(bytes("lock"), lateSession).join();
    long plainLease = etcd.getLeaseClient().grant(600).join().getID();
    CLUSTER.restore(data);

    assertThat(entries())
        .extracting(KeyValue::getModRevision)
        .containsExactly(leader.getFirst().getModRevision());
    assertThat(CLUSTER.engine().leases()).contains(session, lateSession).doesNotContain(plainLease);
  }

  @Test
  void aNewSessionKeepsTheKeysThatItHasReplaced() {
    long lost = session();
    put("leader/" + Long.toHexString(lost) + "-1@shop%2F", "a", lost);
    put("registered-again", "a", lost);
    put("registered-once", "a", lost);
    Data data = CLUSTER.engine().capture();

    CLUSTER.expireLease(lost);
    long session = session();
    put("leader/" + Long.toHexString(session) + "-1@shop%2F", "a", session);
    put("registered-again", "a", session);
    CLUSTER.restore(data);

    assertThat(entries()).extracting(KeyValue::getLease).containsExactly(session, session, lost);
  }

  @Test
  void removesRolesButCannotRestoreThem() {
    put("kept", "1", 0);
    long revision = entries().getFirst().getModRevision();
    Data withoutRole = CLUSTER.engine().capture();
    etcd.getAuthClient().roleAdd(bytes("reader")).join();
    Data withRole = CLUSTER.engine().capture();
    CLUSTER.restore(withoutRole);

    try (var fresh = Client.builder().endpoints(CLUSTER.etcdEndpoints()).build()) {
      assertThat(fresh.getAuthClient().roleList().join().getRoles()).isEmpty();
      assertThat(fresh.getKVClient().get(bytes("kept")).join().getKvs().getFirst().getModRevision())
          .isGreaterThan(revision);
    }
    assertThatThrownBy(() -> CLUSTER.restore(withRole)).hasMessageContaining("@BeforeEach");
  }

  private long session() {
    long id = etcd.getLeaseClient().grant(600).join().getID();
    etcd.getLeaseClient().keepAliveOnce(id).join();
    return id;
  }

  private void put(String key, String value, long lease) {
    etcd.getKVClient()
        .put(bytes(key), bytes(value), PutOption.builder().withLeaseId(lease).build())
        .join();
  }

  private List<KeyValue> entries() {
    return etcd.getKVClient()
        .get(bytes("\0"), GetOption.builder().withRange(bytes("\0")).build())
        .join()
        .getKvs();
  }

  private static ByteSequence bytes(String text) {
    return ByteSequence.from(text, UTF_8);
  }
}
