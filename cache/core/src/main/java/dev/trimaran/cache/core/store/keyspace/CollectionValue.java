package dev.trimaran.cache.core.store.keyspace;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ValueType;

/**
 * A value other than a string: a list, set, hash, sorted set or stream. After modifying a
 * collection, a command must call {@link Keyspace#touch} so that the store updates the memory
 * accounting and the entry's version. A command that empties a collection must delete its key,
 * unless the collection is a stream.
 */
public interface CollectionValue {

  int PREFETCH_LEVELS = 3;

  ValueType type();

  /** Returns the estimated heap usage in bytes, including object overhead. Runs in O(1). */
  long bytes();

  /**
   * Returns the additional memory that an insertion may need because it moves existing elements to
   * a larger array or another encoding.
   */
  default long reallocationBytes() {
    return 0;
  }

  /** Returns how many copies of the key are held in indexes outside the store. */
  default int keyCopies() {
    return 0;
  }

  /** Returns the Redis encoding name that {@code OBJECT ENCODING} reports. */
  String encoding();

  /** Returns the number of elements. */
  int size();

  /** Returns whether the key should continue to exist. Only a stream may be stored when empty. */
  default boolean shouldKeepKey() {
    return size() > 0;
  }

  /**
   * Prefetches the given members into the CPU cache, to speed up later lookups. The return value
   * has no meaning; it only prevents the compiler from optimizing the memory reads away.
   */
  default int prefetch(Arguments members) {
    return 0;
  }

  /**
   * Prefetches the objects that are {@code level} references away from this one, if the collection
   * is small. The return value has no meaning.
   */
  default int prefetchLevel(int level) {
    return 0;
  }

  /**
   * Returns an independent copy, for {@code COPY} and snapshots. A large value shares its chunks of
   * a few kilobytes with the copy, and each side copies a chunk before it first modifies the chunk.
   * The cost therefore depends on the number of chunks, not of elements.
   */
  CollectionValue copy();
}
