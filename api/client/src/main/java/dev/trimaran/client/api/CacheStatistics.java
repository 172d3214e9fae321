package dev.trimaran.client.api;

/**
 * What one client has done with a {@link DistributedCache} since the client was created.
 *
 * @param hits the lookups that found a value, including {@code nearHits}
 * @param misses the lookups that found no value
 * @param nearHits the lookups that the near cache answered
 * @param loads the calls of a loader, including failed calls
 * @param puts the values stored, including loaded values
 * @param removals the keys removed
 * @param nearSize the approximate current number of entries in the near cache
 */
public record CacheStatistics(
    long hits, long misses, long nearHits, long loads, long puts, long removals, long nearSize) {}
