package dev.trimaran.raft.node.model;

import dev.trimaran.base.Checks;

/**
 * When a node takes a snapshot of its machine and drops log. After a snapshot of more than 16 MiB
 * the next one also waits until the log has grown by that size.
 *
 * @param everyEntries after so many entries since the last one
 * @param everyLogBytes or after so many bytes of commands
 * @param retainedEntries entries kept before a snapshot, for followers that lag a little; fewer
 *     when they have more bytes than {@code everyLogBytes}
 */
public record SnapshotPolicy(long everyEntries, long everyLogBytes, long retainedEntries) {

  /** Every 100,000 entries or 256 MiB; 5,000 entries retained. */
  public static final SnapshotPolicy DEFAULT = new SnapshotPolicy(100_000, 256L << 20, 5_000);

  public SnapshotPolicy {
    Checks.argument(everyEntries > 0, "everyEntries must be positive");
    Checks.argument(everyLogBytes > 0, "everyLogBytes must be positive");
    Checks.argument(retainedEntries >= 0, "retainedEntries must not be negative");
  }
}
