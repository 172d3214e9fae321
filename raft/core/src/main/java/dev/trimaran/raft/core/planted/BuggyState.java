package dev.trimaran.raft.core.planted;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.raft.core.log.RaftLog;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.PlantedBug;
import dev.trimaran.raft.core.model.Restored;
import dev.trimaran.raft.core.model.Settings;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.core.progress.Progress;
import dev.trimaran.raft.core.quorum.Quorum;
import dev.trimaran.raft.core.role.Follower;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.role.RoleState;
import dev.trimaran.raft.core.state.CoreState;
import java.util.Collections;
import java.util.Comparator;
import java.util.Set;
import java.util.function.ToLongFunction;

/**
 * The state of a node with {@linkplain PlantedBug planted bugs}. It implements every bug of the
 * core, and is never created in production.
 *
 * <p>A bug overrides a method of the state where it can. Otherwise, the rule that the bug breaks
 * has one switch, {@code state instanceof BuggyState}. A method whose bug is not enabled leaves the
 * rule intact.
 */
public final class BuggyState extends CoreState {

  private final Set<PlantedBug> bugs;

  public BuggyState(
      NodeId self,
      Settings settings,
      Configuration initial,
      Restored restored,
      Randomness randomness) {
    bugs = settings.bugs();
    super(self, settings.limits(), initial, restored, randomness);
  }

  // Elections

  @Override
  public void sendWhenDurable(NodeId to, Message message) {
    if (bugs.contains(PlantedBug.REPLY_BEFORE_PERSIST)) {
      out().send(to, message);
    } else {
      super.sendWhenDurable(to, message);
    }
  }

  @Override
  protected void role(RoleState newRole) {
    if (bugs.contains(PlantedBug.VOTE_CLEARED_ON_STEP_DOWN) && newRole instanceof Follower) {
      clearVote();
    }
    super.role(newRole);
  }

  @Override
  public boolean isCandidateUpToDate(Message.VoteRequest request) {
    return bugs.contains(PlantedBug.VOTE_WITHOUT_LOG_CHECK) || super.isCandidateUpToDate(request);
  }

  // Replication

  /**
   * Returns the request for the follower to handle. The bug truncates the log even if its entries
   * match those of the request, and changes {@code prevTerm} so that the consistency check passes.
   */
  public Message.AppendRequest beforeAppend(Message.AppendRequest request) {
    RaftLog log = log();
    long prevIndex = request.prevIndex();
    if (!bugs.contains(PlantedBug.APPEND_WITHOUT_LOG_CHECK)
        || incomingSnapshot().isInstalling()
        || prevIndex > log.lastIndex()) {
      return request;
    }
    long firstReplaced = Math.max(prevIndex, log.knownCommit()) + 1;
    if (firstReplaced <= Math.min(log.lastIndex(), prevIndex + request.entries().size())) {
      truncateFrom(firstReplaced);
    }
    if (prevIndex <= log.knownCommit()) {
      return request;
    }
    return new Message.AppendRequest(
        request.term(),
        prevIndex,
        log.termAt(prevIndex),
        request.entries(),
        request.leaderCommit(),
        request.readContext());
  }

  /** Returns the index to commit, where {@code correct} is the result of the commit rule. */
  public long committableIndex(Leader leader, long correct) {
    Configuration current = membership().current();
    long durable = log().durable();
    ToLongFunction<NodeId> match = node -> leader.match(node, durable);
    boolean anyTerm = bugs.contains(PlantedBug.COMMIT_EARLIER_TERM_BY_COUNTING);
    long index;
    if (bugs.contains(PlantedBug.LEAVING_LEADER_COUNTS_ITSELF) && !leader.isVoter()) {
      NodeId slowest = Collections.min(current.voters(), Comparator.comparingLong(match));
      index =
          quorum().reachedIndex(node -> node.equals(slowest) ? durable : match.applyAsLong(node));
    } else if (bugs.contains(PlantedBug.REJOINING_COUNTS_AS_OUTGOING) && current.joint()) {
      ToLongFunction<NodeId> withRejoining =
          node -> {
            Progress progress = leader.follower(node);
            return progress == null ? match.applyAsLong(node) : progress.match();
          };
      index =
          Math.min(
              Quorum.of(Configuration.of(current.voters())).reachedIndex(match),
              Quorum.of(Configuration.of(current.outgoing())).reachedIndex(withRejoining));
    } else if (anyTerm) {
      index = quorum().reachedIndex(match);
    } else {
      return correct;
    }
    return anyTerm || index >= leader.termStartIndex() ? index : 0;
  }

  // Reads

  public boolean readsBeforeOwnTermCommit() {
    return bugs.contains(PlantedBug.READ_BEFORE_OWN_TERM_COMMIT);
  }

  /** Returns whether the leader serves reads without the heartbeats that confirm its leadership. */
  public boolean readsWithoutRound(Leader leader) {
    return bugs.contains(PlantedBug.READ_WITHOUT_QUORUM)
        || (bugs.contains(PlantedBug.LEASE_READ_BY_LOCAL_TICKS)
            && leader.quorumTicks() < limits().electionTicks());
  }

  // Membership changes

  /** Returns the configuration with which a change of voters begins. */
  public Configuration firstStep(Configuration joint) {
    return bugs.contains(PlantedBug.NO_JOINT_STEP)
        ? new Configuration(joint.voters(), Set.of(), joint.learners())
        : joint;
  }

  @Override
  public Quorum quorum() {
    return bugs.contains(PlantedBug.IN_FORCE_AT_COMMIT)
        ? Quorum.of(membership().at(log().knownCommit()))
        : super.quorum();
  }

  @Override
  public void truncateFrom(long index) {
    Configuration before = membership().current();
    super.truncateFrom(index);
    if (bugs.contains(PlantedBug.SURVIVES_TRUNCATION)) {
      membership().reset(index - 1, before);
    }
  }

  @Override
  public void resetTo(SnapshotMeta snapshot) {
    Configuration before = membership().current();
    super.resetTo(snapshot);
    if (bugs.contains(PlantedBug.SURVIVES_SNAPSHOT)) {
      membership().reset(snapshot.index(), before);
    }
  }

  @Override
  public boolean wasVoterBeforeUncommittedChange() {
    return !bugs.contains(PlantedBug.DEMOTED_VOTER_NEVER_STANDS)
        && super.wasVoterBeforeUncommittedChange();
  }
}
