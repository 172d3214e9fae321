package dev.trimaran.spring.cache;

import dev.trimaran.client.api.DistributedCache;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.binder.cache.CacheMeterBinder;
import org.jspecify.annotations.Nullable;

/**
 * Spring Boot's standard cache meters, which count the calls of this instance and send no requests.
 */
final class ClusterCacheMeters extends CacheMeterBinder<ClusterCache> {
  private final DistributedCache<String, Object> cache;

  ClusterCacheMeters(ClusterCache cache, Iterable<Tag> tags) {
    super(cache, cache.getName(), tags);
    this.cache = cache.getNativeCache();
  }

  /** Returns null, because counting the entries would scan the whole cluster. */
  @Override
  protected @Nullable Long size() {
    return null;
  }

  @Override
  protected long hitCount() {
    return cache.stats().hits();
  }

  @Override
  protected Long missCount() {
    return cache.stats().misses();
  }

  @Override
  protected @Nullable Long evictionCount() {
    return null;
  }

  @Override
  protected long putCount() {
    return cache.stats().puts();
  }

  @Override
  protected void bindImplementationSpecificMetrics(MeterRegistry registry) {
    FunctionCounter.builder("trimaran.cache.near.hits", cache, each -> each.stats().nearHits())
        .tags(getTagsWithCacheName())
        .register(registry);
    Gauge.builder("trimaran.cache.near.size", cache, each -> each.stats().nearSize())
        .tags(getTagsWithCacheName())
        .register(registry);
  }
}
