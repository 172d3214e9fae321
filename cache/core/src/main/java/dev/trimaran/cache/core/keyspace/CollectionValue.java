package dev.trimaran.cache.core.keyspace;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ValueType;

/**
 * The value of a key that is not a string: a list, set, hash, sorted set or stream in an encoding
 * of its own. After a change the command calls {@link Keyspace#touch}, so that the store counts its
 * memory and gives it the next version. A command that empties a collection removes its key, unless
 * that is a stream.
 */
public interface CollectionValue {

  ValueType type();

  /** Estimated bytes of heap, its own objects included; O(1). */
  long bytes();

  /** The reply of {@code OBJECT ENCODING}, in Redis's words. */
  String encoding();

  /** How many elements; 0 is empty. */
  int size();

  /** Whether a key may hold it as it is: only a stream may be empty. */
  default boolean keepsItsKey() {
    return size() > 0;
  }

  /**
   * Brings the memory for lookups of these members into the processor's caches; the result means
   * nothing.
   */
  default int warm(Arguments members) {
    return 0;
  }

  /** A deep copy, for {@code COPY}. */
  CollectionValue copy();
}
