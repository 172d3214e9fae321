package dev.trimaran.raft.node.simulation.cluster;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.node.RaftNode;
import dev.trimaran.raft.node.simulation.model.InvariantChecker;
import dev.trimaran.raft.node.simulation.store.Store;
import java.io.IOException;

/** Starts one node from the contents of its disk. */
@FunctionalInterface
public interface NodeFactory {

  /** The arguments for starting a node. */
  record Start(
      NodeId id,
      World world,
      Configuration configuration,
      Options options,
      Store store,
      InvariantChecker invariantChecker) {}

  RaftNode start(Start start) throws IOException;
}
