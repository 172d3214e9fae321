package dev.trimaran.cache.node.persistence;

/**
 * Statistics about past snapshots.
 *
 * @param lastMs the start time of the last successful snapshot, or the cache's start time if there
 *     has been none
 * @param changes the change count at that time
 * @param failedMs the time at which the last snapshot failed, or 0 if it succeeded
 * @param tookMs the duration of the last successful snapshot, or -1 if there has been none
 * @param count the number of successful snapshots since startup
 * @param failures the number of failures since the last successful snapshot
 * @param bytes the size of the last successful snapshot, even if it predates startup, or 0 if there
 *     is none
 */
public record SnapshotStats(
    long lastMs, long changes, long failedMs, long tookMs, long count, long failures, long bytes) {

  static SnapshotStats initial(long nowMs, long changes, long bytes) {
    return new SnapshotStats(nowMs, changes, 0, -1, 0, 0, bytes);
  }

  SnapshotStats succeeded(long startedMs, long changesAtStart, long durationMs, long size) {
    return new SnapshotStats(startedMs, changesAtStart, 0, durationMs, count + 1, 0, size);
  }

  SnapshotStats failed(long nowMs) {
    return new SnapshotStats(lastMs, changes, nowMs, tookMs, count, failures + 1, bytes);
  }
}
