package dev.trimaran.events.node.model;

/**
 * Starts and stops scavenges on all nodes. A scavenge frees the disk space of events that readers
 * can no longer see. Calls may block, so use virtual threads.
 */
public interface Scavenging {

  /**
   * Starts a scavenge on every node, or returns the scavenge that is already running on this node.
   *
   * @throws dev.trimaran.raft.node.RaftException if the log cannot currently accept writes
   */
  Run start();

  /**
   * Stops a scavenge on every node.
   *
   * @return whether a scavenge with this id was running on this node
   * @throws dev.trimaran.raft.node.RaftException if the log cannot currently accept writes
   */
  boolean stop(String id);

  /** Returns the progress of the latest scavenge on this node. This method does not block. */
  ScavengeStatus status();

  /**
   * The result of {@link #start}.
   *
   * @param started true if this call started the scavenge, false if it was already running
   */
  record Run(String id, boolean started) {}
}
