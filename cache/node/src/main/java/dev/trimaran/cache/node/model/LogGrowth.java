package dev.trimaran.cache.node.model;

/**
 * Controls how large the append-only log may grow before it is compacted by an automatic snapshot.
 *
 * @param percent the maximum log size as a percentage of the snapshot size, or 0 for no limit
 *     ({@code auto-aof-rewrite-percentage})
 * @param minBytes the combined size of snapshot and log below which no compaction happens ({@code
 *     auto-aof-rewrite-min-size})
 */
public record LogGrowth(long percent, long minBytes) {

  /** The Redis defaults: 100 percent and 64 MiB. */
  public static final LogGrowth DEFAULT = new LogGrowth(100, 64L * 1024 * 1024);

  /** Returns whether a log of this size should trigger a snapshot. */
  public boolean isPassed(long snapshotBytes, long logBytes) {
    return percent > 0
        && snapshotBytes + logBytes > minBytes
        && 100.0 * logBytes / Math.max(1, snapshotBytes) >= percent;
  }
}
