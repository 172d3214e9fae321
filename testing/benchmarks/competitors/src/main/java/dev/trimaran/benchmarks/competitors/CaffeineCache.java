package dev.trimaran.benchmarks.competitors;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.time.Duration;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Caffeine, with a size limit and expiry. */
public final class CaffeineCache implements Function<String, @Nullable String> {

  private final Cache<String, String> cache;

  public CaffeineCache(Map<String, String> entries, Duration ttl) {
    cache = Caffeine.newBuilder().maximumSize(10L * entries.size()).expireAfterWrite(ttl).build();
    cache.putAll(entries);
  }

  /** Returns a function that stores an entry. */
  public BiConsumer<String, String> writer() {
    return cache::put;
  }

  /** Returns a function that reads a key, and loads the given value if the key is missing. */
  public UnaryOperator<String> loader(String value) {
    return key -> cache.get(key, _ -> value);
  }

  @Override
  public @Nullable String apply(String key) {
    return cache.getIfPresent(key);
  }
}
