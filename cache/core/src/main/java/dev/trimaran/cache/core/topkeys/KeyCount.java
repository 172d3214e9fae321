package dev.trimaran.cache.core.topkeys;

/**
 * A sketch's estimate of how often a key was seen.
 *
 * @param count the estimate, which is never less than the true count
 * @param error the maximum overestimate
 */
record KeyCount(int database, byte[] key, long count, long error) {

  long atLeast() {
    return count - error;
  }
}
