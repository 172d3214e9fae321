package dev.trimaran.events.node.memory;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * A cache that evicts values that were not used recently, by the second-chance algorithm. This
 * class is thread-safe. A hit takes no lock, so the thread that applies commands does not queue
 * behind the virtual threads of readers.
 */
public final class LruCache<K, V> implements AutoCloseable {

  /** The map's entry, a small key, and the object headers of a value. */
  private static final int ENTRY_BYTES = 176;

  private static final class Sized<V> {
    final V value;
    final long bytes;
    volatile boolean isUsed;

    Sized(V value, long bytes) {
      this.value = value;
      this.bytes = bytes;
    }
  }

  private final Map<K, Sized<V>> values = new ConcurrentHashMap<>();

  /** The keys of {@link #values}, starting with the next candidate for eviction. */
  private final Deque<K> order = new ArrayDeque<>();

  private final CacheShare share;
  private long bytes;

  public LruCache(CacheShare share) {
    this.share = share;
  }

  public @Nullable V get(K key) {
    Sized<V> found = values.get(key);
    if (found == null) {
      return null;
    }
    if (!found.isUsed) {
      found.isUsed = true;
    }
    return found.value;
  }

  /**
   * Adds or replaces a value, unless it is larger than the cache.
   *
   * @param contentBytes the size of the strings and arrays in the key and the value
   */
  public synchronized void put(K key, V value, long contentBytes) {
    long size = ENTRY_BYTES + contentBytes;
    long limit = share.limitBytes();
    if (size <= limit) {
      evictBeyond(limit - size);
      Sized<V> previous = values.put(key, new Sized<>(value, size));
      if (previous == null) {
        order.add(key);
      }
      bytes += size - (previous == null ? 0 : previous.bytes);
      share.publish(bytes);
    }
  }

  /** Evicts what exceeds the current share. */
  public synchronized void trim() {
    evictBeyond(share.limitBytes());
    share.publish(bytes);
  }

  private void evictBeyond(long limit) {
    for (int chances = order.size(); bytes > limit; chances--) {
      K key = order.remove();
      Sized<V> oldest = Objects.requireNonNull(values.get(key));
      if (oldest.isUsed && chances > 0) {
        oldest.isUsed = false;
        order.add(key);
      } else {
        values.remove(key);
        bytes -= oldest.bytes;
      }
    }
  }

  public synchronized void clear() {
    values.clear();
    order.clear();
    bytes = 0;
    share.publish(0);
  }

  @Override
  public synchronized void close() {
    clear();
    share.close();
  }
}
