package dev.trimaran.cache.node;

/**
 * A write was rejected because the cache has no room for it: the value is larger than the whole
 * cache, or the cache is full and its policy evicts nothing. The key keeps its previous value. The
 * message is Redis's {@code OOM} error.
 */
public final class CacheFullException extends IllegalStateException {

  private static final long serialVersionUID = 1;

  CacheFullException(String message) {
    super(message);
  }
}
