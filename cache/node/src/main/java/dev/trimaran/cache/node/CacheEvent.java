package dev.trimaran.cache.node;

import java.util.Optional;

/**
 * A change reported to the listeners of a {@link Cache}. An event includes the value at the time of
 * the change, provided that the value is a Redis string that the codec can decode.
 */
public sealed interface CacheEvent<K, V> {

  /** A key was created. */
  record Created<K, V>(K key, Optional<V> value) implements CacheEvent<K, V> {}

  /** The value of a key was changed. */
  record Updated<K, V>(K key, Optional<V> value) implements CacheEvent<K, V> {}

  /** A key was removed explicitly, by this process or by a Redis client. */
  record Removed<K, V>(K key) implements CacheEvent<K, V> {}

  /** A key expired. */
  record Expired<K, V>(K key) implements CacheEvent<K, V> {}

  /** A key was evicted because the cache reached its memory limit. */
  record Evicted<K, V>(K key) implements CacheEvent<K, V> {}

  /** All keys were removed. */
  record Cleared<K, V>() implements CacheEvent<K, V> {}

  /**
   * Reports that events were dropped at this point in the sequence because the listeners were too
   * slow. Any state that a listener derives from events must be rebuilt.
   *
   * @param events the number of dropped events
   */
  record Lost<K, V>(long events) implements CacheEvent<K, V> {}
}
