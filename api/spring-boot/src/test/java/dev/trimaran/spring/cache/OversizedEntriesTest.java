package dev.trimaran.spring.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.testcluster.TrimaranCluster;
import dev.trimaran.testsupport.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import redis.clients.jedis.Jedis;

@Tag("slow")
class OversizedEntriesTest {
  @RegisterExtension
  static final TrimaranCluster CLUSTER =
      TrimaranCluster.builder().nodes(1).cache().timeout(Await.TIMEOUT).build();

  @ParameterizedTest
  @ValueSource(strings = {"proto-max-bulk-len", "client-query-buffer-limit"})
  void oversizedEntriesCauseNoErrorsOrStaleValues(String limit) {
    try (var server = new Jedis(CLUSTER.redisUri(), (int) Await.TIMEOUT.toMillis())) {
      server.configSet(limit, "1mb");
      new ApplicationContextRunner()
          .withUserConfiguration(CacheOutageTest.Application.class)
          .withPropertyValues(
              "trimaran.cluster.redis=" + CLUSTER.redisUri(), "trimaran.cluster.timeout=1m")
          .run(context -> {
            Cache cache = context.getBean(ClusterCaches.class).getCache("exports");
            assertNotCached(cache, "k", new byte[1 << 20]);
            assertNotCached(cache, "k", new byte[6 << 20]);
            assertNotCached(cache, "k".repeat(2 << 20), "small");
          });
      server.configSet(limit, "512mb");
    }
  }

  private static void assertNotCached(Cache cache, String key, Object value) {
    cache.put(key, "old");
    cache.put(key, value);
    assertThat(cache.get(key)).isNull();
    assertThat(cache.putIfAbsent(key, value)).isNull();
    assertThat(cache.get(key, () -> value)).isSameAs(value);
    assertThat(cache.evictIfPresent(key)).isFalse();
  }
}
