package dev.trimaran.learn.simulator;

import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.node.ConsensusFactory;
import java.util.Collections;
import java.util.List;

/**
 * What a cluster is made of.
 *
 * @param nodes the consensus of n1, n2, ...
 */
public record Setup(List<ConsensusFactory> nodes, RaftLimits limits, Judging judging) {

  /** Elections after 100 to 200 ms, a heartbeat every 30 ms, three entries in a message. */
  public static final RaftLimits LIVELY = limits(10, 3);

  /** No election timer runs out for a minute, so a script decides who stands. */
  public static final RaftLimits SCRIPTED = limits(6000, 3);

  /** As {@link #SCRIPTED}, with one entry in a message. */
  public static final RaftLimits ONE_BY_ONE = limits(6000, 1);

  /** What a broken invariant does. */
  public enum Judging {
    /** It ends the run. */
    STRICT,
    /** The run goes on, and {@link Cluster#finding} has it. */
    NOTED,
    /** Nothing: the script plays the other nodes, and {@link Cluster#takeSent} has the answers. */
    NONE
  }

  /** So many nodes of one kind. */
  public static Setup of(int count, ConsensusFactory kind, RaftLimits limits, Judging judging) {
    return new Setup(Collections.nCopies(count, kind), limits, judging);
  }

  private static RaftLimits limits(int electionTicks, int batch) {
    return new RaftLimits(electionTicks, 3, 1 << 16, batch, 1024, 1 << 20, 1 << 20, 1 << 10);
  }
}
