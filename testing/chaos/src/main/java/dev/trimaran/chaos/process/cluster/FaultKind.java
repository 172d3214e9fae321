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
  /** A disk on which no file can grow, until space is freed. The node must keep running. */
  FULL_DISK,
  /** A disk whose writes and syncs fail, followed by a restart. The node may exit. */
  FAILING_DISK,
  /** SIGKILL and the loss of the data directory, followed by a restart that rejoins the cluster. */
  WIPE;

  /** Returns the name in lower case, as used in reports. */
  public String title() {
    return name().toLowerCase(Locale.ROOT).replace('_', ' ');
  }

  /** Returns whether the server injects the fault itself, which requires {@code --chaos}. */
  public boolean needsChaosFlag() {
    return this == CUT || this == FULL_DISK || this == FAILING_DISK;
  }
}
