package dev.trimaran.spring.cache;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.context.properties.source.InvalidConfigurationPropertyValueException;
import org.springframework.util.unit.DataSize;

/**
 * Properties for Spring caches backed by the embedded or the distributed cache.
 *
 * @param maxSize Maximum memory for all local caches combined. Defaults to a quarter of the maximum
 *     heap size.
 * @param timeToLive Time to live for entries of caches that do not set their own. By default,
 *     entries do not expire.
 * @param caches Settings for individual caches, by cache name.
 * @param distributed Whether the caches are stored in the cluster. Defaults to true if the
 *     trimaran.cluster properties name a cluster with a cache.
 * @param replaceProvider Whether to replace a cache provider that the application has set up, such
 *     as Redis or JCache. The provider's settings do not apply.
 * @param transactionAware Whether puts and evictions inside a transaction wait for its commit.
 * @param failOnUncacheable Whether a key or value that cannot be cached fails the call, instead of
 *     causing a warning. Intended for tests.
 * @param jsonCopy Whether entries of distributed caches also hold their value in JSON, so that
 *     DistributedCache can read them.
 */
@ConfigurationProperties(prefix = "trimaran.cache", ignoreUnknownFields = false)
record CacheProperties(
    @Nullable DataSize maxSize,
    @Nullable Duration timeToLive,
    @DefaultValue Map<String, One> caches,
    @Nullable Boolean distributed,
    @DefaultValue("false") boolean replaceProvider,
    @DefaultValue("false") boolean transactionAware,
    @DefaultValue("false") boolean failOnUncacheable,
    @DefaultValue("true") boolean jsonCopy) {

  /**
   * Settings for one cache.
   *
   * @param timeToLive Time to live for entries of this cache.
   * @param type Class of the values of a distributed cache that no annotated method names.
   * @param quorumReads Whether reads from a distributed cache are linearizable.
   * @param nearCache Keeps recently read values of a distributed cache in this process.
   */
  record One(
      @Nullable Duration timeToLive,
      @Nullable Class<?> type,
      @DefaultValue("false") boolean quorumReads,
      @Nullable Near nearCache) {}

  /**
   * Settings for a near cache.
   *
   * @param maxAge Maximum age of an entry in the near cache. Enables the near cache.
   * @param maxEntries Maximum number of entries in the near cache. Defaults to 10000.
   */
  record Near(@Nullable Duration maxAge, @Nullable Long maxEntries) {}

  void checkTimesToLive() {
    checkTtl("time-to-live", timeToLive);
    caches.forEach((name, one) -> checkTtl("caches." + name + ".time-to-live", one.timeToLive()));
  }

  static void checkTtl(String property, @Nullable Duration ttl) {
    if (ttl != null && !ttl.isPositive()) {
      throw invalid(
          property,
          ttl,
          "the time to live must be positive; omit it for entries that never expire");
    }
  }

  static RuntimeException invalid(String property, Object value, String reason) {
    return new InvalidConfigurationPropertyValueException(
        "trimaran.cache." + property, value, reason);
  }
}
