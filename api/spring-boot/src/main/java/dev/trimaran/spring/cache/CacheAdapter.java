package dev.trimaran.spring.cache;

import dev.trimaran.base.codec.Reservations;
import dev.trimaran.base.value.Codec;
import dev.trimaran.base.value.KeyValueCache;
import dev.trimaran.spring.graph.GraphCodec;
import dev.trimaran.spring.graph.UncacheableException;
import java.time.Duration;
import java.util.Arrays;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.cache.support.AbstractValueAdaptingCache;
import org.springframework.cache.support.SimpleValueWrapper;

/**
 * A Spring cache in the embedded or the distributed cache. It can store {@code null} values. If
 * several callers request the same missing key with a loader, as {@code @Cacheable(sync = true)}
 * does, only one of them runs the loader.
 */
public abstract class CacheAdapter extends AbstractValueAdaptingCache {
  /** The decoded form of an entry that another version of the application has written. */
  static final Object UNREADABLE = new Object();

  private static final Logger LOG = LoggerFactory.getLogger(CacheAdapter.class);
  private static final Duration RESERVATION_TTL = Duration.ofMinutes(10);
  private static final Duration INTERIM_TTL = Duration.ofSeconds(10);
  static final Executor THREADS =
      task -> Thread.ofVirtual().name("trimaran-cache-load").start(task);

  final Uncacheables uncacheables;

  /**
   * For each key, the number of open transactions that may be computing its value in a future.
   * Spring puts that value on the future's thread, where no transaction is visible.
   */
  final Map<String, Integer> awaited = new ConcurrentHashMap<>();

  private final String name;
  private final KeyValueCache<String, byte[]> entries;
  private final Codec<Object> values;
  private final GraphCodec graphs;
  private final @Nullable Duration ttl;
  private final boolean isTransactionAware;
  private final LongAdder hits = new LongAdder();
  private final LongAdder misses = new LongAdder();
  private final LongAdder puts = new LongAdder();
  private final AtomicBoolean hasWarnedUnreadable = new AtomicBoolean();
  private final AtomicBoolean hasWarnedFull = new AtomicBoolean();

  /** The codec throws an {@link UncacheableException} for a value that it cannot copy. */
  CacheAdapter(
      String name,
      KeyValueCache<String, byte[]> entries,
      Codec<Object> values,
      CachePolicy policy) {
    super(true);
    this.name = name;
    this.entries = entries;
    this.values = values;
    graphs = policy.types().graphs;
    ttl = policy.ttl(name);
    isTransactionAware = policy.properties().transactionAware();
    uncacheables = new Uncacheables(name, policy);
  }

  /** Returns whether a request failed because the cache has no room for its value. */
  abstract boolean isFull(RuntimeException failure);

  /** Returns whether the entry of a key must not be used, because a change of it has failed. */
  boolean isStale(String key) {
    return false;
  }

  /** Runs a write that replaces or removes the value of a key. */
  boolean overwrite(String key, BooleanSupplier write) {
    return write.getAsBoolean();
  }

  /** Returns the key of an entry, or throws an {@link UncacheableException}. */
  abstract String text(Object key);

