package dev.trimaran.cache.core.store;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.eviction.Policy;
import dev.trimaran.cache.core.ring.Slots;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a store; limit, policy and samples can be changed while it runs.
 *
 * @param databases how many there are, 1 to {@link #MOST_DATABASES}
 * @param maxBytes the limit in bytes, 0 for none
 * @param policy which entries are evicted at the limit
 * @param samples how many entries a sampling policy looks at for each that it evicts, 1 to 64
 * @param sharing how the keys are divided in a cluster; null for a node alone
 */
public record StoreConfig(
    int databases, long maxBytes, Policy policy, int samples, @Nullable Sharing sharing) {

  /**
   * What all stores of a cluster have in common.
   *
   * @param hashSeed a secret, which orders the keys of a virtual node alike on every node
   */
  public record Sharing(Slots slots, long hashSeed) {}

  /** The most databases that a store can have. */
  public static final int MOST_DATABASES = 1024;

  public StoreConfig {
    Checks.argument(
        databases >= 1 && databases <= MOST_DATABASES,
        "databases must be between 1 and " + MOST_DATABASES + ", but is " + databases);
    Checks.argument(
        maxBytes >= 0, "maxBytes must be positive, or 0 for no limit, but is " + maxBytes);
    Checks.argument(
        samples >= 1 && samples <= 64, "samples must be between 1 and 64, but is " + samples);
  }

  /** 16 databases, no limit, S3-FIFO once there is one, 5 samples, no cluster. */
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
