package dev.trimaran.spring.cache;

import dev.trimaran.cache.node.Cache;
import dev.trimaran.cache.node.CacheFullException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.support.AbstractValueAdaptingCache;

/**
 * A Spring cache that stores its entries in one numbered database of an embedded Trimaran cache. It
 * can store {@code null} values. If several threads request the same missing key with a loader, as
 * {@code @Cacheable(sync = true)} does, only one of them runs the loader.
 */
public final class TrimaranCache extends AbstractValueAdaptingCache {

  private static final Logger LOG = LoggerFactory.getLogger(TrimaranCache.class);

  private static final Executor THREADS = Thread.ofVirtual().name("cache-load")::start;

  private final String name;
  private final Cache<Object, Object> cache;
  private final Optional<Duration> timeToLive;
  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();
  private final LongAdder puts = new LongAdder();

  TrimaranCache(String name, Cache<Object, Object> cache, @Nullable Duration timeToLive) {
    super(true);
    this.name = name;
    this.cache = cache;
    this.timeToLive = Optional.ofNullable(timeToLive);
  }

  @Override
  public String getName() {
    return name;
  }

  @Override
  public Cache<Object, Object> getNativeCache() {
    return cache;
  }

  /** Returns the number of lookups that found a value. */
  public long hits() {
    return hits.sum();
  }

  /** Returns the number of lookups that found no value. */
  public long misses() {
    return misses.sum();
  }

  /** Returns the number of values stored, including values produced by loaders. */
  public long puts() {
    return puts.sum();
  }

  @Override
  protected @Nullable Object lookup(Object key) {
    Optional<Object> found = cache.get(key);
    (found.isPresent() ? hits : misses).increment();
    return found.orElse(null);
  }

  /**
   * Wraps a loader's exception, which may be checked, so that it can propagate through the embedded
   * cache's API.
   */
  private static final class LoadFailure extends RuntimeException {
    private static final long serialVersionUID = 1;

    LoadFailure(Throwable cause) {
      super(cause);
    }
  }

  @Override
  @SuppressWarnings("unchecked") // Spring's caches do not know the types of their values.
  public <T> @Nullable T get(Object key, Callable<T> loader) {
    AtomicBoolean loaderCalled = new AtomicBoolean();
    Function<Object, Object> load =
        unused -> {
          loaderCalled.set(true);
          try {
            return toStoreValue(loader.call());
          } catch (Exception e) {
            throw new LoadFailure(e);
          }
        };
    try {
      Object value =
          timeToLive.isPresent()
              ? cache.getOrLoad(key, timeToLive.get(), load)
              : cache.getOrLoad(key, load);
      if (loaderCalled.get()) {
        puts.increment();
      }
      return (T) fromStoreValue(value);
    } catch (LoadFailure e) {
      throw new ValueRetrievalException(key, loader, e.getCause());
    } finally {
      (loaderCalled.get() ? misses : hits).increment();
    }
  }

  @Override
  public @Nullable CompletableFuture<?> retrieve(Object key) {
    ValueWrapper found = get(key);
    return found == null ? null : CompletableFuture.completedFuture(found);
  }

  @Override
  public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
    return CompletableFuture.supplyAsync(
        () -> {
          try {
            return get(key, () -> loader.get().join());
          } catch (ValueRetrievalException e) {
            throw e.getCause() instanceof CompletionException cause ? cause : e;
          }
        },
        THREADS);
  }

  @Override
  public void put(Object key, @Nullable Object value) {
    Object stored = toStoreValue(value);
    try {
      timeToLive.ifPresentOrElse(
          time -> cache.put(key, stored, time), () -> cache.put(key, stored));
      puts.increment();
    } catch (CacheFullException e) {
      logNotCached(e);
      cache.remove(key); // The previous value is stale.
    }
  }

  /**
   * Logs that a value could not be stored. The exception is not rethrown, because a full cache must
   * not make the {@code @Cacheable} method fail.
   */
  private void logNotCached(CacheFullException cause) {
    LOG.warn("cannot store a value in the cache '{}': {}", getName(), cause.getMessage());
  }

  @Override
  public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
    Object stored = toStoreValue(value);
    while (true) {
      boolean inserted;
      try {
        inserted =
            timeToLive.isPresent()
                ? cache.putIfAbsent(key, stored, timeToLive.get())
                : cache.putIfAbsent(key, stored);
      } catch (CacheFullException e) {
        logNotCached(e);
        return toValueWrapper(cache.get(key).orElse(null));
      }
      if (inserted) {
        puts.increment();
        return null;
      }
      ValueWrapper existing = toValueWrapper(cache.get(key).orElse(null));
      if (existing != null) { // Null means that the entry was just removed, so try again.
        return existing;
      }
    }
  }

  @Override
  public void evict(Object key) {
    cache.remove(key);
  }

  @Override
  public boolean evictIfPresent(Object key) {
    return cache.remove(key);
  }

  @Override
  public void clear() {
    cache.clear();
  }

  @Override
  public boolean invalidate() {
    boolean hadEntries = cache.size() > 0;
    cache.clear();
    return hadEntries;
  }
}
