package dev.trimaran.chaos.process.cache;

/** A temporary fault of one node. */
public enum Fault {
  /** SIGKILL, followed by a restart. */
  KILL,
  /** SIGSTOP, followed by SIGCONT. */
  HANG,
  /** A network partition between the node and all other nodes. Clients can still reach it. */
  CUT
}
