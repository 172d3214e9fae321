package dev.trimaran.raft.core.replication;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.membership.ConfigurationCodec;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.MemberChangeException;
import dev.trimaran.raft.core.model.MemberChangeException.Reason;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.core.planted.BuggyState;
import dev.trimaran.raft.core.progress.Progress;
import dev.trimaran.raft.core.read.LeaderReads;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.state.CoreState;
import dev.trimaran.raft.core.state.PendingTransfer;
import dev.trimaran.raft.core.state.Transitions;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of a membership change (Raft paper, section 6). A change of learners alone is
 * one log entry. A change of voters is two:
 *
 * <pre>
 *   old voters ──► joint entry ──────────► final entry ──────────► done
 *                  needs a majority of     needs a majority of
 *                  the old and of the new  the new voters
 * </pre>
 *
 * <ol>
 *   <li>A leader appends a configuration only after the previous configuration and an entry of its
 *       own term are committed. Otherwise two leaders could each extend the same configuration, and
 *       their quorums might not overlap (dissertation, section 4.1, and its erratum of 2015).
 *   <li>Every change of voters is joint, so there is only one path to test. Whichever leader finds
 *       the joint entry committed appends the final entry, so a change survives a failover.
 *   <li>A change of voters begins only while a majority of the new voters responds and is not
 *       rejoining. The joint entry takes effect at once, so without that majority the group could
 *       neither finish nor undo the change.
 *   <li>A leader that is not among the new voters transfers leadership before the final entry, so
 *       that clients need not wait for an election timeout. If the transfer fails, the leader
 *       continues until the final entry is committed, without counting itself (dissertation,
 *       section 4.2.2).
 *   <li>A former voter stands for election until it knows that its demotion is committed, because
 *       its log may be the only one that can win (dissertation, section 4.2.2). See {@code
 *       Campaign}.
 *   <li>A node answers vote and append requests even if its own configuration lacks the sender or
 *       the node itself, because that configuration may be outdated (dissertation, section 4.1).
 *   <li>A learner stands for election if it rejects a candidate that counts it as a voter and whose
 *       log ends in an earlier term, because otherwise no voter may be able to win. It hands over
 *       once it has committed an entry. See {@code Campaign}.
 * </ol>
 */
public final class Reconfiguration {

  private Reconfiguration() {}

  /**
   * Appends the first entry of a change, unless {@code target} is already the committed
   * configuration.
   *
   * @throws MemberChangeException if the change is rejected
   */
  public static void begin(CoreState state, View seen, Configuration target) {
    checkTarget(target);
    Leader leader = state.leaderState();
    if (leader == null) {
      NodeId known = state.role().leader();
      throw new MemberChangeException(
          Reason.NOT_LEADER,
          "only the leader can change the members; "
              + (known == null ? "wait until one is elected" : "repeat the call on node " + known));
    }
    Configuration current = state.membership().current();
    if (seen.term() != state.term() || !seen.configuration().equals(current)) {
      throw new MemberChangeException(
          Reason.STALE_VIEW,
          "the term or the members have changed since the view was taken; take a new view and"
              + " decide again");
    }
    checkIdle(state, leader);
    if (target.equals(current)) {
      return;
    }
    if (target.voters().equals(current.voters())) {
      append(state, leader, target);
      return;
    }
    checkNewVoters(state, leader, target.voters());
    var joint = new Configuration(target.voters(), current.voters(), target.learners());
    append(state, leader, state instanceof BuggyState buggy ? buggy.firstStep(joint) : joint);
  }

  private static void checkTarget(Configuration target) {
    if (target.joint()) {
      throw new MemberChangeException(
          Reason.INVALID,
          "the target must not have outgoing voters; name only the final voters and learners");
    }
    if (!Collections.disjoint(target.voters(), target.learners())) {
      throw new MemberChangeException(
          Reason.INVALID, "a node cannot be both a voter and a learner: " + target);
    }
  }

