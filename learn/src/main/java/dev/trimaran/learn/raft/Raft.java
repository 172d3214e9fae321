package dev.trimaran.learn.raft;

import dev.trimaran.base.NodeId;

/**
 * The rules of figure 2 for one node. The class has a public constructor that takes a {@link Node}.
 * One thread calls its methods, one at a time. After a crash a new object starts: it has only what
 * the old one saved, and the log.
 */
public interface Raft {

  /** What this node believes now. It changes nothing. */
  Status status();

  /** The election timer has run out. It stays off until {@link Node#resetElectionTimer}. */
  void onElectionTimeout();

  /** Called several times in each election timeout, in every role. */
  void onHeartbeatTimer();

  /** A candidate asks for the vote. The reply leaves once all that was saved is on disk. */
  VoteReply onRequestVote(NodeId from, RequestVote request);

  /** A reply arrived. It may be late, of an earlier term, or a duplicate. */
  void onVoteReply(NodeId from, VoteReply reply);

  /** A leader sends entries, or none as a heartbeat. The reply leaves once they are on disk. */
  AppendReply onAppendEntries(NodeId from, AppendEntries request);

  /** A reply arrived. It may be late, of an earlier term, or a duplicate. */
  void onAppendReply(NodeId from, AppendReply reply);

  /** This node leads, and commands of clients have just been appended to its log. */
  void onNewEntries();
}
