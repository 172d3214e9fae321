package dev.trimaran.benchmarks.competitors;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Caffeine, with a size limit and expiry. */
public final class CaffeineCache implements Function<String, @Nullable String> {

  private final Cache<String, String> cache;

  public CaffeineCache(Map<String, String> entries, Duration ttl) {
    cache = Caffeine.newBuilder().maximumSize(10L * entries.size()).expireAfterWrite(ttl).build();
    cache.putAll(entries);
  }

  @Override
  public @Nullable String apply(String key) {
    return cache.getIfPresent(key);
  }
}
