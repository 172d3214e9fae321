package dev.trimaran.learn.adapter;

import dev.trimaran.base.NodeId;
import dev.trimaran.learn.parts.Members;
import dev.trimaran.learn.raft.Status;
import dev.trimaran.raft.core.membership.ConfigurationCodec;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.MemberChangeException;
import dev.trimaran.raft.core.model.MemberChangeException.Reason;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Runs membership changes with the learner's {@link Members}. The learner's Raft compares a count
 * with one number, which cannot express the two majorities of joint consensus. This class therefore
 * counts the votes and the replicas instead.
 */
final class MemberChanges {

  private final LabNode node;
  private final Set<NodeId> votes = new HashSet<>();
  private final Map<NodeId, Long> matchIndex = new HashMap<>();

  MemberChanges(LabNode node) {
    this.node = node;
  }

  /** Resets the counts after a change of role or term. */
  void clear() {
    votes.clear();
    matchIndex.clear();
  }

  void recordVote(NodeId from) {
    votes.add(from);
  }

  boolean hasWon() {
    return node.quorums.isQuorumWith(votes);
  }

  void recordMatch(NodeId follower, long index) {
    matchIndex.merge(follower, index, Math::max);
  }

  /** Stops counting a follower that has lost its log. */
  void forget(NodeId follower) {
    matchIndex.remove(follower);
  }

  /**
   * Commits the entries that a quorum stores, and appends the final configuration of a change if it
   * is due. Returns whether an entry was appended.
   */
  boolean advance(long term) {
    matchIndex.keySet().retainAll(node.peers());
    matchIndex.values().forEach(index -> commitIfReplicated(index, term));
    commitIfReplicated(node.log().lastIndex(), term);
    if (!hasCommittedIn(term)) {
      return false;
    }
    Optional<Configuration> last = node.quorums.members().finish(node.log().commitIndex());
    last.ifPresent(configuration -> append(configuration, term));
    return last.isPresent();
  }

  private void commitIfReplicated(long index, long term) {
    if (index > node.log().commitIndex() && node.stored.matches(index, term)) {
      var replicas = new HashSet<>(matchIndex.keySet());
      replicas.removeIf(follower -> matchIndex.getOrDefault(follower, 0L) < index);
      if (node.quorums.isQuorumWith(replicas)) {
        node.stored.commitTo(index);
      }
    }
  }

  private boolean hasCommittedIn(long term) {
    return node.log().termAt(node.log().commitIndex()) == term;
  }

  /** Appends the first entry of a change, unless {@code target} is already committed. */
  void begin(View seen, Configuration target, Status status) {
    Configuration current = node.quorums.current();
    require(
        !target.joint() && Collections.disjoint(target.voters(), target.learners()),
        Reason.INVALID,
        "the target must not have outgoing voters, or a node that is both a voter and a learner");
    require(
        status.role() == Role.LEADER,
        Reason.NOT_LEADER,
        "only the leader can change the members; repeat the call on the leader");
    require(
        seen.term() == status.term() && seen.configuration().equals(current),
        Reason.STALE_VIEW,
        "the term or the members have changed since the view was taken; take a new view");
    // Without this rule, two leaders could each extend the same configuration (erratum of 2015 to
    // section 4.1 of the dissertation).
    require(
        hasCommittedIn(status.term()),
        Reason.BUSY,
        "the leader has not yet committed an entry of its term; try again shortly");
    Optional<Configuration> first = node.quorums.members().begin(target, node.log().commitIndex());
    require(
        first.isPresent(),
        Reason.BUSY,
        "another membership change is in progress; try again shortly");
    long known =
        target.voters().stream()
            .filter(voter -> voter.equals(node.self()) || matchIndex.containsKey(voter))
            .count();
    require(
        known > target.voters().size() / 2,
        Reason.NO_QUORUM,
        "most of the new voters have not responded to this leader; add a new node as a learner"
            + " first, start it, and try again");
    if (!target.equals(current)) {
      append(first.orElseThrow(), status.term());
    }
  }

  private static void require(boolean holds, Reason reason, String message) {
    if (!holds) {
      throw new MemberChangeException(reason, message);
    }
  }

  private void append(Configuration configuration, long term) {
    byte[] data = ConfigurationCodec.encode(configuration);
    node.log().append(new Entry(node.log().lastIndex() + 1, term, EntryKind.CONFIGURATION, data));
  }
}
