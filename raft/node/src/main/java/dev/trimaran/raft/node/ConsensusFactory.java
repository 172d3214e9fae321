package dev.trimaran.raft.node;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Consensus;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Restored;

/**
 * Creates the {@link Consensus} implementation for a node: either the production core or your own.
 */
@FunctionalInterface
public interface ConsensusFactory {

  /**
   * Creates the consensus for a starting node.
   *
   * @param initial the configuration to use until a snapshot or the log provides one
   * @param restored the state recovered from storage
   */
  Consensus create(
      NodeId self,
      Configuration initial,
      RaftLimits limits,
      Restored restored,
      Randomness randomness);
}
