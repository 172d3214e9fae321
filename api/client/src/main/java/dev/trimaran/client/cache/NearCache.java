package dev.trimaran.client.cache;

import com.github.benmanes.caffeine.cache.Caffeine;
import dev.trimaran.base.value.Codec;
import java.time.Duration;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Recently read values. A reader reserves its key before it sends the read, and the reply replaces
 * only that reservation. An invalidation removes the reservation, so it wins even if it is
 * processed before the reply. This class is thread-safe.
 */
final class NearCache {
  private static final Set<Class<?>> IMMUTABLE =
      Set.of(String.class, Long.class, Integer.class, Double.class, Boolean.class, UUID.class);

  sealed interface Entry {}

  /**
   * Concurrent readers share a reservation. If each replaced the last, a hot key would never be
   * stored.
   */
  private static final class Reservation implements Entry {}

  /** A read that is about to be sent. */
  record Read(Key key, Entry reservation, long sentNanos) {}

  private record Decoded(Codec<?> codec, Object value) {}

  private static final class Value implements Entry {
    final byte[] bytes;
    final long expiryNanos;
    volatile @Nullable Decoded shared;

    Value(byte[] bytes, long expiryNanos) {
      this.bytes = bytes;
      this.expiryNanos = expiryNanos;
    }
  }

  private final Map<Key, Entry> entries;
  private final long maxAgeNanos;
  private final LongSupplier nanoTime;

  NearCache(long maxEntries, Duration maxAge, LongSupplier nanoTime) {
    entries =
        Caffeine.newBuilder()
            .executor(Runnable::run)
            .maximumWeight(maxEntries)
            .weigher((Key key, Entry entry) -> entry instanceof Value ? 1 : 0)
            .build()
            .asMap();
    maxAgeNanos = maxAge.toNanos();
    this.nanoTime = nanoTime;
  }

  @SuppressWarnings("unchecked") // The same codec has decoded the shared value.
  <V> @Nullable V get(Key key, Codec<V> codec) {
    if (!(entries.get(key) instanceof Value entry)
        || nanoTime.getAsLong() - entry.expiryNanos >= 0) {
      return null;
    }
    Decoded shared = entry.shared;
    if (shared != null && shared.codec().equals(codec)) {
      return (V) shared.value();
    }
    V value = codec.decode(entry.bytes.clone()); // A codec may return or wrap its argument.
    if (IMMUTABLE.contains(value.getClass())) {
      entry.shared = new Decoded(codec, value);
    }
    return value;
  }

  Read reserve(Key key) {
    var own = new Key(key.bytes.clone());
    Entry reservation =
        entries.compute(own, (_, last) -> last instanceof Reservation ? last : new Reservation());
    return new Read(own, reservation, nanoTime.getAsLong());
  }

  /**
   * Stores a reply. The TTL is that of {@code PTTL}: -1 for none, and up to a millisecond too long.
   */
  void complete(Read read, byte[] value, long ttlMs) {
    long age =
        ttlMs == -1 ? maxAgeNanos : Math.min(maxAgeNanos, TimeUnit.MILLISECONDS.toNanos(ttlMs - 1));
    entries.replace(
        read.key(), read.reservation(), new Value(value.clone(), read.sentNanos() + age));
  }

  /** Removes the reservation if no reply has replaced it. */
  void release(Read read) {
    entries.remove(read.key(), read.reservation());
  }

  void invalidate(Key key) {
    entries.remove(key);
  }

  void clear() {
    entries.clear();
  }

  long size() {
    return entries.size();
  }
}
