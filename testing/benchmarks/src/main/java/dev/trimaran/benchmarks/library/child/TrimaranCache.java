package dev.trimaran.benchmarks.library.child;

import dev.trimaran.cache.node.Cache;
import dev.trimaran.cache.node.CacheSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** The embedded cache, with a memory limit. */
public final class TrimaranCache implements Function<String, @Nullable String> {

  private final Cache<String, String> cache;
  private final Duration ttl;

  public TrimaranCache(Map<String, String> entries, Duration ttl) throws IOException {
    this.ttl = ttl;
    cache = Cache.start(CacheSettings.ofStrings().withMaxBytes(16 << 20));
    cache.putAll(entries, ttl);
  }

  /** Returns a function that stores an entry. */
  public BiConsumer<String, String> writer() {
    return (key, value) -> cache.put(key, value, ttl);
  }

  /** Returns a function that reads a key, and loads the given value if the key is missing. */
  public UnaryOperator<String> loader(String value) {
    return key -> cache.getOrLoad(key, ttl, _ -> value);
  }

  @Override
  public @Nullable String apply(String key) {
    return cache.get(key).orElse(null);
  }
}
