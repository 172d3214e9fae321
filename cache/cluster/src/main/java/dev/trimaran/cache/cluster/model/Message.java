package dev.trimaran.cache.cluster.model;

import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.core.model.Slots;
import java.util.List;

/**
 * The body of a frame between two nodes. Any frame may be lost, duplicated or reordered, so each
 * message is either idempotent or names the state that it refers to. {@link MessageCodec} defines
 * the bytes.
 */
public sealed interface Message {

  /** Asks for a {@link Pong}. */
  record Ping() implements Message {}

  /** Answers a {@link Ping} with the sender's wall clock time. */
  record Pong(long wallMs) implements Message {}

  /** Says that the sender's event loop is busy but its process is alive. Sent by another thread. */
  record Alive() implements Message {}

  /** Carries only the frame header. The receiver replies with its table if that is newer. */
  record Hello() implements Message {}

  /** The sender's ownership table. */
  record Table(OwnershipTable table) implements Message {}

  /** An encoded table command, which the receiving voter proposes to the table's Raft group. */
  record Proposal(byte[] command) implements Message {}

  /** A message of the gossip protocol, which has its own versioned encoding. */
  record Gossip(byte[] payload) implements Message {}

  /**
   * A segment of an ordered link. It carries replicated writes or client requests, so it stays in
   * the buffer in which it arrived.
   *
   * @param link {@link FrameKind#STREAM} or {@link FrameKind#CLIENTS}
   */
  record Segment(FrameKind link, WireReader body) implements Message {}

  /**
   * Reports a node's progress to the primary of some of its replicas.
   *
   * @param excessBytes how much the primary should evict to bring the sender below its memory limit
   * @param pastReserve whether the sender is so far above its limit that it accepts no more writes
   * @param disk the state of the sender's disk; if it is full, the progress is only in memory
   */
  record Acknowledgements(
      long excessBytes, boolean pastReserve, List<Acknowledgement> replicas, DiskState disk)
      implements Message {}

  /** Says that the sender cannot write. It is repeated at each heartbeat while that lasts. */
  record DiskReport(DiskState disk) implements Message {}

  /** States how much memory the sender has for one write. It accompanies each {@link Pong}. */
  record MemoryReport(long roomBytes) implements Message {}

  /** Asks the controller for a failover, because the sender cannot reach these primaries. */
  record Missing(List<MissingPrimary> primaries) implements Message {}

  /** Identifies a primary by its shard and the version of the row that names it. */
  record MissingPrimary(int shard, long rowVersion) {}

  /** Asks a node to reject all earlier epochs of some shards, and to report its replicas. */
  record Fence(List<NextEpoch> epochs) implements Message {}

  /**
   * The epoch that a failover is about to begin.
   *
   * @param rowVersion the version of the row that the failover replaces
   */
  record NextEpoch(int shard, long rowVersion, int epoch) {}

  /**
   * Answers a {@link Fence}.
   *
   * @param loading whether the sender is still loading its files; if so, its positions are not
   *     final
   */
  record Fenced(boolean loading, List<FencedReplica> replicas) implements Message {}

  /**
   * The state of a replica after it was fenced.
   *
   * @param complete whether the replica has every entry as of {@code last}
   * @param last the version of the last write that it applied
   */
  record FencedReplica(int shard, long rowVersion, boolean complete, long last) {}

  /** The controller's report of what failovers are waiting for, in sentences for an operator. */
  record FailoverWaits(List<String> reasons) implements Message {}

  /** Tells a primary that the sender stores a replica to which nobody replicates. */
  record Unused(int shard) implements Message {}

  /** Asks a node for something that it can report even while a script blocks its event loop. */
  record Query(long id, Topic topic, boolean resp3) implements Message {}

  /** The subject of a {@link Query}. The ordinal is sent, so new topics go at the end. */
  enum Topic {
    /** The statistics that {@code INFO} adds up over the cluster. */
    TOTALS,
    SCRIPT_KILL,
    FUNCTION_KILL,
    FUNCTION_STATS,
    /** The size of each shard. Sent only to nodes that announce this topic in their gossip. */
    SHARD_SIZES,
    /** What sharding would do. Sent only to nodes that announce this topic in their gossip. */
    SHARDING
  }

  /** Answers the {@link Query} with the same ID. */
  record Answer(long id, byte[] payload) implements Message {}

  /** Answers a {@link Ping} while a script or function is running past its time limit. */
  record Busy(boolean isFunction) implements Message {}

  /**
   * Asks whether the receiver has enough memory for new replicas. Since release 2.
   *
   * @param bytesPerShard the sender's memory limit, divided by the number of its shards
   */
  record ReplicaRequests(long bytesPerShard, List<ReplicaRequest> requests) implements Message {}

  /** A replica that a primary wants to create, with its number of keys and its estimated size. */
  record ReplicaRequest(int shard, Purpose purpose, long keys, long bytes) {}

  /** Why a primary wants a new replica. The ordinal is sent. */
  enum Purpose {
    /** The plan assigns the shard to the receiver. */
    PLANNED,
    /** The replica stands in for one on a node that is down or out of memory. */
    REPLACEMENT,
    /** The only in-sync replica is on a node that is stopping, and no node has room for it. */
    RESCUE
  }

  /** Answers {@link ReplicaRequests}, or gives replicas back unasked. Since release 2. */
  record ReplicaDecisions(List<ReplicaDecision> decisions) implements Message {}

  /** The sender's decision about its replica of one shard. */
  record ReplicaDecision(int shard, Verdict verdict) {}

  /** Whether a node has room for a replica. The ordinal is sent. */
  enum Verdict {
    ACCEPT,
    DECLINE,
    /** The sender needs the memory of a replica that it holds, and asks the primary to drop it. */
    RELEASE
  }

  /** Says that the sender's earlier reports of being out of memory are void. Since release 2. */
  record LimitRaised() implements Message {}

  /** Asks the primary of an unsharded cluster to propose {@link TableCommand.SetShards}. */
  record Convert(Slots slots, int lastRun) implements Message {}
}
