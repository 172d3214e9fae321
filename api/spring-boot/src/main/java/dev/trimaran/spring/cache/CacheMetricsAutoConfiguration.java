package dev.trimaran.spring.cache;

import dev.trimaran.cache.node.Cache;
import dev.trimaran.cache.node.model.CacheStats;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.cache.metrics.CacheMeterBinderProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Publishes cache metrics if Micrometer is on the class path. There are metrics for each embedded
 * Trimaran cache as a whole, and for each named Spring cache.
 */
@AutoConfiguration
@ConditionalOnClass(MeterRegistry.class)
class CacheMetricsAutoConfiguration {

  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(Cache.class)
  static class OfEmbedded {
    @Bean
    MeterBinder trimaranCacheMeters(
        Map<String, Cache<?, ?>> caches, Map<String, TrimaranCaches> managers) {
      Map<String, Supplier<CacheStats>> all = new HashMap<>();
      caches.forEach((name, cache) -> all.put(name, cache::stats));
      managers.forEach((name, manager) -> all.put(name, manager::stats));
      return new CacheMeters(all);
    }
  }

  /** Provides Spring Boot's standard per-cache meters, such as {@code cache.gets}. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(CacheMeterBinderProvider.class)
  static class OfEach {
    @Bean
    CacheMeterBinderProvider<CacheAdapter> trimaranCacheMeterBinderProvider() {
      return AdapterMeters::new;
    }
  }
}
