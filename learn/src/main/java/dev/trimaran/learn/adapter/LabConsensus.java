package dev.trimaran.learn.adapter;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.learn.raft.Node;
import dev.trimaran.learn.raft.Raft;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Consensus;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.Retention;
import dev.trimaran.raft.node.ConsensusFactory;
import java.util.function.Function;

/**
 * A factory that lets a server use a learner's Raft as its consensus implementation. A subclass
 * passes the constructor of the learner's class to {@link #LabConsensus(Function)}.
 */
public class LabConsensus implements ConsensusFactory {

  private final Function<Node, Raft> raft;
  private final Parts parts;
  private final boolean guarded;

  /**
   * Creates a factory that extends the learner's Raft with all features needed in a real cluster.
   */
  public LabConsensus(Function<Node, Raft> raft) {
    this(raft, Parts.BUILT_IN);
  }

  /** Creates a factory that uses the learner's solutions of the optional exercises. */
  public LabConsensus(Function<Node, Raft> raft, Parts parts) {
    this(raft, parts, true);
  }

  private LabConsensus(Function<Node, Raft> raft, Parts parts, boolean guarded) {
    this.parts = parts;
    this.raft = raft;
    this.guarded = guarded;
  }

  /**
   * Returns a factory that runs only the rules in figure 2 of the Raft paper, without pre-vote,
   * check-quorum or a no-op entry at the start of a term. Those features would hide mistakes from
   * the grader.
   */
  public static LabConsensus bare(Function<Node, Raft> raft) {
    return new LabConsensus(raft, Parts.BUILT_IN, false);
  }

  @Override
  public final Consensus create(
      NodeId self,
      Configuration initial,
      RaftLimits limits,
      Restored restored,
      Randomness randomness) {
    Checks.argument(
        restored.retention() == Retention.COMPACT, "a learner's Raft cannot run the event store");
    var node = new LabNode(self, initial, limits, restored, randomness, parts);
    return new Adapter(node, raft, parts, guarded);
  }
}