  /** Enforces rule 1. */
  private static void checkIdle(CoreState state, Leader leader) {
    String obstacle = null;
    if (state.membership().current().joint() || !state.isConfigurationCommitted()) {
      obstacle = "another membership change is in progress";
    } else if (state.log().knownCommit() < leader.termStartIndex()) {
      obstacle = "the leader has not yet committed an entry of its term";
    } else if (state.transfer() != null) {
      obstacle = "a leadership transfer is in progress";
    }
    if (obstacle != null) {
      throw new MemberChangeException(Reason.BUSY, obstacle + "; try again shortly");
    }
  }

  /** Enforces rule 3. */
  private static void checkNewVoters(CoreState state, Leader leader, Set<NodeId> voters) {
    List<NodeId> unavailable =
        voters.stream().filter(voter -> !isAvailable(state, leader, voter)).toList();
    if (voters.size() - unavailable.size() <= voters.size() / 2) {
      throw new MemberChangeException(
          Reason.NO_QUORUM,
          "the new voters "
              + voters
              + " would have no majority, because nodes "
              + unavailable
              + " are not responding or are still catching up; add a new node as a learner first,"
              + " start it, and try again");
    }
  }

  private static boolean isAvailable(CoreState state, Leader leader, NodeId node) {
    Progress progress = leader.follower(node);
    return node.equals(state.self())
        || (progress != null
            && leader.isMember(node)
            && progress.hasRespondedWithin(state.limits().electionTicks())
            && !progress.isRejoining());
  }

  /**
   * Appends the final entry once the joint entry is committed (rules 2 and 4). Called after each
   * input has been handled.
   */
  public static void leaveJoint(CoreState state) {
    Leader leader = state.leaderState();
    Configuration joint = state.membership().current();
    if (leader == null
        || !joint.joint()
        || !state.isConfigurationCommitted()
        || state.log().knownCommit() < leader.termStartIndex()
        || state.transfer() != null) {
      return;
    }
    if (!joint.voters().contains(state.self()) && leader.takeHandoverAttempt()) {
      NodeId successor = successor(state, leader);
      if (successor != null) {
        state.transfer(PendingTransfer.forLeavingLeader(successor));
        return;
      }
    }
    append(state, leader, new Configuration(joint.voters(), Set.of(), joint.learners()));
  }

  /**
   * Steps down if this leader is not a voter, once its configuration and an entry of its term are
   * committed (rules 4 and 7). Called after the followers have been sent the commit index.
   */
  public static void stepDownIfDemoted(CoreState state) {
    Leader leader = state.leaderState();
    if (leader == null
        || leader.isVoter()
        || !state.isConfigurationCommitted()
        || state.log().knownCommit() < leader.termStartIndex()) {
      return;
    }
    NodeId successor = successor(state, leader);
    if (successor != null) {
      state.out().send(successor, new Message.TimeoutNow(state.term()));
    }
    Transitions.follow(state, null);
  }

  /** Returns the available new voter with the longest log, or null if there is none. */
  private static @Nullable NodeId successor(CoreState state, Leader leader) {
    NodeId best = null;
    for (NodeId voter : state.membership().current().voters()) {
      if (isAvailable(state, leader, voter)
          && (best == null || leader.match(voter, 0) > leader.match(best, 0))) {
        best = voter;
      }
    }
    return best;
  }

  private static void append(CoreState state, Leader leader, Configuration configuration) {
    long index = state.log().lastIndex() + 1;
    byte[] data = ConfigurationCodec.encode(configuration);
    leader.addUncommittedBytes(data.length);
    state.append(new Entry(index, state.term(), EntryKind.CONFIGURATION, data));
    List<NodeId> added =
        configuration.members().stream().filter(id -> !leader.isMember(id)).toList();
    leader.configure(configuration, index, state.limits());
    // A node that is added again may still be using a barrier from its earlier membership, and then
    // does not ask for one. Assume that every added node is rejoining until it shows otherwise.
    added.forEach(id -> Objects.requireNonNull(leader.follower(id)).startRejoin(index));
    LeaderReads.completeIfConfirmed(state, leader); // the new quorum may have responded already
  }
}
