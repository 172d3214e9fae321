package dev.trimaran.spring.cache;

import dev.trimaran.base.value.Codec;
import dev.trimaran.cache.node.Cache;
import dev.trimaran.cache.node.CacheSettings;
import dev.trimaran.cache.node.model.CacheStats;
import java.io.IOException;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.springframework.cache.CacheManager;

/**
 * A {@link CacheManager} that creates each cache on first use. All caches share one memory limit.
 */
public final class TrimaranCaches implements CacheManager, AutoCloseable {

  /** The maximum number of caches. */
  static final int MAX_CACHES = 256;

  private final KeyCodec keys = new KeyCodec();
  private final Codec<Object> values;
  private final Cache<Object, Object> node;
  private final CachePolicy policy;
  private final ConcurrentMap<String, TrimaranCache> caches = new ConcurrentHashMap<>();

  /**
   * Creates the manager and starts its embedded cache.
   *
   * @param maxBytes the memory limit for all caches combined
   */
  TrimaranCaches(Codec<Object> values, long maxBytes, CachePolicy policy) throws IOException {
    this.values = values;
    this.policy = policy;
    node =
        Cache.start(
            CacheSettings.of(keys, values).withMaxBytes(maxBytes).withDatabases(1 + MAX_CACHES));
  }

  @Override
  public TrimaranCache getCache(String name) {
    TrimaranCache existing = caches.get(name);
    return existing == null ? open(name) : existing;
  }

  private synchronized TrimaranCache open(String name) {
    TrimaranCache existing = caches.get(name);
    if (existing != null) {
      return existing;
    }
    int number = caches.size() + 1;
    if (number > MAX_CACHES) {
      throw new IllegalStateException(
          "cannot create the cache '"
              + name
              + "' because the limit of "
              + MAX_CACHES
              + " caches is reached: use fewer cache names, and distinguish entries by key"
              + " instead");
    }

    TrimaranCache opened = new TrimaranCache(name, node, number, keys, values, policy);
    caches.put(name, opened);
    return opened;
  }

  @Override
  public Collection<String> getCacheNames() {
    return List.copyOf(caches.keySet());
  }

  /** Returns the combined statistics of all caches. The values are at most one second old. */
  public CacheStats stats() {
    return node.stats();
  }

  @Override
  public void close() {
    node.close();
  }
}
