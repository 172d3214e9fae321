package dev.trimaran.raft.node.model;

import dev.trimaran.base.Checks;
import java.time.Duration;

/**
 * The limits on a node's requests.
 *
 * <p>To disable a timeout, pass {@code ChronoUnit.FOREVER.getDuration()}. Durations are capped at
 * 73 years.
 *
 * @param maxCommandBytes the maximum size of a command; larger commands fail with {@code TOO_LARGE}
 * @param maxInFlight the maximum number of pending proposals; further proposals fail with {@code
 *     OVERLOADED}
 * @param maxReads the maximum number of pending reads; further reads fail with {@code OVERLOADED}
 * @param inboxCapacity the maximum number of queued frames from peers; further frames are dropped
 * @param maxApplyLag the maximum number of committed but unapplied entries; while this limit is
 *     exceeded, proposals fail with {@code OVERLOADED}
 * @param maxAskBytes the maximum size of a request or response of {@code RaftNode.ask}
 * @param proposalTimeout how long the node retries a proposal or a read before reporting a failure
 * @param closeTimeout how long a graceful shutdown waits for the leadership transfer and pending
 *     writes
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

  /**
   * The defaults. Commands are limited to 2 MiB and peer requests to 1 MiB. At most 16,384
   * proposals may be pending. Pending reads, queued frames and unapplied entries are each limited
   * to 65,536. The proposal timeout is 5 s and the close timeout is 2 s.
   */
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

  /**
   * The maximum distance between the sequence numbers of a node's oldest and newest pending
   * proposals. Duplicate commands can be detected only within a window of this size.
   */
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
