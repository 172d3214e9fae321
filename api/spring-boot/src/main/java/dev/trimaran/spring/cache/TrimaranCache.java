package dev.trimaran.spring.cache;

import static dev.trimaran.cache.node.Codec.bytes;
import static dev.trimaran.cache.node.Codec.strings;

import dev.trimaran.base.codec.Reservations;
import dev.trimaran.base.value.Codec;
import dev.trimaran.cache.node.Cache;
import dev.trimaran.cache.node.CacheFullException;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A Spring cache that stores its entries in one numbered database of an embedded Trimaran cache.
 */
public final class TrimaranCache extends CacheAdapter {
  private final Cache<Object, Object> cache;
  private final KeyCodec keys;

  /** Hides reservations from the native cache, which takes a decoded null for a miss. */
  private record NativeValues(Codec<Object> values) implements Codec<Object> {
    @Override
    public byte[] encode(Object value) {
      return values.encode(value);
    }

    @Override
    @SuppressWarnings("NullAway")
    public Object decode(byte[] entry) {
      return Reservations.isReservation(entry) ? null : values.decode(entry);
    }
  }

  TrimaranCache(
      String name,
      Cache<?, ?> node,
      int database,
      KeyCodec keys,
      Codec<Object> values,
      CachePolicy policy) {
    super(name, node.database(database, strings(), bytes()), values, policy);
    this.keys = keys;
    cache = node.database(database, keys, new NativeValues(values));
  }

  @Override
  String text(Object key) {
    return keys.textOf(key);
  }

  @Override
  public Cache<Object, Object> getNativeCache() {
    return cache;
  }

  @Override
  boolean isFull(RuntimeException failure) {
    return failure instanceof CacheFullException;
  }

  @Override
  Map<String, LongSupplier> gauges() {
    return Map.of(AdapterMeters.SIZE, cache::size);
  }

  /** Answers on the calling thread, because a lookup sends no request. */
  @Override
  public @Nullable CompletableFuture<?> retrieve(Object key) {
    ValueWrapper found = retrieveNow(key);
    return found == null ? null : CompletableFuture.completedFuture(found);
  }

  @Override
  public boolean invalidate() {
    boolean hadEntries = cache.size() > 0;
    cache.clear();
    return hadEntries;
  }
}
