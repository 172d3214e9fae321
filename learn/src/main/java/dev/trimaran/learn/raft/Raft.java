package dev.trimaran.learn.raft;

import dev.trimaran.base.NodeId;

/**
 * One Raft node's implementation of the rules in figure 2 of the Raft paper. Your class needs a
 * public constructor that takes a {@link Node}. The methods are called from a single thread, one at
 * a time. After a crash, a new instance is created. Only the saved term, the saved vote and the log
 * survive the crash.
 */
public interface Raft {

  /** Returns this node's current role, term and leader. This method must not change any state. */
  Status status();

  /**
   * Called when the election timer expires, even on a leader. The timer stays off until you call
   * {@link Node#resetElectionTimer}.
   */
  void onElectionTimeout();

  /**
   * Called several times per election timeout, whether this node is a follower, a candidate or the
   * leader.
   */
  void onHeartbeatTimer();

  /**
   * Handles a candidate's vote request. The reply is sent once everything that you saved is on
   * disk.
   */
  VoteReply onRequestVote(NodeId from, RequestVote request);

  /**
   * Handles the reply to a vote request. The reply may be late, from an earlier term, or a
   * duplicate.
   */
  void onVoteReply(NodeId from, VoteReply reply);

  /**
   * Handles a leader's entries or heartbeat. The reply is sent once the appended entries are on
   * disk.
   */
  AppendReply onAppendEntries(NodeId from, AppendEntries request);

  /**
   * Handles the reply to an AppendEntries request. The reply may be late, from an earlier term, or
   * a duplicate.
   */
  void onAppendReply(NodeId from, AppendReply reply);

  /** Called on the leader after client commands have been appended to its log. */
  void onNewEntries();
}
