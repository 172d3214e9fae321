package dev.trimaran.spring.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.trimaran.client.Trimaran;
import dev.trimaran.io.loopback.FreePorts;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.CacheManagerCustomizers;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.source.MapConfigurationPropertySource;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.Cache;
import org.springframework.cache.CacheManager;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.support.SimpleCacheManager;

class ReplacedProviderTest {
  private static ApplicationContextRunner runner(Class<?> manager) {
    return new ApplicationContextRunner()
        .withConfiguration(
            AutoConfigurations.of(
                CacheAutoConfiguration.class,
                CacheManagerAutoConfiguration.class,
                ClusterCacheAutoConfiguration.class))
        .withUserConfiguration(CacheManagerAutoConfigurationTest.Application.class)
        .withPropertyValues("trimaran.cache.distributed=" + (manager == ClusterCaches.class))
        .withBean(
            Trimaran.class,
            () -> Trimaran.builder().uri("trimaran://127.0.0.1:" + FreePorts.pick()).build());
  }

  @ParameterizedTest
  @ValueSource(classes = {TrimaranCaches.class, ClusterCaches.class})
  void replacesAConfiguredProviderOnlyOnRequest(Class<?> manager) {
    var configured =
        runner(manager).withBean("rates", Cache.class, () -> new ConcurrentMapCache("rates"));
    configured.run(context ->
        assertThat(context)
            .getFailure()
            .hasMessageContainingAll(
                "the bean rates",
                "spring.cache.type=generic",
                "trimaran.cache.replace-provider=true"));
    configured
        .withPropertyValues("spring.cache.type=generic")
        .run(context -> assertThat(context).hasSingleBean(SimpleCacheManager.class));
    configured
        .withPropertyValues(
            "trimaran.cache.replace-provider=true", "trimaran.cache.time-to-live=10m")
        .run(context ->
            assertThat(context)
                .hasSingleBean(CacheManagerCustomizers.class)
                .getBean(CacheManager.class)
                .isInstanceOf(manager));
  }

  @Test
  void neverDropsAnExpiry() {
    var redis =
        runner(TrimaranCaches.class).withPropertyValues("spring.cache.redis.time-to-live=1m");
    redis.run(context ->
        assertThat(context).getFailure().hasMessageContaining("spring.cache.redis.time-to-live"));
    redis
        .withPropertyValues("trimaran.cache.replace-provider=true")
        .run(
            context -> assertThat(context).getFailure().hasMessageContaining("would never expire"));
    runner(TrimaranCaches.class)
        .withBean(Caffeine.class, Caffeine::newBuilder)
        .run(context -> assertThat(context).getFailure().hasMessageContaining("the bean caffeine"));
  }

  @Test
  void aProviderThatIsOnlyOnTheClassPathNeedsAChoiceUnlessItIsCaffeine() {
    var binder = new Binder(new MapConfigurationPropertySource());
    var beans = new DefaultListableBeanFactory();
    ConfiguredProvider.check(Optional.of("caffeine"), binder, beans);
    assertThatThrownBy(() -> ConfiguredProvider.check(Optional.of("redis"), binder, beans))
        .hasMessageContaining("spring.cache.type=redis");
  }
}
