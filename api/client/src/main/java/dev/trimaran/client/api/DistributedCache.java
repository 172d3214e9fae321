package dev.trimaran.client.api;

import dev.trimaran.base.value.KeyValueCache;
import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * A named cache that all clients of a cluster share. The cluster may evict any entry. This type is
 * thread-safe, and accepts no null keys or values. Every read returns its own copy of a mutable
 * value.
 *
 * <p>Calls fail with {@link dev.trimaran.client.failure.TrimaranException}. Reads are retried until
 * the client's timeout. A write is retried only if it certainly had no effect; otherwise it fails
 * with {@code OutcomeUnknown}.
 *
 * <p>A time to live (TTL) must be positive. It is rounded down to whole milliseconds, with a
 * minimum of one millisecond and a maximum of one million years.
 *
 * <p>The client sends each request to the key's primary, and switches to another node if the
 * primary fails. To find the primaries, it needs permission to run {@code RING SHOW}, and must
 * reach the nodes at their advertised addresses. Otherwise it uses the addresses that it was given,
 * and those nodes forward its requests. In a call with many keys, the timeout applies to each batch
 * of up to 512 keys.
 */
public interface DistributedCache<K, V> extends KeyValueCache<K, V> {

  /** Returns the value of a key, or an empty optional if the key does not exist. */
  @Override
  Optional<V> get(K key);

  /**
   * Returns the value of a key. If the key does not exist, calls {@code loader} on this thread, and
   * stores the result, which must not be null, without a TTL.
   *
   * <p>Normally one caller in the whole cluster loads, and the others wait. The client's timeout
   * does not limit that wait. A failover, or a loader that exceeds {@link
   * CacheOptions#withLoadLease its lease}, can repeat the load. If the loader throws an exception,
   * the waiting threads of this client receive it too. The value is returned but not stored if the
   * key was changed or removed during the load, if the lease has expired, or if the cache is full
   * or has become unavailable.
   *
   * @throws IllegalStateException if the loader requests its own key, directly or through other
   *     loaders
   */
  @Override
  V getOrLoad(K key, Function<? super K, ? extends V> loader);

  /**
   * Works like {@link #getOrLoad(Object, Function)}, but a loaded value expires after {@code ttl}.
   */
  @Override
  V getOrLoad(K key, Duration ttl, Function<? super K, ? extends V> loader);

  /**
   * Works like {@link #getOrLoad(Object, Duration, Function)}, but once the value is older than
   * {@code softTtl}, calls return it immediately while one client reloads it on another thread. A
   * failed reload is logged, and the next call starts another. This method bypasses the near cache,
   * and is unsupported on Redis and Valkey.
   *
   * @param softTtl the soft TTL, which must be shorter than {@code ttl}
   */
  @Override
  V getOrRefresh(K key, Duration softTtl, Duration ttl, Function<? super K, ? extends V> loader);

  /** Stores a value that does not expire. */
  @Override
  void put(K key, V value);

  /** Stores a value that expires after {@code ttl}. */
  @Override
  void put(K key, V value, Duration ttl);

  /**
   * Stores a value without a TTL if the key does not exist. Returns whether the value was stored.
   */
  @Override
  boolean putIfAbsent(K key, V value);

  /** Stores a value with a TTL if the key does not exist. Returns whether the value was stored. */
  @Override
  boolean putIfAbsent(K key, V value, Duration ttl);

  /**
   * Atomically replaces the value of a key with the result of a function, and returns the new
   * value. An existing entry keeps its expiry time, and a new entry has none. An empty optional
   * stands for a missing key. The function is called again if the value changes concurrently, until
   * the client's timeout. Other servers need at least Valkey 9 or Redis 8.4. Unknown JSON
   * properties are kept, as in {@link DistributedMap#compute}.
   */
  @Override
  Optional<V> compute(K key, UnaryOperator<Optional<V>> change);

  /**
   * Works like {@link #compute(Object, UnaryOperator)}, but the new value expires after {@code
   * ttl}.
   */
  @Override
  Optional<V> compute(K key, Duration ttl, UnaryOperator<Optional<V>> change);

  /** Removes a key. Returns whether the key existed. */
  @Override
  boolean remove(K key);

  /** Returns whether a key exists on the server. */
  @Override
  boolean contains(K key);

  /** Sets the TTL of a key. Returns whether the key exists. */
  @Override
  boolean expire(K key, Duration ttl);

  /**
   * Returns the remaining TTL of a key, or an empty optional if the key has no TTL or does not
   * exist.
   */
  @Override
  Optional<Duration> timeToLive(K key);

  /**
   * Reads several keys, not atomically. The result omits missing keys and has the order of the
   * given keys.
   */
  @Override
  Map<K, V> getAll(Collection<? extends K> keys);

  /**
   * Stores all entries without a TTL. This is not atomic: after any failure, some entries may be
   * stored.
   */
  @Override
  void putAll(Map<? extends K, ? extends V> entries);

  /** Works like {@link #putAll(Map)}, but the entries expire after {@code ttl}. */
  @Override
  void putAll(Map<? extends K, ? extends V> entries, Duration ttl);

  /**
   * Removes the keys of this cache, by scanning the keys of all caches. Keys that are being written
   * during the call may remain. A load that began before the call does not store its value, except
   * on Redis and Valkey.
   */
  @Override
  void clear();

  /**
   * Counts the keys of this cache, by scanning the keys of all caches. Concurrent changes make it
   * an estimate.
   */
  @Override
  long size();

  /** Returns this client's statistics for the cache's name, without a request. */
  CacheStatistics stats();
}
