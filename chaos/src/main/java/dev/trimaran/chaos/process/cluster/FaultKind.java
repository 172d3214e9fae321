package dev.trimaran.chaos.process.cluster;

import java.util.Locale;

/** A temporary fault of one node. */
public enum FaultKind {
  /** SIGKILL, followed by a restart. */
  KILL,
  /** SIGSTOP, followed by SIGCONT. */
  PAUSE,
  /** A network partition between the node and all other nodes. Clients can still reach the node. */
  CUT,
  /** SIGKILL and the loss of the data directory, followed by a restart that rejoins the cluster. */
  WIPE;

  /** Returns the name in lower case, as used in reports. */
  public String title() {
    return name().toLowerCase(Locale.ROOT);
  }
}
