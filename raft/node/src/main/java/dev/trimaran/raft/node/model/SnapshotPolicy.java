package dev.trimaran.raft.node.model;

import dev.trimaran.base.Checks;

/**
 * Determines when a node takes a snapshot and compacts its log. A snapshot is due when the log has
 * grown by {@code everyEntries} entries or {@code everyLogBytes} bytes since the last snapshot. If
 * the last snapshot was larger than 16 MiB, the log must also have grown by at least the size of
 * that snapshot.
 *
 * @param everyEntries the number of entries between snapshots
 * @param everyLogBytes the total size in bytes of the commands between snapshots
 * @param retainedEntries the number of entries to keep even though the snapshot covers them, so
 *     that followers that are slightly behind do not need a snapshot. Fewer entries are kept if
 *     their total size would exceed {@code everyLogBytes}.
 */
public record SnapshotPolicy(long everyEntries, long everyLogBytes, long retainedEntries) {

  /** The default: a snapshot every 100,000 entries or 256 MiB, with 5,000 entries retained. */
  public static final SnapshotPolicy DEFAULT = new SnapshotPolicy(100_000, 256L << 20, 5_000);

  public SnapshotPolicy {
    Checks.argument(everyEntries > 0, "everyEntries must be positive");
    Checks.argument(everyLogBytes > 0, "everyLogBytes must be positive");
    Checks.argument(retainedEntries >= 0, "retainedEntries must not be negative");
  }
}
