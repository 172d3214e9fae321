package dev.trimaran.raft.node.model;

/**
 * Determines whether a node with a nearly full disk accepts a command. The space below {@code
 * WalConfig.lowWaterBytes} is a reserve for the commands that free space in a log that is never
 * compacted. No command makes the log grow into the space for rewriting one segment.
 */
public enum DiskPriority {
  /** The command is rejected while the disk is nearly full. */
  NORMAL,

  /** The command makes data obsolete. It may use the reserve, but leaves room for a cleanup. */
  DELETION,

  /** A small, rare command that controls the rewriting of the log. It is rejected last. */
  CLEANUP
}
