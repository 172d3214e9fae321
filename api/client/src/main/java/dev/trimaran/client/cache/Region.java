package dev.trimaran.client.cache;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.client.api.CacheOptions;
import dev.trimaran.client.api.CacheStatistics;
import java.util.Arrays;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import org.jspecify.annotations.Nullable;

/**
 * What all views of one named cache share within a client: the key prefix, near caches and
 * statistics.
 */
final class Region {
  final byte[] prefix;
  final LoadMarkers markers;
  final LongAdder remoteHits = new LongAdder();
  final LongAdder nearHits = new LongAdder();
  final LongAdder misses = new LongAdder();
  final LongAdder loads = new LongAdder();
  final LongAdder puts = new LongAdder();
  final LongAdder removals = new LongAdder();

  private final Map<CacheOptions, NearCache> nearCaches = new ConcurrentHashMap<>();

  Region(Key prefix) {
    this.prefix = prefix.bytes;
    markers = new LoadMarkers(prefix.bytes);
  }

  /** Returns the key on the server. */
  byte[] name(Key key) {
    byte[] name = Arrays.copyOf(prefix, prefix.length + key.bytes.length);
    System.arraycopy(key.bytes, 0, name, prefix.length, key.bytes.length);
    return name;
  }

  /** The inverse of {@link #name}. */
  Key key(byte[] name) {
    return new Key(Arrays.copyOfRange(name, prefix.length, name.length));
  }

  /** Returns the {@code SCAN} pattern for the keys that begin with {@code start}. */
  String pattern(String start) {
    return new String(prefix, UTF_8).replaceAll("[\\\\*?\\[\\]]", "\\\\$0") + start + "*";
  }

  @Nullable NearCache nearCache(CacheOptions options) {
    return options.nearCacheSize() == 0
        ? null
        : nearCaches.computeIfAbsent(
            options,
            _ ->
                new NearCache(
                    options.nearCacheSize(), options.nearCacheMaxAge(), System::nanoTime));
  }

  void invalidate(Key key) {
    nearCaches.values().forEach(near -> near.invalidate(key));
  }

  void invalidateAll() {
    nearCaches.values().forEach(NearCache::clear);
  }

  CacheStatistics statistics() {
    long near = nearHits.sum();
    return new CacheStatistics(
        near + remoteHits.sum(),
        misses.sum(),
        near,
        loads.sum(),
        puts.sum(),
        removals.sum(),
        nearCaches.values().stream().mapToLong(NearCache::size).sum());
  }
}
