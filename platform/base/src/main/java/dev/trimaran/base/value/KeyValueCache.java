package dev.trimaran.base.value;

import java.time.Duration;
import java.util.Collection;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The operations of both the embedded {@code Cache} and the {@code DistributedCache}. Code that
 * declares this type works with either. Each implementation documents its consistency and its
 * exceptions.
 *
 * <p>A cache is thread-safe, accepts no null keys or values, and may evict any entry. A time to
 * live (TTL) must be positive.
 */
public interface KeyValueCache<K, V> {
  /** Returns the value of a key, or an empty optional if the key does not exist. */
  Optional<V> get(K key);

  /**
   * Returns the value of a key. If the key does not exist, one caller loads the value and stores it
   * without a TTL, while the others wait.
   */
  V getOrLoad(K key, Function<? super K, ? extends V> loader);

  /**
   * Works like {@link #getOrLoad(Object, Function)}, but a loaded value expires after {@code ttl}.
   */
  V getOrLoad(K key, Duration ttl, Function<? super K, ? extends V> loader);

  /**
   * Works like {@link #getOrLoad(Object, Duration, Function)}, but reloads a value in the
   * background once it is older than {@code softTtl}.
   */
  V getOrRefresh(K key, Duration softTtl, Duration ttl, Function<? super K, ? extends V> loader);

  /** Stores a value that does not expire. */
  void put(K key, V value);

  /** Stores a value that expires after {@code ttl}. */
  void put(K key, V value, Duration ttl);

  /**
   * Stores a value without a TTL if the key does not exist. Returns whether the value was stored.
   */
  boolean putIfAbsent(K key, V value);

  /** Stores a value with a TTL if the key does not exist. Returns whether the value was stored. */
  boolean putIfAbsent(K key, V value, Duration ttl);

  /**
   * Atomically replaces the value of a key with the result of a function, which may be called more
   * than once. An empty optional stands for a missing key. An existing entry keeps its expiry time,
   * and a new entry has none.
   */
  Optional<V> compute(K key, UnaryOperator<Optional<V>> change);

  /**
   * Works like {@link #compute(Object, UnaryOperator)}, but the new value expires after {@code
   * ttl}.
   */
  Optional<V> compute(K key, Duration ttl, UnaryOperator<Optional<V>> change);

  /** Removes a key. Returns whether the key existed. */
  boolean remove(K key);

  /** Returns whether a key exists. */
  boolean contains(K key);

  /** Sets the TTL of a key. Returns whether the key exists. */
  boolean expire(K key, Duration ttl);

  /**
   * Returns the remaining TTL of a key, or an empty optional if the key has no TTL or does not
   * exist.
   */
  Optional<Duration> timeToLive(K key);

  /** Reads several keys. The result omits missing keys and has the order of the given keys. */
  Map<K, V> getAll(Collection<? extends K> keys);

  /** Stores all entries without a TTL. */
  void putAll(Map<? extends K, ? extends V> entries);

  /** Works like {@link #putAll(Map)}, but the entries expire after {@code ttl}. */
  void putAll(Map<? extends K, ? extends V> entries, Duration ttl);

  /** Removes all keys. */
  void clear();

  /** Returns the number of keys. */
  long size();
}
