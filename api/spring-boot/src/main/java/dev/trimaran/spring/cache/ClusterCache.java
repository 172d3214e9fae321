package dev.trimaran.spring.cache;

import dev.trimaran.base.codec.Reservations;
import dev.trimaran.client.api.Codec;
import dev.trimaran.client.api.DistributedCache;
import dev.trimaran.client.cache.CacheFailures;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.failure.TrimaranException.Rejected;
import java.util.Arrays;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A Spring cache that all instances of an application share. */
final class ClusterCache extends CacheAdapter {
  /** The codec of encoded entries, including reservations. */
  record Bytes() implements Codec<byte[]>, Reservations.Reader {
    @Override
    public byte[] encode(byte[] entry) {
      return entry;
    }

    @Override
    public byte[] decode(byte[] entry) {
      return entry;
    }
  }

  private final DistributedCache<String, byte[]> cache;
  private final DistributedCache<String, Object> byText;
  final StaleKeys stale;

  /** Takes two views of one cache: with encoded values, and with decoded values. */
  ClusterCache(
      String name,
      DistributedCache<String, byte[]> cache,
      DistributedCache<String, Object> byText,
      dev.trimaran.base.value.Codec<Object> values,
      CachePolicy policy) {
    super(name, cache, values, policy);
    this.cache = cache;
    this.byText = byText;
    stale = new StaleKeys(name, cache);
  }

  @Override
  String text(Object key) {
    return ClusterKeys.of(key);
  }

  @Override
  boolean isStale(String key) {
    return stale.contains(key);
  }

  @Override
  boolean overwrite(String key, BooleanSupplier write) {
    return stale.overwrite(key, write);
  }

  /** Falls back to two steps, because Redis before 8.4 and Valkey before 9 cannot compare. */
  @Override
  boolean replace(String key, byte[] expected, byte @Nullable [] next) {
    try {
      return super.replace(key, expected, next);
    } catch (Rejected e) {
      if (isFull(e) || !(e.is(Rejected.Reason.FAILED) || e.is(Rejected.Reason.UNSUPPORTED))) {
        throw e;
      }
    }
    if (!Arrays.equals(read(key), expected)) {
      return false;
    }
    if (next == null) {
      cache.remove(key);
    } else {
      set(key, next);
    }
    return true;
  }

  @Override
  public boolean invalidate() {
    stale.clear();
    return false;
  }

  @Override
  public DistributedCache<String, Object> getNativeCache() {
    return byText;
  }

  @Override
  boolean isFull(RuntimeException failure) {
    return failure instanceof TrimaranException known
        && (known.code().equals("CACHE_FULL") || CacheFailures.isTooLarge(known));
  }

  /** Omits the size, because counting the entries would scan the whole cluster. */
  @Override
  Map<String, LongSupplier> gauges() {
    return Map.of("trimaran.cache.near.size", () -> cache.stats().nearSize());
  }

  @Override
  Map<String, LongSupplier> counters() {
    return Map.of("trimaran.cache.near.hits", () -> cache.stats().nearHits());
  }
}
