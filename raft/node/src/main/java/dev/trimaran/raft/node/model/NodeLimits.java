package dev.trimaran.raft.node.model;

import dev.trimaran.base.Checks;
import java.time.Duration;

/**
 * Limits on the requests of a node.
 *
 * @param maxCommandBytes a larger command is refused as too large
 * @param maxInFlight proposals without outcome; more are refused as overloaded
 * @param maxReads reads without outcome; more are refused as overloaded
 * @param inboxCapacity frames from peers that wait; more are dropped
 * @param maxApplyLag committed entries not yet applied; beyond, proposals are refused as overloaded
 * @param maxAskBytes a larger question or answer is refused
 * @param proposalTimeout how long the node tries a proposal or read
 * @param closeTimeout how long a graceful stop may take to transfer leadership
 */
public record NodeLimits(
    int maxCommandBytes,
    int maxInFlight,
    int maxReads,
    int inboxCapacity,
    int maxApplyLag,
    int maxAskBytes,
    Duration proposalTimeout,
    Duration closeTimeout) {

  /** 2 MiB commands, 16,384 proposals, 65,536 reads and frames, 5 s; 1 MiB questions. */
  public static final NodeLimits DEFAULT =
      new NodeLimits(
          2 << 20,
          16_384,
          65_536,
          65_536,
          65_536,
          1 << 20,
          Duration.ofSeconds(5),
          Duration.ofSeconds(2));

  /** The most sequence numbers of a session at a time; the sessions of the core allow as many. */
  public static final int MAX_WINDOW = 1 << 16;

  public NodeLimits {
    Checks.argument(maxCommandBytes > 0, "maxCommandBytes must be positive");
    Checks.argument(
        maxInFlight > 0 && maxInFlight <= MAX_WINDOW,
        "maxInFlight must be from 1 to " + MAX_WINDOW);
    Checks.argument(maxReads > 0, "maxReads must be positive");
    Checks.argument(inboxCapacity > 0, "inboxCapacity must be positive");
    Checks.argument(maxApplyLag > 0, "maxApplyLag must be positive");
    Checks.argument(maxAskBytes > 0, "maxAskBytes must be positive");
    Checks.argument(proposalTimeout.isPositive(), "proposalTimeout must be positive");
    Checks.argument(closeTimeout.isPositive(), "closeTimeout must be positive");
  }
}
