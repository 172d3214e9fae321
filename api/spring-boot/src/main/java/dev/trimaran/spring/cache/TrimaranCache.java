package dev.trimaran.spring.cache;

import dev.trimaran.cache.node.Cache;
import dev.trimaran.cache.node.CacheFullException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A Spring cache that stores its entries in one numbered database of an embedded Trimaran cache.
 */
public final class TrimaranCache extends CacheAdapter {
  private final Cache<Object, Object> cache;

  TrimaranCache(String name, Cache<Object, Object> cache, CachePolicy policy) {
    super(name, cache, policy);
    this.cache = cache;
  }

  @Override
  public Cache<Object, Object> getNativeCache() {
    return cache;
  }

  @Override
  boolean isFull(RuntimeException failure) {
    return failure instanceof CacheFullException;
  }

  @Override
  Map<String, LongSupplier> gauges() {
    return Map.of(AdapterMeters.SIZE, cache::size);
  }

  /** Answers on the calling thread, because a lookup sends no request. */
  @Override
  public @Nullable CompletableFuture<?> retrieve(Object key) {
    ValueWrapper found = get(key);
    return found == null ? null : CompletableFuture.completedFuture(found);
  }

  @Override
  public boolean invalidate() {
    boolean hadEntries = cache.size() > 0;
    cache.clear();
    return hadEntries;
  }
}
