package dev.trimaran.events.node.memory;

import java.util.LinkedHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A cache that evicts the least recently used values beyond its share. This class is thread-safe.
 */
public final class LruCache<K, V> implements AutoCloseable {

  /** The map's entry, a small key, and the object headers of a value. */
  private static final int ENTRY_BYTES = 176;

  private record Sized<V>(V value, long bytes) {}

  private final LinkedHashMap<K, Sized<V>> values = new LinkedHashMap<>(16, 0.75f, true);
  private final CacheShare share;
  private long bytes;

  public LruCache(CacheShare share) {
    this.share = share;
  }

  public synchronized @Nullable V get(K key) {
    Sized<V> found = values.get(key);
    return found == null ? null : found.value;
  }

  /**
   * Adds or replaces a value, unless it is larger than the cache.
   *
   * @param contentBytes the size of the strings and arrays in the key and the value
   */
  public synchronized void put(K key, V value, long contentBytes) {
    long size = ENTRY_BYTES + contentBytes;
    if (size <= share.limitBytes()) {
      Sized<V> previous = values.put(key, new Sized<>(value, size));
      bytes += size - (previous == null ? 0 : previous.bytes);
      trim();
    }
  }

  /** Evicts what exceeds the current share. */
  public synchronized void trim() {
    long limit = share.limitBytes();
    while (bytes > limit) {
      bytes -= values.pollFirstEntry().getValue().bytes;
    }
    share.publish(bytes);
  }

  public synchronized void clear() {
    values.clear();
    bytes = 0;
    share.publish(0);
  }

  @Override
  public synchronized void close() {
    clear();
    share.close();
  }
}