  /** Copies a value, or throws an {@link UncacheableException}. */
  byte[] encode(Object value) {
    return values.encode(value);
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

  /** Returns null for a key that never has an entry. Only a write reports such a key. */
  private @Nullable String textOrNull(Object key) {
    try {
      return text(key);
    } catch (UncacheableException e) {
      return null;
    }
  }

  private @Nullable PendingChanges transaction() {
    return isTransactionAware ? AfterCommit.changesOf(this) : null;
  }

  @Override
  protected @Nullable Object lookup(Object key) {
    return find(textOrNull(key), transaction());
  }

  private @Nullable Object find(@Nullable String key, @Nullable PendingChanges transaction) {
    Object found = null;
    if (key != null) {
      try {
        found = decode(transaction == null ? read(key) : transaction.view(key, read(key)));
      } catch (RuntimeException e) {
        tolerateFull(e);
      }
      if (found == null && transaction != null) {
        transaction.recordMiss(key);
      }
    }
    (found == null ? misses : hits).increment();
    return found;
  }

  byte @Nullable [] read(String key) {
    return isStale(key) ? null : entries.get(key).orElse(null);
  }

  private @Nullable Object decode(byte @Nullable [] entry) {
    if (entry == null || Reservations.isReservation(entry)) {
      return null;
    }
    try {
      Object value = values.decode(entry);
      return value == UNREADABLE ? null : value;
    } catch (RuntimeException e) {
      boolean isFirst = !hasWarnedUnreadable.getAndSet(true);
      if (isFirst) {
        LOG.warn("Some entries of the cache '{}' cannot be decoded, and count as misses", name, e);
      }
      return null;
    }
  }

  @Override
  public <T> @Nullable T get(Object key, @Nullable Class<T> type) {
    if (type != null) {
      graphs.declare(type);
    }
    return super.get(key, type);
  }

  @Override
  @SuppressWarnings("unchecked") // Spring's caches do not know the types of their values.
  public <T> @Nullable T get(Object key, Callable<T> loader) {
    var load = new Load(key, loader);
    String text = textOrNull(key);
    PendingChanges transaction = transaction();
    if (text == null || transaction == null || transaction.sharesLoads(text)) {
      return (T) fromStoreValue(loadShared(text, load));
    }
    Object value = find(text, transaction);
    if (value == null) {
      CompletableFuture<Optional<byte[]>> copy = transaction.beginLoad(text);
      try {
        value = load.run();
        copy.complete(copyOf(value));
      } finally {
        copy.complete(Optional.empty());
      }
    }
    return (T) fromStoreValue(value);
  }

  private Optional<byte[]> copyOf(Object value) {
    try {
      return Optional.of(encode(value));
    } catch (UncacheableException e) {
      uncacheables.report(value, e);
      return Optional.empty();
    }
  }

  private Object loadShared(@Nullable String text, Load load) {
    try {
      String key = text == null ? text(load.key) : text; // Throws the reason for a missing text.
      // During a deployment, another version can store its own format again at any time.
      for (int attempt = 0; attempt < 2 && !isStale(key); attempt++) {
        byte[] entry = getOrLoad(key, load);
        if (load.hasRun) {
          puts.increment();
          break;
        }
        Object value = decode(entry);
        if (value != null) {
          return value;
        }
        replace(key, entry, null);
      }
      return load.run();
    } catch (UncacheableException e) {
      // This also reaches the callers that waited for the loader, and each then runs its own.
      Object value = load.run();
      uncacheables.report(value, e);
      return value;
    } catch (RuntimeException e) {
      tolerateFull(e);
      return load.run();
    } finally {
      (load.hasRun ? misses : hits).increment();
    }
  }

  private byte[] getOrLoad(String key, Load load) {
    Function<String, byte[]> loader = _ -> encode(load.run());
    byte[] entry =
        ttl == null ? entries.getOrLoad(key, loader) : entries.getOrLoad(key, ttl, loader);
    if (!Reservations.isReservation(entry)) {
      return entry;
    }
    // Until the transaction ends, other callers share an interim entry. Only the reservation leads
    // to that entry, so an eviction of the key also applies to it.
    Duration interimTtl = ttl == null || ttl.compareTo(INTERIM_TTL) > 0 ? INTERIM_TTL : ttl;
    return entries.getOrLoad("@interim:" + Reservations.id(entry), interimTtl, loader);
  }

  /** Runs a loader at most once. Its caller gets the original result, such as a managed entity. */
  private final class Load {
    private final Object key;
    private final Callable<?> loader;
    private boolean hasRun;
    private @Nullable Object result;

    Load(Object key, Callable<?> loader) {
      this.key = key;
      this.loader = loader;
    }

    Object run() {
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
    if (transaction() == null) {
      String text = textOrNull(key);
      return async(THREADS, () -> toValueWrapper(find(text, null)));
    }
    // After a miss, Spring calls the method on the thread that completes this future.
    return async(Runnable::run, () -> retrieveNow(key));
  }

  @Nullable ValueWrapper retrieveNow(Object key) {
    String text = textOrNull(key);
    PendingChanges transaction = transaction();
    Object found = find(text, transaction);
    if (found == null && text != null && transaction != null) {
      transaction.awaitPut(text);
    }
    return toValueWrapper(found);
  }

  @Override
  @SuppressWarnings("unchecked") // Spring's caches do not know the types of their values.
  public <T> CompletableFuture<T> retrieve(Object key, Supplier<CompletableFuture<T>> loader) {
    String text = textOrNull(key);
    PendingChanges transaction = transaction();
    if (text == null || transaction == null || transaction.sharesLoads(text)) {
      var load = new Load(key, () -> loader.get().get());
      return async(THREADS, () -> (T) fromStoreValue(loadShared(text, load)));
    }
    try {
      Object found = find(text, transaction);
      return found == null
          ? loadInto(transaction.beginLoad(text), loader)
          : CompletableFuture.completedFuture((T) fromStoreValue(found));
    } catch (RuntimeException e) {
      return CompletableFuture.failedFuture(e);
    }
  }

  /** Calls the loader on this thread, and copies the result before the caller can change it. */
  private <T> CompletableFuture<T> loadInto(
      CompletableFuture<Optional<byte[]>> copy, Supplier<CompletableFuture<T>> loader) {
    CompletableFuture<T> result = new CompletableFuture<>();
    var _ =
        CompletableFuture.completedFuture(loader)
            .thenCompose(Supplier::get)
            .thenAccept(value -> {
              copy.complete(copyOf(toStoreValue(value)));
              result.complete(value);
            })
            .exceptionally(wrapped -> {
              copy.complete(Optional.empty());
              result.completeExceptionally(Objects.requireNonNullElse(wrapped.getCause(), wrapped));
              return null;
            });
    return result;
  }

  /**
   * Fails the future with the original exception, which Spring passes to the caller or to its error
   * handler.
   */
  private static <T> CompletableFuture<T> async(Executor executor, Supplier<@Nullable T> call) {
    CompletableFuture<T> result = new CompletableFuture<>();
    executor.execute(() -> {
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
    Object stored = toStoreValue(value);
    try {
      String text = text(key);
      byte[] bytes = encode(stored);
      PendingChanges transaction = transaction();
      if (transaction != null) {
        transaction.put(text, bytes);
      } else if (isTransactionAware && awaited.containsKey(text)) {
        remove(text);
      } else {
        store(text, bytes);
      }
    } catch (UncacheableException e) {
      evict(key); // The cached method has succeeded, so any previous value is stale.
      uncacheables.report(stored, e);
    }
  }

  void store(String key, byte[] value) {
    storeWith(
        key,
        () -> {
          set(key, value);
          return true;
        });
  }

  void set(String key, byte[] value) {
    if (ttl == null) {
      entries.put(key, value);
    } else {
      entries.put(key, value, ttl);
    }
  }

  /** An eviction that has failed on this instance also counts as a change. */
  boolean storeIfUnchanged(String key, byte[] expected, byte[] value) {
    return storeWith(
        key,
        () -> {
          if (isStale(key)) {
            entries.remove(key);
            return false;
          }
          return replace(key, expected, value);
        });
  }

  private boolean storeWith(String key, BooleanSupplier write) {
    return overwrite(
        key,
        () -> {
          try {
            boolean isStored = write.getAsBoolean();
            if (isStored) {
              puts.increment();
            }
            return isStored;
          } catch (RuntimeException e) {
            tolerateFull(e);
            entries.remove(key); // Any previous value is stale.
            return false;
          }
        });
  }

  private void tolerateFull(RuntimeException failure) {
    if (!isFull(failure)) {
      throw failure;
    }
    boolean isFirst = !hasWarnedFull.getAndSet(true);
    if (isFirst) {
      LOG.warn("cannot store a value in the cache '{}': {}", name, failure.getMessage());
    }
  }

  /** Returns the entry of a key, which may be a new reservation, or null if the cache is full. */
  byte @Nullable [] readOrReserve(String key) {
    byte[] reservation = Reservations.of(UUID.randomUUID().toString());
    try {
      boolean isReserved = entries.putIfAbsent(key, reservation, RESERVATION_TTL);
      return isReserved ? reservation : read(key);
    } catch (RuntimeException e) {
      tolerateFull(e);
      return null;
    }
  }

  /** Atomically replaces or removes an entry, and returns false if the key has another entry. */
  boolean replace(String key, byte[] expected, byte @Nullable [] next) {
    UnaryOperator<Optional<byte[]>> change =
        entry -> {
          if (!Arrays.equals(entry.orElse(null), expected)) {
            throw new EntryChanged();
          }
          return Optional.ofNullable(next);
        };
    try {
      var _ = ttl == null ? entries.compute(key, change) : entries.compute(key, ttl, change);
      return true;
    } catch (EntryChanged e) {
      return false;
    }
  }

  /** Ends {@code compute} without a write, which would reset the TTL or cancel a load. */
  private static final class EntryChanged extends RuntimeException {
    private static final long serialVersionUID = 1;

    EntryChanged() {
      super(null, null, false, false);
    }
  }

  /**
   * Takes effect at once, also in a transaction. If the key has an entry that this instance cannot
   * read, the entry remains, and the result is a wrapper of {@code null}.
   */
  @Override
  public @Nullable ValueWrapper putIfAbsent(Object key, @Nullable Object value) {
    Object stored = toStoreValue(value);
    String text = null;
    try {
      text = text(key);
      return storeIfAbsent(text, encode(stored));
    } catch (UncacheableException e) {
      uncacheables.report(stored, e);
    } catch (RuntimeException e) {
      tolerateFull(e);
    }
    try {
      byte[] entry = text == null ? null : read(text);
      return entry == null || Reservations.isReservation(entry) ? null : wrap(entry);
    } catch (RuntimeException e) {
      tolerateFull(e);
      return new SimpleValueWrapper(null); // The entry is too large for a reply.
    }
  }

  private @Nullable ValueWrapper storeIfAbsent(String key, byte[] value) {
    if (isStale(key)) {
      remove(key);
    }
    boolean isStored = false;
    while (!isStored) {
      isStored =
          ttl == null ? entries.putIfAbsent(key, value) : entries.putIfAbsent(key, value, ttl);
      byte[] entry = isStored ? null : entries.get(key).orElse(null);
      if (entry != null) {
        if (!Reservations.isReservation(entry)) {
          return wrap(entry);
        }
        isStored = replace(key, entry, value);
      }
    }
    puts.increment();
    return null;
  }

  private ValueWrapper wrap(byte[] entry) {
    return new SimpleValueWrapper(fromStoreValue(decode(entry)));
  }

  @Override
  public void evict(Object key) {
    String text = textOrNull(key);
    if (text == null) {
      return;
    }
    PendingChanges transaction = transaction();
    if (transaction == null) {
      remove(text);
    } else {
      transaction.evict(text);
    }
  }

  @Override
  public boolean evictIfPresent(Object key) {
    String text = textOrNull(key);
    return text != null && remove(text);
  }

  boolean remove(String key) {
    return overwrite(key, () -> entries.remove(key));
  }

  @Override
  public void clear() {
    PendingChanges transaction = transaction();
    if (transaction == null) {
      invalidate();
    } else {
      transaction.clear();
    }
  }

  @Override
  public boolean invalidate() {
    entries.clear();
    return false;
  }
}
