package dev.trimaran.spring.cache;

import dev.trimaran.base.value.KeyValueCache;
import dev.trimaran.spring.graph.UncacheableException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.support.AbstractValueAdaptingCache;

/**
 * A Spring cache in the embedded or the distributed cache. It can store {@code null} values. If
 * several callers request the same missing key with a loader, as {@code @Cacheable(sync = true)}
 * does, only one of them runs the loader.
 */
public abstract class CacheAdapter extends AbstractValueAdaptingCache {
  /** The decoded form of an entry that another version of the application has written. */
  static final Object UNREADABLE = new Object();

  private static final Logger LOG = LoggerFactory.getLogger(CacheAdapter.class);
  private static final Executor THREADS =
      task -> Thread.ofVirtual().name("trimaran-cache-load").start(task);

  final Uncacheables uncacheables;
  private final String name;
  private final KeyValueCache<Object, Object> cache;
  private final @Nullable Duration ttl;
  private final boolean isTransactionAware;
  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();
  private final LongAdder puts = new LongAdder();
  private final AtomicBoolean hasWarnedFull = new AtomicBoolean();

  /** The cache's codecs throw an {@link UncacheableException} for what they cannot keep. */
  CacheAdapter(String name, KeyValueCache<Object, Object> cache, CachePolicy policy) {
    super(true);
    this.name = name;
    this.cache = cache;
    ttl = policy.ttl(name);
    isTransactionAware = policy.properties().transactionAware();
    uncacheables = new Uncacheables(name, policy);
  }

  /** Returns whether a write failed because the cache has no room for it. */
  abstract boolean isFull(RuntimeException failure);

  /** Returns whether the entry of a key must not be used, because a change of it has failed. */
  boolean isStale(Object key) {
    return false;
  }

  /** Returns the gauges that this kind of cache can read without a request, by meter name. */
  abstract Map<String, LongSupplier> gauges();

  /** Returns the counters that only this kind of cache has, by meter name. */
  Map<String, LongSupplier> counters() {
    return Map.of();
  }

  @Override
  public String getName() {
    return name;
  }

  /** Returns the number of lookups that found a value. */
  public long hits() {
    return hits.sum();
  }

  /** Returns the number of lookups that found no usable value. */
  public long misses() {
    return misses.sum();
  }

  /** Returns the number of values stored, including values produced by loaders. */
  public long puts() {
    return puts.sum();
  }

  @Override
  protected @Nullable Object lookup(Object key) {
    Object found;
    try {
      found =
          isStale(key) ? null : cache.get(key).filter(value -> value != UNREADABLE).orElse(null);
    } catch (UncacheableException e) {
      found = null; // The write that follows reports the key.
    }
    (found == null ? misses : hits).increment();
    return found;
  }

  @Override
  @SuppressWarnings("unchecked") // Spring's caches do not know the types of their values.
  public <T> @Nullable T get(Object key, Callable<T> loader) {
    var load = new Load(loader);
    if (isStale(key)) {
      misses.increment();
      return (T) fromStoreValue(load.apply(key));
    }
    if (!waitsForCommit()) {
      return (T) fromStoreValue(loadOnce(key, load));
    }
    // The loader can see uncommitted data, so other callers must not receive its result.
    Object value = lookup(key);
    if (value == null) {
      value = load.apply(key);
      put(key, value);
    }
    return (T) fromStoreValue(value);
  }

  private Object loadOnce(Object key, Load load) {
    try {
      Object value = getOrLoad(key, load);
      if (value == UNREADABLE) {
        cache.remove(key);
        value = getOrLoad(key, load);
      }
      puts.add(load.hasRun ? 1 : 0);
      // During a deployment, another version can store its own format again at any time.
      return load.hasRun || value == UNREADABLE ? load.apply(key) : value;
    } catch (UncacheableException e) {
      // This also reaches the callers that waited for the loader, and each then runs its own.
      Object value = load.apply(key);
      uncacheables.report(value, e);
      return value;
    } finally {
      (load.hasRun ? misses : hits).increment();
    }
  }

