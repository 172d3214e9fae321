package dev.trimaran.raft.core.model;

/** The policy for stored entries that are covered by a snapshot. */
public enum Retention {
  /**
   * The entries are deleted. A follower that needs them receives the snapshot instead (Raft paper,
   * section 7).
   */
  COMPACT,
  /**
   * All entries are kept, because the log itself is the application's data. A snapshot only
   * shortens the replay after a restart. A follower that is far behind receives entries that the
   * leader reads from its disk.
   */
  KEEP
}
