package dev.trimaran.client.api;

import dev.trimaran.client.failure.TrimaranException;
import java.time.Duration;
import java.util.Objects;

/**
 * How one client uses a {@link DistributedCache}. Start with {@link #defaults}. Invalid settings
 * fail with {@link TrimaranException}.
 *
 * @param reads the consistency of reads from the server
 * @param nearCacheSize the maximum number of entries in the near cache, or 0 for no near cache
 * @param nearCacheMaxAge the maximum age of those entries, or zero for no near cache
 * @param loadLease how long other callers wait for a loader before one of them loads the value too
 */
public record CacheOptions(
    Reads reads, long nearCacheSize, Duration nearCacheMaxAge, Duration loadLease) {
  private static final Duration MIN_DURATION = Duration.ofMillis(1);
  private static final Duration MAX_DURATION = Duration.ofHours(1);

  /** The consistency of reads. */
  public enum Reads {
    /**
     * The primary replies from its own data, which can be two seconds stale during a network
     * partition. A server that is configured for quorum reads still uses them.
     */
    ONE,
    /**
     * Reads are linearizable, and cost a round trip to a replica. Unsupported on Redis and Valkey.
     */
    QUORUM
  }

  public CacheOptions {
    Objects.requireNonNull(reads, "reads");
    checkRange("the load lease", loadLease);
    if (nearCacheSize != 0 || !nearCacheMaxAge.isZero()) {
      checkRange("the near cache's maximum age", nearCacheMaxAge);
      if (nearCacheSize < 1) {
        throw TrimaranException.usage(
            "the near cache's size " + nearCacheSize + " is out of range",
            "allow at least one entry");
      }
    }
  }

  /** Returns options with {@link Reads#ONE}, no near cache and a load lease of 30 seconds. */
  public static CacheOptions defaults() {
    return new CacheOptions(Reads.ONE, 0, Duration.ZERO, Duration.ofSeconds(30));
  }

  /** Returns a copy with another read consistency. */
  public CacheOptions withReads(Reads consistency) {
    return new CacheOptions(consistency, nearCacheSize, nearCacheMaxAge, loadLease);
  }

  /**
   * Returns a copy that keeps recently read values in this process. A change normally invalidates
   * an entry within milliseconds, but only the maximum age and the key's TTL are guaranteed.
   *
   * <p>The near cache limits the number of entries, not their size, and does not store misses. Each
   * hit decodes a new object, except for immutable values such as strings.
   *
   * @param maxAge from 1 millisecond to 1 hour, counted from when the read was sent
   */
  public CacheOptions withNearCache(long maxEntries, Duration maxAge) {
    return new CacheOptions(reads, maxEntries, maxAge, loadLease);
  }

  /**
   * Returns a copy with another load lease, from 1 millisecond to 1 hour. The result of a loader
   * that takes longer is not stored, and a client that crashes while it loads delays the others for
   * this long.
   */
  public CacheOptions withLoadLease(Duration lease) {
    return new CacheOptions(reads, nearCacheSize, nearCacheMaxAge, lease);
  }

  private static void checkRange(String name, Duration value) {
    if (value.compareTo(MIN_DURATION) < 0 || value.compareTo(MAX_DURATION) > 0) {
      throw TrimaranException.usage(
          name + " " + value + " is out of range", "use 1 millisecond to 1 hour");
    }
  }
}