  private Object getOrLoad(Object key, Load load) {
    return ttl == null ? cache.getOrLoad(key, load) : cache.getOrLoad(key, ttl, load);
  }

  /** Runs a loader at most once. Its caller gets the original result, such as a managed entity. */
  private final class Load implements Function<Object, Object> {
    private final Callable<?> loader;
    private boolean hasRun;
    private @Nullable Object result;

    Load(Callable<?> loader) {
      this.loader = loader;
    }

    @Override
    public Object apply(Object key) {
      try {
        hasRun = true;
        if (result == null) {
          result = toStoreValue(loader.call());
        }
        return result;
      } catch (Exception e) {
        if (e instanceof InterruptedException || e.getCause() instanceof InterruptedException) {
          Thread.currentThread().interrupt(); // Lets a waiting caller load the value instead.
        }
        throw new ValueRetrievalException(key, loader, e);
      }
    }
  }

  @Override
  public @Nullable CompletableFuture<?> retrieve(Object key) {
    return async(() -> get(key));
  }

  @Override
  public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
    return async(() -> get(key, () -> loader.get().get()));
  }

  /**
   * Fails the future with the original exception, which Spring passes to the caller or to its error
   * handler.
   */
  private static <T> CompletableFuture<T> async(Supplier<@Nullable T> call) {
    CompletableFuture<T> result = new CompletableFuture<>();
    THREADS.execute(() -> {
      try {
        result.complete(call.get());
      } catch (ValueRetrievalException e) {
        result.completeExceptionally(
            e.getCause() instanceof ExecutionException failed ? failed.getCause() : e.getCause());
      } catch (RuntimeException | Error e) {
        result.completeExceptionally(e);
      }
    });
    return result;
  }

  @Override
  public void put(Object key, @Nullable Object value) {
    change(() -> store(key, toStoreValue(value)));
  }

  void store(Object key, Object value) {
    try {
      if (ttl == null) {
        cache.put(key, value);
      } else {
        cache.put(key, value, ttl);
      }
      puts.increment();
    } catch (RuntimeException e) {
      if (e instanceof UncacheableException || isFull(e)) {
        evictIfPresent(key); // The cached method has succeeded, so any previous value is stale.
      }
      reportNotStored(value, e);
    }
  }

  private void reportNotStored(Object value, RuntimeException failure) {
    if (failure instanceof UncacheableException uncacheable) {
      uncacheables.report(value, uncacheable);
    } else if (!isFull(failure)) {
      throw failure;
    } else if (!hasWarnedFull.getAndSet(true)) {
      LOG.warn("cannot store a value in the cache '{}': {}", name, failure.getMessage());
    }
  }

  @Override
  public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
    if (isStale(key)) {
      evictIfPresent(key);
    }
    Object stored = toStoreValue(value);
    try {
      while (!(ttl == null
          ? cache.putIfAbsent(key, stored)
          : cache.putIfAbsent(key, stored, ttl))) {
        Object existing = cache.get(key).orElse(null);
        if (existing == UNREADABLE) {
          cache.remove(key);
        } else if (existing != null) {
          return toValueWrapper(existing);
        }
      }
      puts.increment();
      return null;
    } catch (RuntimeException e) {
      reportNotStored(stored, e);
      return get(key);
    }
  }

  @Override
  public void evict(Object key) {
    change(() -> evictIfPresent(key));
  }

  @Override
  public boolean evictIfPresent(Object key) {
    try {
      return cache.remove(key);
    } catch (UncacheableException e) {
      return false; // Such a key never has an entry.
    }
  }

  @Override
  public void clear() {
    change(this::invalidate);
  }

  @Override
  public boolean invalidate() {
    cache.clear();
    return false;
  }

  private boolean waitsForCommit() {
    return isTransactionAware && AfterCommit.isInTransaction();
  }

  private void change(Runnable change) {
    if (waitsForCommit()) {
      AfterCommit.run(change);
    } else {
      change.run();
    }
  }
}
