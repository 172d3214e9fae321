package dev.trimaran.cache.node.cluster;

import dev.trimaran.cache.cluster.table.OwnershipTable;

/** The port to the Raft group that keeps the ownership table; only voters have one. */
public interface TableGroup {

  /** Called on any thread; it must not wait. */
  interface Listener {

    /** The table after the commands that are committed; a call may stand for several. */
    void changed(OwnershipTable table);

    /** This node has become the group's leader, or has ceased to be. */
    void leads(boolean is);
  }

  /** Sets the listener, and tells it the present state at once. */
  void listen(Listener listener);

  /** Proposes the bytes of a {@code TableCommand}; never waits. The command may be lost. */
  void propose(byte[] command);
}
