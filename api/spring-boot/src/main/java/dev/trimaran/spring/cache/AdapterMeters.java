package dev.trimaran.spring.cache;

import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.binder.cache.CacheMeterBinder;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Spring Boot's standard cache meters, which count the calls of this instance and send no requests.
 */
final class AdapterMeters extends CacheMeterBinder<CacheAdapter> {
  static final String SIZE = "cache.size";

  private final CacheAdapter cache;

  AdapterMeters(CacheAdapter cache, Iterable<Tag> tags) {
    super(cache, cache.getName(), tags);
    this.cache = cache;
  }

  @Override
  protected @Nullable Long size() {
    LongSupplier size = cache.gauges().get(SIZE);
    return size == null ? null : size.getAsLong();
  }

  @Override
  protected long hitCount() {
    return cache.hits();
  }

  @Override
  protected Long missCount() {
    return cache.misses();
  }

  /** Returns null, because evictions are counted for a whole node and not for each Spring cache. */
  @Override
  protected @Nullable Long evictionCount() {
    return null;
  }

  @Override
  protected long putCount() {
    return cache.puts();
  }

  @Override
  protected void bindImplementationSpecificMetrics(MeterRegistry registry) {
    Map<String, LongSupplier> counters = new HashMap<>(cache.counters());
    counters.put("trimaran.cache.uncacheable", cache.uncacheables.count::sum);
    counters.forEach((name, value) ->
        FunctionCounter.builder(name, cache, _ -> value.getAsLong())
            .tags(getTagsWithCacheName())
            .register(registry));
    cache
        .gauges()
        .forEach((name, value) -> {
          if (!name.equals(SIZE)) {
            Gauge.builder(name, value::getAsLong).tags(getTagsWithCacheName()).register(registry);
          }
        });
  }
}
