package dev.trimaran.learn.simulator;

import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.node.ConsensusFactory;
import java.util.Collections;
import java.util.List;

/**
 * The configuration of a simulated cluster.
 *
 * @param nodes the consensus implementation of n1, n2, ...
 */
public record Setup(
    List<ConsensusFactory> nodes, RaftLimits limits, ViolationPolicy violationPolicy) {

  /**
   * Limits with an election timeout of 100 to 200 ms, a heartbeat every 30 ms, and three entries
   * per message.
   */
  public static final RaftLimits SHORT_TIMEOUTS = limits(10, 3);

  /**
   * Limits with an election timeout of at least a minute. Elections then never start on their own,
   * so a test can decide which node starts one.
   */
  public static final RaftLimits SCRIPTED = limits(6000, 3);

  /** Same as {@link #SCRIPTED}, but with one entry per message. */
  public static final RaftLimits SCRIPTED_SINGLE_ENTRY = limits(6000, 1);

  /** How a violated invariant is handled. */
  public enum ViolationPolicy {
    /** The violation aborts the run. */
    STRICT,
    /** The run continues, and {@link Cluster#finding} returns the violation. */
    NOTED,
    /**
     * Violations are ignored, and messages are not delivered. The test plays the part of the other
     * nodes, and reads the replies from {@link Cluster#takeSent}.
     */
    NONE
  }

  /** Returns a setup with {@code count} nodes of the same implementation. */
  public static Setup of(
      int count, ConsensusFactory kind, RaftLimits limits, ViolationPolicy violationPolicy) {
    return new Setup(Collections.nCopies(count, kind), limits, violationPolicy);
  }

  private static RaftLimits limits(int electionTicks, int batch) {
    return new RaftLimits(electionTicks, 3, 1 << 16, batch, 1024, 1 << 20, 1 << 20, 1 << 10);
  }
}
