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
  /** Pauses a node for a while, without its knowledge. */
  PAUSE,
  PAUSE_LEADER,
  /** A node crashes and restarts. */
  KILL,
  KILL_LEADER,
  /** A majority of the nodes, or all nodes, crash at once. */
  POWER_LOSS,
  /** A node's clock runs fast or slow. */
  CLOCK_DRIFT,
  /** A node's wall clock jumps. */
  CLOCK_JUMP,
  SLOW_DISK,
  /** A node's fsync calls fail, so the node must stop. */
  SYNC_FAILURE,
  DISK_FULL,
  TRANSFER,
  /** Links drop, duplicate, reorder and delay more messages than usual. */
  BAD_LINKS
}
