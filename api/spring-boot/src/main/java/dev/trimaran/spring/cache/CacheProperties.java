package dev.trimaran.spring.cache;

import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * Properties for Spring caches backed by the embedded cache.
 *
 * @param maxSize Maximum memory for all caches combined. Defaults to a quarter of the maximum heap
 *     size.
 * @param timeToLive Time to live for entries of caches that do not set their own. By default,
 *     entries never expire.
 * @param caches Settings for individual caches, by cache name.
 */
@ConfigurationProperties(prefix = "trimaran.cache", ignoreUnknownFields = false)
record CacheProperties(
    @Nullable DataSize maxSize,
    @Nullable Duration timeToLive,
    @DefaultValue Map<String, One> caches) {

  /**
   * Settings for one cache.
   *
   * @param timeToLive Time to live for entries of this cache.
   */
  record One(@Nullable Duration timeToLive) {}
}
