package dev.trimaran.raft.node.model;

import dev.trimaran.base.NodeId;
import java.io.IOException;

/**
 * Thrown when a node returns to a group that was recovered without it after the loss of a majority.
 */
public final class RemovedByRecoveryException extends IOException {

  private static final long serialVersionUID = 1L;

  /**
   * Creates the exception.
   *
   * @param self the node that is no longer a member
   * @param survivor the node on which the group was recovered
   */
  public RemovedByRecoveryException(NodeId self, NodeId survivor) {
    super(
        "node %s is no longer a member, because the group was recovered on node %s without it."
                .formatted(self, survivor)
            + " Its data directory is unchanged and may hold writes that the recovery lost. To use"
            + " this machine again, add it as a new member, with a new ID and an empty directory.");
  }
}
