package dev.trimaran.spring.cache;

import dev.trimaran.cache.node.Cache;
import dev.trimaran.cache.node.CacheSettings;
import dev.trimaran.cache.node.Codec;
import dev.trimaran.cache.node.model.CacheStats;
import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.CacheManager;

/**
 * A {@link CacheManager} that creates each cache on first use. All caches share one memory limit.
 */
public final class TrimaranCaches implements CacheManager, AutoCloseable {

  /** The maximum number of caches. */
  static final int MAX_CACHES = 256;

  private final Codec<Object> keys = new KeyCodec();
  private final Codec<Object> values;
  private final Cache<Object, Object> node;
  private final @Nullable Duration timeToLive;
  private final Map<String, Duration> timesToLive;
  private final ConcurrentMap<String, TrimaranCache> caches = new ConcurrentHashMap<>();

  /**
   * Creates the manager and starts its embedded cache.
   *
   * @param maxBytes the memory limit for all caches combined
   * @param timeToLive the default TTL, or null if entries never expire by default
   * @param timesToLive TTL overrides, by cache name
   */
  TrimaranCaches(
      Codec<Object> values,
      long maxBytes,
      @Nullable Duration timeToLive,
      Map<String, Duration> timesToLive)
      throws IOException {
    this.values = values;
    this.timeToLive = timeToLive;
    this.timesToLive = Map.copyOf(timesToLive);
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
    Duration ttl = timesToLive.getOrDefault(name, timeToLive);
    TrimaranCache opened = new TrimaranCache(name, node.database(number, keys, values), ttl);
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
