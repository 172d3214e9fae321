package dev.trimaran.raft.core.model;

import dev.trimaran.base.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A Raft message between nodes. */
public sealed interface Message {

  /** Returns the sender's term, or 0 if the term is irrelevant to this message. */
  long term();

  /**
   * The RequestVote RPC (Raft paper, figure 2).
   *
   * @param term the term in which the candidate wants to be elected; for a pre-vote, the
   *     candidate's current term plus one
   * @param pre whether this is a pre-vote. A pre-vote only asks whether the candidate could win,
   *     and changes no node's term (dissertation, section 9.6).
   * @param transfer whether the leader requested this election in order to transfer leadership. If
   *     so, voters respond even though they are in contact with a leader.
   */
  record VoteRequest(long term, boolean pre, boolean transfer, long lastIndex, long lastTerm)
      implements Message {}

  /**
   * The response to a {@link VoteRequest}.
   *
   * @param term the term of the request if the vote is granted, otherwise the voter's current term
   */
  record VoteResponse(long term, boolean pre, boolean granted) implements Message {}

  /**
   * The AppendEntries RPC (Raft paper, figure 2). A request without entries is a heartbeat, or a
   * probe that checks whether the logs match at {@code prevIndex}.
   *
   * @param readContext a counter that the leader increments whenever it needs to confirm its
   *     leadership for a batch of reads. The follower copies the value into its response. Once a
   *     quorum has returned the value, the leader knows that it has not been replaced and can serve
   *     the reads (dissertation, section 6.4).
   */
  record AppendRequest(
      long term,
      long prevIndex,
      long prevTerm,
      List<Entry> entries,
      long leaderCommit,
      long readContext)
      implements Message {}

  /**
   * The response to an {@link AppendRequest}. It is sent only after the acknowledged entries are
   * durable.
   *
   * @param success whether the follower's log matched at {@code prevIndex}
   * @param matchIndex on success, the last index up to which the follower's log is durable and
   *     known to match the leader's; on rejection, the {@code prevIndex} of the rejected request
   * @param hintIndex on rejection, the largest index at which the logs may still match
   * @param hintTerm the term of the follower's entry at {@code hintIndex}
   */
  record AppendResponse(
      long term, boolean success, long matchIndex, long hintIndex, long hintTerm, long readContext)
      implements Message {

    /** Returns a copy that acknowledges the log only up to {@code match}. */
    public AppendResponse upTo(long match) {
      return new AppendResponse(term, success, match, hintIndex, hintTerm, readContext);
    }
  }

  /** One chunk of the InstallSnapshot RPC (Raft paper, figure 13). */
  record SnapshotChunk(long term, SnapshotMeta meta, long offset, byte[] data, boolean last)
      implements Message {}

  /**
   * The response to a {@link SnapshotChunk}.
   *
   * @param snapshotIndex the last log index of the snapshot, which identifies the snapshot
   * @param nextOffset the offset of the chunk that the follower expects next; 0 if the follower has
   *     restarted
   * @param installed whether the whole snapshot is durable and installed
   */
  record SnapshotResponse(long term, long snapshotIndex, long nextOffset, boolean installed)
      implements Message {}

  /**
   * Asks the target of a leadership transfer to start an election immediately (dissertation,
   * section 3.10).
   */
  record TimeoutNow(long term) implements Message {}

  /** Proposals that a follower forwards to the leader, in batches. */
  record ForwardedProposals(long term, List<Proposal> proposals) implements Message {}

  /** Reports that none of these forwarded proposals were appended. */
  record ProposalsRefused(long term, List<Long> ids, Refusal why, @Nullable NodeId leader)
      implements Message {}

  /**
   * A follower's request for a read index. This is the log index that the follower must have
   * applied before it can serve a linearizable read (dissertation, section 6.4).
   */
  record ReadIndexRequest(long term, long context) implements Message {}

  /**
   * The response to a {@link ReadIndexRequest}.
   *
   * @param index the read index, or -1 if the request was rejected
   */
  record ReadIndexResponse(long term, long context, long index) implements Message {}

  /**
   * A request that a voter sends to the leader after losing its stored log and vote, for example
   * because its disk was replaced. The voter asks how much of the log it must store before it can
   * count toward a quorum again.
   */
  record RejoinRequest(long term) implements Message {}

  /**
   * The response to a {@link RejoinRequest}.
   *
   * @param barrier the index up to which the voter must store the log before it may vote again. The
   *     entry at this index belongs to {@code term}, and the leader appended it after receiving the
   *     voter's request.
   */
  record RejoinResponse(long term, long barrier) implements Message {}
}
