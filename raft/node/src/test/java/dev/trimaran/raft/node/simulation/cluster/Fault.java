package dev.trimaran.raft.node.simulation.cluster;

/** The faults that the nemesis can inject. */
public enum Fault {
  /** Splits the nodes in two. */
  CUT,
  /** Drops messages from one node to another node, or to all nodes. */
  CUT_ONE_WAY,
  /** Isolates one node. */
  ISOLATE,
  /** Isolates the leader. */
  ISOLATE_LEADER,
  /** Stops a node for a while; it does not notice. */
  PAUSE,
  PAUSE_LEADER,
  /** A node crashes and restarts. */
  KILL,
  KILL_LEADER,
  /** A majority or all crash at once. */
  POWER_LOSS,
  /** A node's clock runs fast or slow. */
  CLOCK_DRIFT,
  /** A node's wall clock jumps. */
  CLOCK_JUMP,
  SLOW_DISK,
  /** Syncs of a node fail: it must stop. */
  SYNC_FAILURE,
  DISK_FULL,
  TRANSFER,
  /** Links lose, double, reorder and delay more than usual. */
  BAD_LINKS
}
