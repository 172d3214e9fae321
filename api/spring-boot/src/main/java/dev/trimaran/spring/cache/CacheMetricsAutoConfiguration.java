package dev.trimaran.spring.cache;

import dev.trimaran.cache.node.Cache;
import dev.trimaran.cache.node.model.CacheStats;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.binder.MeterBinder;
import io.micrometer.core.instrument.binder.cache.CacheMeterBinder;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.cache.metrics.CacheMeterBinderProvider;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/**
 * Publishes cache metrics if Micrometer is on the class path. There are metrics for each embedded
 * Trimaran cache as a whole, and for each named Spring cache that is stored in it.
 */
@AutoConfiguration(after = CacheManagerAutoConfiguration.class)
@ConditionalOnClass({Cache.class, MeterRegistry.class})
class CacheMetricsAutoConfiguration {

  @Bean
  MeterBinder trimaranCacheMeters(
      Map<String, Cache<?, ?>> caches, Map<String, TrimaranCaches> managers) {
    Map<String, Supplier<CacheStats>> all = new HashMap<>();
    caches.forEach((name, cache) -> all.put(name, cache::stats));
    managers.forEach((name, manager) -> all.put(name, manager::stats));
    return new CacheMeters(all);
  }

  /** Provides Spring Boot's standard per-cache meters, such as {@code cache.gets}. */
  @Configuration(proxyBeanMethods = false)
  @ConditionalOnClass(CacheMeterBinderProvider.class)
  static class OfEach {

    @Bean
    CacheMeterBinderProvider<TrimaranCache> trimaranCacheMeterBinderProvider() {
      return Meters::new;
    }
  }

  private static final class Meters extends CacheMeterBinder<TrimaranCache> {

    Meters(TrimaranCache cache, Iterable<Tag> tags) {
      super(cache, cache.getName(), tags);
    }

    private long readMetric(ToLongFunction<TrimaranCache> metric) {
      TrimaranCache cache = getCache();
      return cache == null ? 0 : metric.applyAsLong(cache);
    }

    @Override
    protected Long size() {
      return readMetric(cache -> cache.getNativeCache().size());
    }

    @Override
    protected long hitCount() {
      return readMetric(TrimaranCache::hits);
    }

    @Override
    protected Long missCount() {
      return readMetric(TrimaranCache::misses);
    }

    /**
     * Returns null, because the embedded cache does not count evictions for each Spring cache.
     * {@link CacheMeters} publishes the total.
     */
    @Override
    protected @Nullable Long evictionCount() {
      return null;
    }

    @Override
    protected long putCount() {
      return readMetric(TrimaranCache::puts);
    }

    @Override
    protected void bindImplementationSpecificMetrics(MeterRegistry registry) {}
  }
}
