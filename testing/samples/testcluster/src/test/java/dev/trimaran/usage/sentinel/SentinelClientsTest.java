package dev.trimaran.usage.sentinel;

import static dev.trimaran.testcluster.TrimaranCluster.SENTINEL_MASTER_NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.trimaran.testcluster.TrimaranCluster;
import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.redisson.Redisson;
import org.redisson.api.RSet;
import org.redisson.config.Config;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.context.annotation.Configuration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.annotation.DirtiesContext;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisSentinelClient;

/** Each client finds the primary through the Sentinel, and follows a failover. */
@Timeout(120)
@SpringBootTest(classes = SentinelClientsTest.Application.class)
@DirtiesContext
class SentinelClientsTest {

  @RegisterExtension
  static TrimaranCluster cluster = TrimaranCluster.builder().redisWithSentinel().build();

  @Configuration
  @ImportAutoConfiguration(DataRedisAutoConfiguration.class)
  static class Application {}

  private static void followsFailovers(Consumer<String> add, Callable<Set<String>> members) {
    var retry = await().atMost(Duration.ofSeconds(60)).ignoreExceptions();
    add.accept("lost in the failover");
    cluster.failOverCache();
    retry.untilAsserted(() -> add.accept("replicated"));
    cluster.awaitReplication();
    retry.untilAsserted(() -> add.accept("lost in the crash"));
    cluster.killCachePrimary();
    retry.untilAsserted(() -> add.accept("new"));
    assertThat(retry.until(members, _ -> true)).containsExactlyInAnyOrder("replicated", "new");
  }

  @Test
  void jedisFollowsAFailover() {
    var sentinels = Set.of(HostAndPort.from(cluster.sentinelUri().getAuthority()));
    try (var redis =
        RedisSentinelClient.builder()
            .masterName(SENTINEL_MASTER_NAME)
            .sentinels(sentinels)
            .build()) {
      followsFailovers(member -> redis.sadd("set", member), () -> redis.smembers("set"));
    }
  }

  private static RedisURI lettuceUri() {
    return RedisURI.create(
        "redis-sentinel://" + cluster.sentinelUri().getAuthority() + "#mymaster");
  }

  @Test
  void lettuceFollowsAFailover() {
    try (var client = RedisClient.create(lettuceUri())) {
      var redis = client.connect().sync();
      followsFailovers(member -> redis.sadd("set", member), () -> redis.smembers("set"));
    }
  }

  @Test
  void lettuceReadingFromReplicasFollowsAFailover() {
    try (var client = RedisClient.create();
        var connection = MasterReplica.connect(client, StringCodec.UTF8, lettuceUri())) {
      connection.setReadFrom(ReadFrom.REPLICA);
      var redis = connection.sync();
      cluster.failOverCache();
      // This kind of connection looks for the new primary five seconds after +switch-master.
      await()
          .atMost(Duration.ofSeconds(60))
          .ignoreExceptions()
          .untilAsserted(() -> redis.set("key", "1"));
      assertThat(redis.get("key")).isEqualTo("1");
    }
  }

  @Test
  void redissonFollowsAFailover() {
    var config = new Config();
    config
        .useSentinelServers()
        .setMasterName(SENTINEL_MASTER_NAME)
        .addSentinelAddress(cluster.sentinelUri().toString());
    var redisson = Redisson.create(config);
    try {
      redisson.getLock("lock").lock(10, TimeUnit.MINUTES);
      RSet<String> set = redisson.getSet("set");
      followsFailovers(set::add, set::readAll);
      assertThat(redisson.getLock("lock").isLocked()).as("Redisson sends WAIT").isTrue();
    } finally {
      redisson.shutdown();
    }
  }

  @Test
  void springDataRedisFollowsAFailover(
      @Autowired StringRedisTemplate redis, @Autowired LettuceConnectionFactory factory) {
    assertThat(factory.isRedisSentinelAware()).isTrue();
    var set = redis.boundSetOps("set");
    followsFailovers(set::add, set::members);
  }
}
