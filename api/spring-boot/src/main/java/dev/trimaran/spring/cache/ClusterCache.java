package dev.trimaran.spring.cache;

import dev.trimaran.client.api.DistributedCache;
import dev.trimaran.client.failure.TrimaranException;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.springframework.cache.support.AbstractValueAdaptingCache;

/** A Spring cache that all instances of an application share. It can store {@code null} values. */
final class ClusterCache extends AbstractValueAdaptingCache {
  private static final Executor THREADS =
      task -> Thread.ofVirtual().name("trimaran-cache-load").start(task);

  private final String name;
  private final DistributedCache<String, Object> cache;
  private final @Nullable Duration ttl;

  ClusterCache(String name, DistributedCache<String, Object> cache, @Nullable Duration ttl) {
    super(true);
    this.name = name;
    this.cache = cache;
    this.ttl = ttl;
  }

  @Override
  public String getName() {
    return name;
  }

  @Override
  public DistributedCache<String, Object> getNativeCache() {
    return cache;
  }

  @Override
  protected @Nullable Object lookup(Object key) {
    return cache
        .get(ClusterKeys.of(key))
        .filter(value -> !(value instanceof ClusterValues.Unreadable))
        .orElse(null);
  }

  @Override
  @SuppressWarnings("unchecked") // Spring's caches do not know the types of their values.
  public <T> @Nullable T get(Object key, Callable<T> loader) {
    String text = ClusterKeys.of(key);
    Function<String, Object> load =
        unused -> {
          try {
            return toStoreValue(loader.call());
          } catch (Exception e) {
            if (e instanceof InterruptedException || e.getCause() instanceof InterruptedException) {
              Thread.currentThread().interrupt(); // Lets a waiting caller load the value instead.
            }
            throw new ValueRetrievalException(key, loader, e);
          }
        };
    Object value = getOrLoad(text, load);
    if (value instanceof ClusterValues.Unreadable) {
      cache.remove(text);
      value = getOrLoad(text, load);
    }
    // During a deployment, an older instance can store its own format again at any time.
    return (T) fromStoreValue(value instanceof ClusterValues.Unreadable ? load.apply(text) : value);
  }

  private Object getOrLoad(String key, Function<String, Object> load) {
    return ttl == null ? cache.getOrLoad(key, load) : cache.getOrLoad(key, ttl, load);
  }

  @Override
  public CompletableFuture<?> retrieve(Object key) {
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
    try {
      if (ttl == null) {
        cache.put(ClusterKeys.of(key), toStoreValue(value));
      } else {
        cache.put(ClusterKeys.of(key), toStoreValue(value), ttl);
      }
    } catch (TrimaranException e) {
      if (!e.code().equals("CACHE_FULL")) {
        throw e;
      }
      evict(key); // The cached method has succeeded, but any previous value is stale.
    }
  }

  @Override
  public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
    String text = ClusterKeys.of(key);
    Object stored = toStoreValue(value);
    while (!(ttl == null
        ? cache.putIfAbsent(text, stored)
        : cache.putIfAbsent(text, stored, ttl))) {
      Object existing = cache.get(text).orElse(null);
      if (existing instanceof ClusterValues.Unreadable) {
        cache.remove(text);
      } else if (existing != null) {
        return toValueWrapper(existing);
      }
    }
    return null;
  }

  @Override
  public void evict(Object key) {
    evictIfPresent(key);
  }

  @Override
  public boolean evictIfPresent(Object key) {
    return cache.remove(ClusterKeys.of(key));
  }

  @Override
  public void clear() {
    cache.clear();
  }
}
