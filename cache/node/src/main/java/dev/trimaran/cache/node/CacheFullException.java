package dev.trimaran.cache.node;

/**
 * Thrown when a write is rejected because the cache has no room for it. Either the value is larger
 * than the whole cache, or the cache is full and its eviction policy cannot free memory. The key
 * keeps its previous value. The message is the Redis {@code OOM} error.
 */
public final class CacheFullException extends IllegalStateException {

  private static final long serialVersionUID = 1;

  CacheFullException(String message) {
    super(message);
  }
}
