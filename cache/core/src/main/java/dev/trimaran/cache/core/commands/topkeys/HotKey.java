package dev.trimaran.cache.core.commands.topkeys;

/**
 * A frequently accessed key.
 *
 * @param perSecond the estimated number of requests per second for the key
 * @param error the maximum amount by which the approximate counting may have overestimated {@code
 *     perSecond}; the random error from sampling requests is not included
 * @param percent the key's share of all key accesses, in percent
 */
public record HotKey(int database, byte[] key, long perSecond, long error, double percent) {}
