package dev.trimaran.cache.core.commands.topkeys;

/**
 * An estimate of how often a key was accessed, as counted by {@link SpaceSaving}.
 *
 * @param count the estimate, which is never less than the true count
 * @param error the maximum amount by which {@code count} may exceed the true count
 */
record KeyCount(int database, byte[] key, long count, long error) {

  long minCount() {
    return count - error;
  }
}
