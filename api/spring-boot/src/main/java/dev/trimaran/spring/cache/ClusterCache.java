package dev.trimaran.spring.cache;

import dev.trimaran.client.api.DistributedCache;
import dev.trimaran.client.cache.CacheFailures;
import dev.trimaran.client.failure.TrimaranException;
import java.util.Map;
import java.util.function.LongSupplier;

/** A Spring cache that all instances of an application share. */
final class ClusterCache extends CacheAdapter {
  private final DistributedCache<Object, Object> cache;
  private final DistributedCache<String, Object> byText;
  final StaleKeys stale;

  /** Takes two views of one cache: with Spring's keys, and with the text of those keys. */
  ClusterCache(
      String name,
      DistributedCache<Object, Object> cache,
      DistributedCache<String, Object> byText,
      CachePolicy policy) {
    super(name, cache, policy);
    this.cache = cache;
    this.byText = byText;
    stale = new StaleKeys(name, byText);
  }

  @Override
  boolean isStale(Object key) {
    return stale.contains(key);
  }

  @Override
  void store(Object key, Object value) {
    stale.overwrite(
        key,
        () -> {
          super.store(key, value);
          return true;
        });
  }

  @Override
  public boolean evictIfPresent(Object key) {
    return stale.overwrite(key, () -> super.evictIfPresent(key));
  }

  @Override
  public boolean invalidate() {
    stale.clear();
    return false;
  }

  @Override
  public DistributedCache<String, Object> getNativeCache() {
    return byText;
  }

  @Override
  boolean isFull(RuntimeException failure) {
    return failure instanceof TrimaranException known
        && (known.code().equals("CACHE_FULL") || CacheFailures.isTooLarge(known));
  }

  /** Omits the size, because counting the entries would scan the whole cluster. */
  @Override
  Map<String, LongSupplier> gauges() {
    return Map.of("trimaran.cache.near.size", () -> cache.stats().nearSize());
  }

  @Override
  Map<String, LongSupplier> counters() {
    return Map.of("trimaran.cache.near.hits", () -> cache.stats().nearHits());
  }
}
