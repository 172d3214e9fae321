package dev.trimaran.spring.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.testcluster.TrimaranCluster;
import dev.trimaran.testsupport.Await;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Configuration;
import org.springframework.integration.transaction.PseudoTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

@Tag("slow")
class CacheOutageTest {
  @Configuration
  @EnableAutoConfiguration
  @EnableCaching
  static class Application {}

  @Test
  void doesNotServeStaleValuesAfterAnOutage() {
    try (var cluster = TrimaranCluster.builder().cache().build().start()) {
      new ApplicationContextRunner()
          .withUserConfiguration(Application.class)
          .withPropertyValues(
              "trimaran.cluster.redis=" + cluster.redisUri(),
              "trimaran.cache.transaction-aware=true",
              "trimaran.cluster.cache-timeout=500ms")
          .run(context -> {
            List<ClusterCache> caches =
                Stream.of("evicted", "put", "cleared", "flooded", "committed")
                    .map(context.getBean(ClusterCaches.class)::getCache)
                    .toList();
            Await.that("the cache accepts writes")
                .ignoreExceptions()
                .untilAsserted(() -> {
                  caches.forEach(cache -> cache.put("tea", "old"));
                  caches.getFirst().put("kept", "old");
                });
            cluster.nodes().forEach(node -> node.pause());
            assertThatThrownBy(() -> caches.getFirst().get("tea"))
                .isInstanceOf(TrimaranException.class);
            assertNotSent(() -> caches.get(0).evict("tea"));
            assertNotSent(() -> caches.get(1).put("tea", "new"));
            assertNotSent(caches.get(2)::clear);
            new TransactionTemplate(new PseudoTransactionManager())
                .executeWithoutResult(status -> caches.get(4).put("tea", "new"));
            IntStream.rangeClosed(0, StaleKeys.MAX_KEYS)
                .forEach(key -> assertNotSent(() -> caches.get(3).evict(key)));
            for (Cache cache : caches) {
              assertThat(cache.get("tea")).isNull();
              assertThat(cache.get("tea", () -> "loaded")).isEqualTo("loaded");
            }

            cluster.nodes().forEach(node -> node.resume());
            Await.that("the old values are gone for all instances")
                .ignoreExceptions()
                .untilAsserted(() -> {
                  assertThat(caches)
                      .noneMatch(
                          cache -> cache.isStale("tea") || cache.getNativeCache().contains("tea"));
                  assertThat(caches.getFirst().get("kept", String.class)).isEqualTo("old");
                });
          });
    }
  }

  private static void assertNotSent(Runnable call) {
    assertThatThrownBy(call::run).hasMessageContaining("not sent");
  }
}
