package dev.trimaran.learn.adapter;

import dev.trimaran.base.NodeId;
import dev.trimaran.learn.raft.Status;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Role;
import java.util.HashSet;
import java.util.Set;

/**
 * Adds pre-vote (Raft dissertation, section 9.6) and check-quorum (section 6.2) to a learner's
 * Raft. With pre-vote, the learner's {@code onElectionTimeout} is called only if a majority would
 * vote for this node. With check-quorum, a leader steps down if it stops receiving replies from a
 * majority.
 */
final class ElectionGuards {

  private final LabNode node;
  private final Set<NodeId> preVotes = new HashSet<>();
  private final Set<NodeId> heard = new HashSet<>();
  private int ticksSinceLeaderContact;
  private int leadingTicks;

  ElectionGuards(LabNode node) {
    this.node = node;
  }

  void recordLeaderContact() {
    ticksSinceLeaderContact = 0;
  }

  void recordFollowerContact(NodeId follower) {
    heard.add(follower);
  }

  /**
   * Advances the timers by one tick, and returns whether this node is a leader that has lost
   * contact with a majority.
   */
  boolean tick(Status status) {
    ticksSinceLeaderContact = Math.min(ticksSinceLeaderContact + 1, node.electionTicks());
    leadingTicks = status.role() == Role.LEADER ? leadingTicks + 1 : 0;
    if (leadingTicks < node.electionTicks()) {
      return false;
    }
    heard.removeIf(follower -> !node.catchUp.countsTowardMajority(follower));
    boolean lost = !node.quorums.isQuorumWith(heard);
    heard.clear();
    leadingTicks = 0;
    return lost;
  }

  /** Requests pre-votes, and sets the timer for the next attempt. */
  void requestPreVotes(long term) {
    node.resetElectionTimer(node.electionTicks() + node.random(node.electionTicks()));
    node.takeTimerReset();
    preVotes.clear();
    preVotes.add(node.self());
    var request =
        new Message.VoteRequest(
            term + 1, true, false, node.log().lastIndex(), node.log().lastTerm());
    node.peers().forEach(peer -> node.sendNow(peer, request));
  }

  /** Abandons the pre-vote round, because the learner has reset its election timer. */
  void cancelPreVote() {
    preVotes.clear();
  }

  /** Records a granted pre-vote, and returns whether this node has just reached a majority. */
  boolean countPreVote(NodeId from) {
    if (preVotes.isEmpty() || !preVotes.add(from) || !node.quorums.isQuorum(preVotes)) {
      return false;
    }
    preVotes.clear();
    return true;
  }

  void respondToPreVote(NodeId from, Message.VoteRequest request, Status status) {
    boolean hasLeader =
        status.role() == Role.LEADER
            || (status.leader() != null && ticksSinceLeaderContact < node.electionTicks());
    boolean granted =
        !hasLeader
            && request.term() > status.term()
            && node.stored.isUpToDate(request.lastIndex(), request.lastTerm());
    long term = granted ? request.term() : status.term();
    node.sendNow(from, new Message.VoteResponse(term, true, granted));
  }
}
