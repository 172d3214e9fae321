package dev.trimaran.raft.core.model;

/** The type of a log entry. */
public enum EntryKind {
  /**
   * An empty entry. A new leader appends one so that it can commit the entries of earlier terms
   * (Raft paper, section 8).
   */
  NOOP,
  /** A command for the state machine. */
  COMMAND,
  /**
   * A {@link Configuration}, which takes effect as soon as it is appended (Raft paper, section 6).
   */
  CONFIGURATION
}
