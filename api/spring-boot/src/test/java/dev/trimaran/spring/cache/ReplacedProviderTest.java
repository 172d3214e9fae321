package dev.trimaran.spring.cache;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.client.Trimaran;
import dev.trimaran.io.loopback.FreePorts;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.CacheManagerCustomizers;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;

@ExtendWith(OutputCaptureExtension.class)
class ReplacedProviderTest {
  @ParameterizedTest
  @ValueSource(classes = {TrimaranCaches.class, ClusterCaches.class})
  void replacesOnlyTheManagerAndWarnsAboutTheProvider(Class<?> manager, CapturedOutput output) {
    new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                CacheAutoConfiguration.class,
                CacheManagerAutoConfiguration.class,
                ClusterCacheAutoConfiguration.class))
        .withUserConfiguration(CacheManagerAutoConfigurationTest.Application.class)
        .withPropertyValues("trimaran.cache.distributed=" + (manager == ClusterCaches.class))
        .withBean(
            Trimaran.class,
            () -> Trimaran.builder().uri("trimaran://127.0.0.1:" + FreePorts.pick()).build())
        .withBean("rates", Cache.class, () -> new ConcurrentMapCache("rates"))
        .run(context ->
            assertThat(context)
                .hasSingleBean(CacheManagerCustomizers.class)
                .getBean(CacheManager.class)
                .isInstanceOf(manager));
    assertThat(output).contains("the bean rates; any expiry of the cache provider generic");
  }

  @Test
  void warnsThatRedisComparesKeysDifferently(CapturedOutput output) {
    new ReplacedProvider("", "caffeine").report(true);
    assertThat(output).doesNotContain("compares keys");
    new ReplacedProvider("", "redis").report(true);
    assertThat(output).contains("compares keys with equals");
  }
}
