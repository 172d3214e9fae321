package dev.trimaran.cache.core.store;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.store.eviction.Policy;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a store. The memory limit, eviction policy and sample count can be changed
 * at run time.
 *
 * @param databases the number of databases, from 1 to {@link #MAX_DATABASES}
 * @param maxBytes the memory limit in bytes, or 0 for no limit
 * @param policy the eviction policy
 * @param samples the number of entries that the LRU and LFU policies sample for each eviction, from
 *     1 to 64
 * @param sharing the settings that all nodes of a cluster have in common, or null for a standalone
 *     node
 */
public record StoreConfig(
    int databases, long maxBytes, Policy policy, int samples, @Nullable Sharing sharing) {

  /**
   * The settings that must be the same for all stores of a cluster.
   *
   * @param hashSeed a secret hash seed; all nodes use the same seed so that they iterate over keys
   *     in the same order
   */
  public record Sharing(Slots slots, long hashSeed) {}

  /** The maximum number of databases. */
  public static final int MAX_DATABASES = 1024;

  public StoreConfig {
    Checks.argument(
        databases >= 1 && databases <= MAX_DATABASES,
        "databases must be between 1 and " + MAX_DATABASES + ", but is " + databases);
    Checks.argument(
        maxBytes >= 0, "maxBytes must be positive, or 0 for no limit, but is " + maxBytes);
    Checks.argument(
        samples >= 1 && samples <= 64, "samples must be between 1 and 64, but is " + samples);
  }

  /**
   * Returns the defaults: 16 databases, no memory limit, the S3-FIFO policy, 5 samples, and no
   * cluster.
   */
  public static StoreConfig defaults() {
    return new StoreConfig(16, 0, Policy.ALLKEYS_S3FIFO, 5, null);
  }

  public StoreConfig withMaxBytes(long bytes) {
    return new StoreConfig(databases, bytes, policy, samples, sharing);
  }

  public StoreConfig withPolicy(Policy other) {
    return new StoreConfig(databases, maxBytes, other, samples, sharing);
  }

  public StoreConfig withSharing(Sharing other) {
    return new StoreConfig(databases, maxBytes, policy, samples, other);
  }
}
