package dev.trimaran.simulation;

import dev.trimaran.base.Checks;

/**
 * The latencies, failure rates and capacity of a simulated disk.
 *
 * @param minWriteNanos the minimum duration of a write, truncation, rename or deletion
 * @param maxWriteNanos the maximum duration of a write, truncation, rename or deletion
 * @param minSyncNanos the minimum duration of a sync
 * @param maxSyncNanos the maximum duration of a sync
 * @param survival the probability that an unsynced sector or directory change survives a crash
 * @param writeFailure the probability that a write fails
 * @param syncFailure the probability that a sync fails
 * @param capacityBytes the size of the disk; writes that exceed it fail
 */
public record DiskSettings(
    long minWriteNanos,
    long maxWriteNanos,
    long minSyncNanos,
    long maxSyncNanos,
    double survival,
    double writeFailure,
    double syncFailure,
    long capacityBytes) {

  /**
   * Settings that model a healthy NVMe drive. Each unsynced change has a 50% chance of surviving a
   * crash.
   */
  public static final DiskSettings HEALTHY =
      new DiskSettings(2_000, 20_000, 100_000, 400_000, 0.5, 0, 0, Long.MAX_VALUE);

  public DiskSettings {
    Checks.argument(
        minWriteNanos >= 0 && maxWriteNanos >= minWriteNanos,
        "minWriteNanos must be between 0 and maxWriteNanos");
    Checks.argument(
        minSyncNanos >= 0 && maxSyncNanos >= minSyncNanos,
        "minSyncNanos must be between 0 and maxSyncNanos");
    Checks.argument(survival >= 0 && survival <= 1, "survival must be between 0 and 1");
    Checks.argument(writeFailure >= 0 && writeFailure <= 1, "writeFailure must be between 0 and 1");
    Checks.argument(syncFailure >= 0 && syncFailure <= 1, "syncFailure must be between 0 and 1");
    Checks.argument(capacityBytes >= 0, "capacityBytes must not be negative");
  }

  /** Returns a copy in which every operation takes {@code factor} times as long. */
  public DiskSettings slower(int factor) {
    return new DiskSettings(
        minWriteNanos * factor,
        maxWriteNanos * factor,
        minSyncNanos * factor,
        maxSyncNanos * factor,
        survival,
        writeFailure,
        syncFailure,
        capacityBytes);
  }

  /** Returns a copy with the given probability that unsynced changes survive a crash. */
  public DiskSettings withSurvival(double probability) {
    return new DiskSettings(
        minWriteNanos,
        maxWriteNanos,
        minSyncNanos,
        maxSyncNanos,
        probability,
        writeFailure,
        syncFailure,
        capacityBytes);
  }

  /** Returns a copy with the given failure probabilities for writes and syncs. */
  public DiskSettings withFailures(double ofWrites, double ofSyncs) {
    return new DiskSettings(
        minWriteNanos,
        maxWriteNanos,
        minSyncNanos,
        maxSyncNanos,
        survival,
        ofWrites,
        ofSyncs,
        capacityBytes);
  }

  /** Returns a copy with the given capacity in bytes. */
  public DiskSettings withCapacity(long bytes) {
    return new DiskSettings(
        minWriteNanos,
        maxWriteNanos,
        minSyncNanos,
        maxSyncNanos,
        survival,
        writeFailure,
        syncFailure,
        bytes);
  }
}
