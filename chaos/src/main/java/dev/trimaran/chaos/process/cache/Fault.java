package dev.trimaran.chaos.process.cache;

/** What happens to a node for a while. */
public enum Fault {
  /** SIGKILL, then a new start. */
  KILL,
  /** SIGSTOP, then SIGCONT. */
  HANG,
  /** No byte passes between it and the other nodes; clients still reach it. */
  CUT
}
