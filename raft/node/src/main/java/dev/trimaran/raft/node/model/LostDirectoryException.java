package dev.trimaran.raft.node.model;

import dev.trimaran.base.NodeId;
import java.io.IOException;

/** Thrown when a peer reports that this node has previously run with a different data directory. */
public final class LostDirectoryException extends IOException {

  private static final long serialVersionUID = 1L;

  public LostDirectoryException(NodeId self, NodeId peer) {
    super(
        "node %s previously ran with another data directory, according to node %s."
                .formatted(self, peer)
            + " If that directory still exists, start the node with it. If it is lost, start the"
            + " node with an empty directory and the option to rejoin (--initial-cluster-state"
            + " rejoin, or RaftNodeConfig.withRejoin in Java). The node will not vote until it has"
            + " caught up with the leader.");
  }
}
