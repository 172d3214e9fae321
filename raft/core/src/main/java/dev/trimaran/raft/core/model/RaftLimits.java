package dev.trimaran.raft.core.model;

import dev.trimaran.base.Checks;

/**
 * Timeouts and size limits of the Raft protocol.
 *
 * @param electionTicks the minimum number of ticks without a leader before a node starts an
 *     election. The actual timeout is random in {@code [electionTicks, 2 * electionTicks)}, which
 *     makes split votes rare (Raft paper, section 5.2).
 * @param heartbeatTicks the number of ticks between heartbeats
 * @param maxBatchBytes the maximum size of the entries in one AppendEntries request; a single entry
 *     may exceed it
 * @param maxBatchEntries the maximum number of entries in one AppendEntries request
 * @param maxInflightMessages the maximum number of unacknowledged requests per follower
 * @param maxInflightBytes the maximum number of unacknowledged bytes per follower
 * @param maxUncommittedBytes the maximum size of the entries that are uncommitted or not yet
 *     durable on the leader; further proposals are rejected with {@link Refusal#OVERLOADED}
 * @param snapshotChunkBytes the size of a snapshot chunk
 */
public record RaftLimits(
    int electionTicks,
    int heartbeatTicks,
    int maxBatchBytes,
    int maxBatchEntries,
    int maxInflightMessages,
    int maxInflightBytes,
    long maxUncommittedBytes,
    int snapshotChunkBytes) {

  public static final RaftLimits DEFAULT =
      new RaftLimits(50, 5, 1 << 20, 4096, 64, 8 << 20, 64L << 20, 256 << 10);

  public RaftLimits {
    Checks.argument(heartbeatTicks > 0, "heartbeatTicks must be positive");
    Checks.argument(
        electionTicks > 2L * heartbeatTicks, "electionTicks must exceed two heartbeats");
    Checks.argument(maxBatchBytes > 0 && maxBatchEntries > 0, "batch limits must be positive");
    Checks.argument(
        maxInflightMessages > 0 && maxInflightBytes > 0, "in-flight limits must be positive");
    Checks.argument(maxUncommittedBytes > 0, "maxUncommittedBytes must be positive");
    Checks.argument(snapshotChunkBytes > 0, "snapshotChunkBytes must be positive");
  }
}
