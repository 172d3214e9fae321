package dev.trimaran.spring.cache;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.io.Serializable;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.cache.autoconfigure.CacheAutoConfiguration;
import org.springframework.boot.cache.autoconfigure.metrics.CacheMetricsAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.cache.CacheManager;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.cache.concurrent.ConcurrentMapCacheManager;
import org.springframework.cache.support.NoOpCacheManager;
import org.springframework.core.env.SystemEnvironmentPropertySource;

/** Tests the cache manager together with Spring Boot's own cache auto-configuration. */
class CacheManagerAutoConfigurationTest {

  record Book(String title) implements Serializable {}

  static class Books {
    final AtomicInteger lookups = new AtomicInteger();

    @Cacheable("books")
    public @Nullable Book find(String shelf, int number) {
      lookups.incrementAndGet();
      return number == 0 ? null : new Book(shelf + number);
    }

    @CacheEvict("books")
    public void replaced(String shelf, int number) {}

    @Cacheable("unserializable")
    public Object thread() {
      return Thread.currentThread();
    }
  }

  @EnableCaching
  static class Application {}

  private final ApplicationContextRunner plain =
      new ApplicationContextRunner()
          .withConfiguration(
              AutoConfigurations.of(
                  CacheManagerAutoConfiguration.class,
                  CacheAutoConfiguration.class,
                  dev.trimaran.spring.cache.CacheMetricsAutoConfiguration.class,
                  CacheMetricsAutoConfiguration.class));

  private final ApplicationContextRunner runner =
      plain.withUserConfiguration(Application.class).withBean(Books.class);

  @Test
  void annotatedMethodsAreCached() {
    runner.run(context -> {
      Books books = context.getBean(Books.class);
      for (int i = 0; i < 2; i++) {
        assertThat(books.find("a", 1)).isEqualTo(new Book("a1"));
        assertThat(books.find("a", 0)).isNull();
      }
      books.replaced("a", 1);
      assertThat(books.find("a", 1)).isEqualTo(new Book("a1"));
      assertThat(context.getBean(TrimaranCaches.class).getCache("books").misses()).isEqualTo(3);
    });
  }

  @Test
  void aPropertyMakesAnUncacheableValueAnError() {
    runner
        .withPropertyValues("trimaran.cache.fail-on-uncacheable=true")
        .run(context ->
            assertThatThrownBy(() -> context.getBean(Books.class).thread())
                .hasMessageContaining("Books.thread: value is a java.lang.Thread")
                .hasMessageContaining("define a Codec bean"));
  }

  private static Optional<Duration> timeLeft(CacheManager caches, String name) {
    TrimaranCache cache = ((TrimaranCaches) caches).getCache(name);
    cache.put("key", "value");
    return cache.getNativeCache().timeToLive("key");
  }

  @Test
  void eachCacheHasItsTimeToLive() {
    runner
        .withPropertyValues(
            "trimaran.cache.time-to-live=10m", "trimaran.cache.caches.books.time-to-live=2h")
        .run(context -> {
          CacheManager caches = context.getBean(CacheManager.class);
          assertThat(caches.getCacheNames()).containsExactly("books");
          assertThat(timeLeft(caches, "books").orElseThrow()).isGreaterThan(Duration.ofHours(1));
          assertThat(timeLeft(caches, "others").orElseThrow()).isLessThan(Duration.ofMinutes(11));
        });
    runner.run(
        context -> assertThat(timeLeft(context.getBean(CacheManager.class), "books")).isEmpty());
  }

  @ParameterizedTest
  @ValueSource(strings = {"EXCHANGERATES_TIMETOLIVE", "EXCHANGE_RATES_TIME_TO_LIVE"})
  void anEnvironmentVariableSetsTheTimeToLive(String variable) {
    var environment =
        new SystemEnvironmentPropertySource(
            "systemEnvironment", Map.of("TRIMARAN_CACHE_CACHES_" + variable, "1h"));
    runner
        .withInitializer(
            context -> context.getEnvironment().getPropertySources().addFirst(environment))
        .run(context -> {
          CacheManager caches = context.getBean(CacheManager.class);
          assertThat(timeLeft(caches, "exchangeRates")).isPresent();
          assertThat(timeLeft(caches, "exchange-rates")).isPresent();
          assertThat(timeLeft(caches, "rates")).isEmpty();
          assertThat(timeLeft(caches, "übrige")).isEmpty();
        });
  }

  @Test
  void cachesAreClosedWithTheContext() {
    TrimaranCache[] cache = new TrimaranCache[1];
    runner.run(context -> cache[0] = context.getBean(TrimaranCaches.class).getCache("books"));
    assertThatThrownBy(() -> cache[0].get("key"))
        .isInstanceOf(IllegalStateException.class)
        .hasMessageContaining("closed");
  }

  @Test
  void theApplicationMayChooseOtherCaches() {
    plain.run(context -> assertThat(context).doesNotHaveBean(CacheManager.class));
    runner
        .withPropertyValues("spring.cache.type=none")
        .run(context -> assertThat(context).hasSingleBean(NoOpCacheManager.class));
    runner
        .withBean(ConcurrentMapCacheManager.class)
        .run(context -> assertThat(context).doesNotHaveBean(TrimaranCaches.class));
  }

  @ParameterizedTest
  @CsvSource({
    "time-to-live=0s, the time to live must be positive",
    "caches.books.time-to-live=-1s, the time to live must be positive",
    "max-size=0MB, the size must be positive",
    "max-sice=1MB, trimaran.cache.max-sice",
  })
  void anInvalidPropertyFailsStartupWithTheReason(String property, String reason) {
    runner
        .withPropertyValues("trimaran.cache." + property)
        .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining(reason));
  }

  @Test
  void publishesCacheMetrics() {
    runner
        .withBean(SimpleMeterRegistry.class)
        .withPropertyValues("trimaran.cache.caches.books.time-to-live=2h")
        .run(context -> {
          Books books = context.getBean(Books.class);
          books.find("a", 1);
          books.find("a", 1);
          MeterRegistry meters = context.getBean(MeterRegistry.class);
          assertThat(meters.get("cache.gets").tag("cache", "books").tag("result", "hit"))
              .satisfies(hits -> assertThat(hits.functionCounter().count()).isEqualTo(1));
          assertThat(meters.get("cache.size").gauge().value()).isEqualTo(1);
          context.getBeansOfType(MeterBinder.class).values().forEach(it -> it.bindTo(meters));
          assertThat(meters.get("trimaran.cache.memory.max").gauge().value()).isPositive();
        });
  }
}
