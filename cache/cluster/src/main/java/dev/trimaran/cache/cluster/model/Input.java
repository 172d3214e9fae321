package dev.trimaran.cache.cluster.model;

import dev.trimaran.cache.cluster.table.OwnershipTable;

/** An event that the shell passes to a cluster node. */
public sealed interface Input {

  /**
   * The process has started. This is the first input, and precedes the replay of the node's files.
   *
   * @param clusterId the cluster that the data directory belongs to, or 0 for none
   */
  record Started(long clusterId) implements Input {}

  /** The node's files have been replayed. */
  record Loaded() implements Input {}

  /** A frame has arrived from the bus with this address. */
  record Received(String address, byte[] frame) implements Input {}

  /** A connection to the bus with this address was refused. */
  record Unreachable(String address) implements Input {}

  /** The table's Raft group has committed a change. An outdated table is ignored. */
  record TableChanged(OwnershipTable table) implements Input {}

  /** This node has become the leader of the table's Raft group, or has stopped being it. */
  record LeadershipChanged(boolean isLeader) implements Input {}

  /** This voter's Raft node has no disk space for a command, so another voter must propose it. */
  record ProposalRejected(byte[] command) implements Input {}

  /** Time has passed. The shell sends this about every 20 ms. */
  record Tick() implements Input {}

  /** The process is about to exit, so the node should hand over its shards. */
  record Stopping() implements Input {}

  /** Ends a batch of inputs and client requests. The node sends what the batch has produced. */
  record Flush() implements Input {}

  /** The clients have had their turn, so the node may do one short step of its long work. */
  record BackgroundStep() implements Input {}
}
