package dev.trimaran.usage;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimaran.testcluster.TrimaranCluster;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.Watch;
import io.etcd.jetcd.common.exception.CompactedException;
import io.etcd.jetcd.options.WatchOption;
import io.kurrent.dbclient.EventData;
import io.kurrent.dbclient.KurrentDBClient;
import io.kurrent.dbclient.KurrentDBConnectionString;
import io.kurrent.dbclient.ReadStreamOptions;
import io.kurrent.dbclient.Subscription;
import io.kurrent.dbclient.SubscriptionListener;
import io.lettuce.core.RedisClient;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.redisson.Redisson;
import org.redisson.config.Config;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;

/** Each client connects, and reads its data with the same client object after a node is killed. */
@Timeout(120)
@Tag("clients")
class ClientsTest {

  private static final ByteSequence KEY = ByteSequence.from("key", UTF_8);

  @RegisterExtension
  static TrimaranCluster cluster =
      TrimaranCluster.builder().nodes(3).cache().keyValueStore().eventStore().build();

  /** Retries a request, as an application must during a failover. */
  static <T> T retry(Callable<T> request) {
    return await().atMost(Duration.ofSeconds(60)).ignoreExceptions().until(request, _ -> true);
  }

  @Test
  void jedisSurvivesAFailover() {
    try (var jedis = redis.clients.jedis.RedisClient.create(cluster.redisUri())) {
      jedis.set("key", "value");
      cluster.killCachePrimary();
      assertThat(retry(() -> jedis.get("key"))).isEqualTo("value");
    }
  }

  @Test
  void jedisClusterSurvivesAFailover() {
    var nodes = cluster.redisClusterUris().stream().map(URI::getAuthority).map(HostAndPort::from);
    try (var redis = RedisClusterClient.create(nodes.collect(Collectors.toSet()))) {
      redis.set("key", "value");
      cluster.killCachePrimary();
      assertThat(retry(() -> redis.get("key"))).isEqualTo("value");
    }
  }

  @Test
  void lettuceSurvivesAFailover() {
    try (var client = RedisClient.create(cluster.redisUri().toString())) {
      var redis = client.connect().sync();
      redis.set("key", "value");
      cluster.killCachePrimary();
      assertThat(retry(() -> redis.get("key"))).isEqualTo("value");
      cluster.onRequest("INCR").loseReply();
      assertThat(redis.incr("count")).as("Lettuce sends the command again").isEqualTo(2);
    }
  }

  @Test
  void redissonSurvivesAFailover() {
    var config = new Config();
    config.useSingleServer().setAddress(cluster.redisUri().toString());
    var redisson = Redisson.create(config);
    try {
      redisson.getMap("map").put("key", "value");
      cluster.killCachePrimary();
      assertThat(retry(() -> redisson.getMap("map").get("key"))).isEqualTo("value");
    } finally {
      redisson.shutdown();
    }
  }

  @Test
  void jetcdSurvivesAFailover() throws Exception {
    try (var etcd = Client.builder().endpoints(cluster.etcdEndpoints()).build()) {
      etcd.getKVClient().put(KEY, KEY).get();
      cluster.keyValueLeader().kill();
      assertThat(retry(() -> etcd.getKVClient().get(KEY).get(5, TimeUnit.SECONDS)).getCount())
          .isOne();
    }
  }

  @Test
  void jetcdLearnsOfACompaction() throws Exception {
    try (var etcd = Client.builder().endpoints(cluster.etcdEndpoints()).build()) {
      var created = new CompletableFuture<Object>();
      var compacted = new CompletableFuture<Throwable>();
      etcd.getWatchClient()
          .watch(
              KEY,
              WatchOption.builder().withCreateNotify(true).build(),
              Watch.listener(
                  created::complete,
                  error -> {
                    if (error instanceof CompactedException) {
                      compacted.complete(error);
                    }
                  }));
      created.get();
      cluster.compactUnderWatches(() -> etcd.getKVClient().put(KEY, KEY).join());
      assertThat(compacted).succeedsWithin(Duration.ofSeconds(60));
    }
  }

  @Test
  void kurrentSurvivesAFailover() throws Exception {
    var store =
        KurrentDBClient.create(
            KurrentDBConnectionString.parseOrThrow(cluster.kurrentConnectionString()));
    try {
      store
          .appendToStream(
              "order-1", EventData.builderAsJson("Placed", "{}".getBytes(UTF_8)).build())
          .get();
      var dropped = new CompletableFuture<Throwable>();
      store
          .subscribeToStream(
              "order-1",
              new SubscriptionListener() {
                @Override
                public void onCancelled(Subscription subscription, Throwable cause) {
                  dropped.complete(cause);
                }
              })
          .get();
      cluster.dropSubscriptions();
      assertThat(dropped.get()).hasMessageContaining("UNAVAILABLE");
      cluster.eventStoreLeader().kill();
      // This client looks for another node only after a failed write, not after a failed read.
      var paid = EventData.builderAsJson("Paid", "{}".getBytes(UTF_8)).build();
      retry(() -> store.appendToStream("order-1", paid).get());
      assertThat(store.readStream("order-1", ReadStreamOptions.get()).get().getEvents()).hasSize(2);
    } finally {
      store.shutdown().get();
    }
  }
}
