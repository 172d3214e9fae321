package dev.trimaran.spring.cache;

import dev.trimaran.cache.node.model.CacheStats;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Map;
import java.util.function.Supplier;
import java.util.function.ToDoubleFunction;

/**
 * Publishes the memory usage, hits, misses and evictions of embedded caches.
 *
 * @param caches the statistics of each cache, by bean name
 */
record CacheMeters(Map<String, Supplier<CacheStats>> caches) implements MeterBinder {

  @Override
  public void bindTo(MeterRegistry registry) {
    caches.forEach((name, stats) -> {
      Tags tags = Tags.of("cache", name);
      count(registry, "hits", tags, stats, CacheStats::hits);
      count(registry, "misses", tags, stats, CacheStats::misses);
      count(registry, "evictions", tags, stats, CacheStats::evicted);
      gauge(registry, "memory.used", tags, stats, CacheStats::usedBytes);
      gauge(registry, "memory.max", tags, stats, CacheStats::maxBytes);
    });
  }

  private static void count(
      MeterRegistry registry,
      String name,
      Tags tags,
      Supplier<CacheStats> stats,
      ToDoubleFunction<CacheStats> metric) {
    FunctionCounter.builder(
            "trimaran.cache." + name, stats, each -> metric.applyAsDouble(each.get()))
        .tags(tags)
        .register(registry);
  }

  private static void gauge(
      MeterRegistry registry,
      String name,
      Tags tags,
      Supplier<CacheStats> stats,
      ToDoubleFunction<CacheStats> bytes) {
    Gauge.builder("trimaran.cache." + name, stats, each -> bytes.applyAsDouble(each.get()))
        .baseUnit("bytes")
        .tags(tags)
        .register(registry);
  }
}
