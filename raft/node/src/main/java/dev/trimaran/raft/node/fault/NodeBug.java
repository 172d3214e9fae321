package dev.trimaran.raft.node.fault;

import java.util.function.Supplier;

/**
 * Bugs in membership and healing that a test can switch on, to prove that the simulation detects
 * them. A bug is enabled only on the calling thread and only for the duration of {@link #plantIn}.
 * A simulation runs all of its nodes on that thread, whereas a real node runs on threads of its
 * own. No flag or configuration file can enable a bug.
 */
public enum NodeBug {
  /** The reconciler acts on its local copy of the member list, without a linearizable read. */
  STALE_LIST,
  /** After a damaged checkpoint, the voters are taken from the flags instead of from the log. */
  VOTERS_FROM_FLAGS,
  /** Damaged files are moved away before the node has durably recorded that it is rejoining. */
  FILES_MOVED_BEFORE_REJOINING;

  private static final ThreadLocal<NodeBug> PLANTED = new ThreadLocal<>();

  /** Returns whether this bug is enabled. Always false in production. */
  public boolean isPlanted() {
    return PLANTED.get() == this;
  }

  /** Runs a simulation with this bug enabled and returns its result. */
  public <T> T plantIn(Supplier<T> simulation) {
    PLANTED.set(this);
    try {
      return simulation.get();
    } finally {
      PLANTED.remove();
    }
  }
}
