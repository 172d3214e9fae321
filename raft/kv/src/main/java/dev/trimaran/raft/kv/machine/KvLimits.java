package dev.trimaran.raft.kv.machine;

import dev.trimaran.base.Checks;

/**
 * The limits of the state machine.
 *
 * @param quotaBytes the maximum size of the stored keys and values; above this size, writes fail
 *     with "database space exceeded"
 * @param maxLeases the maximum number of leases; further grants fail with "too many requests"
 * @param compactedPerBatch the maximum number of compacted versions to free after each batch of
 *     applied commands
 */
public record KvLimits(long quotaBytes, int maxLeases, int compactedPerBatch) {

  public static final KvLimits DEFAULT = new KvLimits(2L << 30, 1_000_000, 5_000);

  public KvLimits {
    Checks.argument(quotaBytes > 0, "quotaBytes must be positive");
    Checks.argument(maxLeases > 0, "maxLeases must be positive");
    Checks.argument(compactedPerBatch > 0, "compactedPerBatch must be positive");
  }
}
