package dev.trimaran.cache.node.clients;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testsupport.Await;
import io.lettuce.core.TrackingArgs;
import io.lettuce.core.api.StatefulRedisConnection;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.support.caching.CacheAccessor;
import io.lettuce.core.support.caching.CacheFrontend;
import io.lettuce.core.support.caching.ClientSideCaching;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClient;
import redis.clients.jedis.RedisProtocol;
import redis.clients.jedis.csc.CacheConfig;
import redis.clients.jedis.csc.CacheFactory;

/** Tests invalidation of the client-side caches of Lettuce and Jedis. */
final class TrackingIT {

  private static RunningCache cache;
  private static RedisClient writer;

  @BeforeAll
  static void start() throws IOException {
    cache = RunningCache.start();
    writer =
        RedisClient.builder()
            .hostAndPort("127.0.0.1", cache.port())
            .clientConfig(DefaultJedisClientConfig.builder().timeoutMillis(60_000).build())
            .build();
  }

  @AfterAll
  static void stop() {
    writer.close();
    cache.close();
  }

  @Test
  void writesInvalidateTheLettuceClientSideCache() throws Exception {
    io.lettuce.core.RedisClient client =
        io.lettuce.core.RedisClient.create("redis://127.0.0.1:" + cache.port());
    try (StatefulRedisConnection<String, String> connection = client.connect()) {
      Map<String, String> copies = new ConcurrentHashMap<>();
      ClientSideCaching<String, String> frontend =
          (ClientSideCaching<String, String>)
              ClientSideCaching.enable(
                  CacheAccessor.forMap(copies), connection, TrackingArgs.Builder.enabled());
      BlockingQueue<String> gone = new LinkedBlockingQueue<>();
      frontend.addInvalidationListener(gone::add);
      for (int i = 0; i < 200; i++) {
        writer.set("k", "" + i);
        if (i > 0) {
          assertThat(gone.take()).isEqualTo("k");
        }
        assertThat(read(frontend)).isEqualTo("" + i);
        assertThat(copies).containsEntry("k", "" + i);
      }
      writer.psetex("k", 20, "short");
      assertThat(gone.take()).isEqualTo("k");
      assertThat(read(frontend)).isIn("short", null);
      RedisCommands<String, String> commands = connection.sync();
      assertThat(commands.clientInfo()).contains("flags=t");
    } finally {
      client.shutdown(Duration.ZERO, Duration.ofSeconds(5));
    }
  }

  private static String read(CacheFrontend<String, String> frontend) {
    return frontend.get("k");
  }

  @Test
  void writesInvalidateTheJedisClientSideCache() {
    var copies = CacheFactory.getCache(CacheConfig.builder().maxSize(100).build());
    DefaultJedisClientConfig config =
        DefaultJedisClientConfig.builder()
            .protocol(RedisProtocol.RESP3)
            .timeoutMillis(60_000)
            .build();
    try (RedisClient client =
        RedisClient.builder()
            .hostAndPort(new HostAndPort("127.0.0.1", cache.port()))
            .clientConfig(config)
            .cache(copies)
            .build()) {
      for (int i = 0; i < 200; i++) {
        String value = "" + i;
        writer.set("j", value);
        Await.until("the invalidation arrives", () -> value.equals(client.get("j")));
        assertThat(copies.getSize()).isEqualTo(1);
        assertThat(client.get("j")).isEqualTo(value);
      }
      assertThat(copies.getStats().getHitCount()).isGreaterThanOrEqualTo(200);
      assertThat(copies.getStats().getInvalidationCount()).isEqualTo(199);
      writer.flushAll();
      Await.until("the flush arrives", () -> client.get("j") == null);
    }
  }
}
