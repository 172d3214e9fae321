package dev.trimaran.benchmarks.library.child;

import dev.trimaran.cache.node.Cache;
import dev.trimaran.cache.node.CacheSettings;
import java.io.IOException;
import java.time.Duration;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** The embedded cache, with a memory limit. */
public final class TrimaranCache implements Function<String, @Nullable String> {

  private final Cache<String, String> cache;

  public TrimaranCache(Map<String, String> entries, Duration ttl) throws IOException {
    cache = Cache.start(CacheSettings.ofStrings().withMaxBytes(64 << 20));
    cache.putAll(entries, ttl);
  }

  @Override
  public @Nullable String apply(String key) {
    return cache.get(key).orElse(null);
  }
}
