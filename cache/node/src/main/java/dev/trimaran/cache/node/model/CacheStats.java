package dev.trimaran.cache.node.model;

/**
 * The statistics of a cache node. Counters are cumulative since startup.
 *
 * @param clients the number of connected clients
 * @param accepted the number of connections accepted
 * @param refusedClients the number of connections rejected because of the client limit
 * @param commands the number of commands executed, excluding hits that an embedded cache served on
 *     the calling thread
 * @param keys the current number of keys in all databases
 * @param volatileKeys the current number of keys with a TTL
 * @param usedBytes the memory used by entries and indexes
 * @param maxBytes the effective memory limit: {@code maxmemory} or the cache's share of the heap,
 *     whichever is lower
 * @param hits the number of lookups that found a key
 * @param misses the number of lookups that found no key
 * @param expired the number of keys that expired
 * @param evicted the number of keys that were evicted
 * @param logBytes the size of the append-only log
 * @param lastSaveMs the start time of the last successful snapshot, in milliseconds since the epoch
 */
public record CacheStats(
    long clients,
    long accepted,
    long refusedClients,
    long commands,
    long keys,
    long volatileKeys,
    long usedBytes,
    long maxBytes,
    long hits,
    long misses,
    long expired,
    long evicted,
    long logBytes,
    long lastSaveMs) {

  /** The statistics of a node that has just started. */
  public static final CacheStats NONE = new CacheStats(0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0);
}
