package dev.trimaran.raft.core.role;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.ProgressState;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.core.progress.Progress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of a leader: the progress of its followers, its pending reads, and its timers for
 * sending heartbeats and for checking that a quorum still responds (check-quorum).
 *
 * <p>The leader also tracks rejoining members, which are members that have lost their log. For each
 * rejoining member, the leader appends an empty log entry called a barrier. The member does not
 * count toward a quorum until the other voters have committed that entry.
 */
public final class Leader implements RoleState {

  private final NodeId self;
  private final long termStartIndex;
  private final Map<NodeId, Progress> followers = new TreeMap<>();
  private final Map<NodeId, Long> barriers = new TreeMap<>();
  private final ReadRounds reads = new ReadRounds();
  private Set<NodeId> members = Set.of();
  private boolean voter;
  private boolean handoverAttempted;
  private int removedTicks;
  private boolean heartbeatDue;
  private int heartbeatTicks;
  private int quorumTicks;
  private long uncommittedBytes;
  private long releasedIndex;

  /**
   * Creates the state for a new term.
   *
   * @param termStartIndex the index of the leader's first entry in this term; all later entries are
   *     in this term too
   */
  public Leader(NodeId self, long termStartIndex) {
    this.self = self;
    this.termStartIndex = termStartIndex;
    this.releasedIndex = termStartIndex - 1;
  }

  @Override
  public Role role() {
    return Role.LEADER;
  }

  @Override
  public NodeId leader() {
    return self;
  }

  /**
   * Adopts a membership configuration. Replication to each new member starts at index {@code next}.
   * Removed members remain followers until {@link #tickRemoved} drops them.
   */
  public void configure(Configuration configuration, long next, RaftLimits limits) {
    Set<NodeId> previous = members;
    members = configuration.members();
    voter = configuration.isVoter(self);
    removedTicks = 0;
    for (NodeId member : members) {
      if (!member.equals(self) && !previous.contains(member)) {
        followers.put(member, new Progress(next, limits));
      }
    }
  }

  /**
   * Counts one tick during which the configuration is committed, and drops the removed members
   * after {@code limit} such ticks. Until then they receive the log, so that they learn that their
   * removal is committed and stop standing for election.
   */
  public void tickRemoved(int limit) {
    if (removedTicks < limit && ++removedTicks == limit) {
      followers.keySet().retainAll(members);
    }
  }

  /** Returns whether {@code node} is a voter or a learner in the current configuration. */
  public boolean isMember(NodeId node) {
    return members.contains(node);
  }

  /** Returns false if this leader has appended its own demotion or removal. */
  public boolean isVoter() {
    return voter;
  }

  /** Returns true only once: a leaving leader makes a single attempt to transfer leadership. */
  public boolean takeHandoverAttempt() {
    boolean first = !handoverAttempted;
    handoverAttempted = true;
    return first;
  }

  public Map<NodeId, Progress> followers() {
    return followers;
  }

  /** Returns the progress of each follower, for a {@link View}. */
  public List<View.FollowerProgress> progress() {
    var all = new View.FollowerProgress[followers.size()];
    int count = 0;
    for (Map.Entry<NodeId, Progress> each : followers.entrySet()) {
      Progress followerProgress = each.getValue();
      all[count++] =
          new View.FollowerProgress(
              each.getKey(),
              followerProgress.match(),
              followerProgress.next(),
              followerProgress.state());
    }
    return List.of(all);
  }

  public @Nullable Progress follower(NodeId node) {
    return followers.get(node);
  }

  /**
   * Returns the highest index that {@code node} is known to have stored, for the purpose of
   * committing entries. Returns {@code durable} for the leader itself, and 0 for a rejoining
   * member.
   */
  public long match(NodeId node, long durable) {
    if (node.equals(self)) {
      return durable;
    }
    Progress progress = followers.get(node);
    return progress == null || !countsTowardQuorum(node) ? 0 : progress.match();
  }

  /**
   * Returns whether {@code node} counts toward a quorum. A rejoining member does not count until
   * its barrier is committed.
   */
  public boolean countsTowardQuorum(NodeId node) {
    return !barriers.containsKey(node);
  }

  /** Returns the index of the uncommitted barrier of a rejoining member, or 0 if there is none. */
  public long barrier(NodeId node) {
    return barriers.getOrDefault(node, 0L);
  }

  /**
   * Resets the progress of a member that has lost its log, and excludes that member from quorums
   * until the entry at index {@code barrier} is committed.
   */
  public void startRejoin(NodeId node, long barrier, RaftLimits limits) {
    barriers.put(node, barrier);
    var progress = new Progress(barrier, limits);
    progress.startRejoin(barrier);
    followers.put(node, progress);
  }

  /**
   * Records a new commit index. Each rejoining member whose barrier is now committed counts toward
   * quorums again.
   */
  public void onCommitted(long index) {
    barriers.values().removeIf(barrier -> barrier <= index);
  }

  public long termStartIndex() {
    return termStartIndex;
  }

  public ReadRounds reads() {
    return reads;
  }

  public void requestHeartbeat() {
    heartbeatDue = true;
  }

  public boolean takeHeartbeat() {
    boolean due = heartbeatDue;
    heartbeatDue = false;
    return due;
  }

  /** Counts one tick and returns whether a heartbeat is due. */
  public boolean tickHeartbeat(int interval) {
    heartbeatTicks++;
    if (heartbeatTicks < interval) {
      return false;
    }
    heartbeatTicks = 0;
    heartbeatDue = true;
    return true;
  }

  /** Counts one tick and returns whether it is time to check that a quorum is still responding. */
  public boolean tickQuorum(int interval) {
    quorumTicks++;
    if (quorumTicks < interval) {
      return false;
    }
    quorumTicks = 0;
    return true;
  }

  public int quorumTicks() {
    return quorumTicks;
  }

  /** Returns the number of ticks before the tick that sends a heartbeat or checks the quorum. */
  public int idleTicks(RaftLimits limits) {
    int untilCheck = limits.electionTicks() - quorumTicks - 1;
    if (followers.isEmpty()) {
      return untilCheck;
    }
    for (Progress progress : followers.values()) {
      if (progress.state() == ProgressState.SNAPSHOT) {
        return 0; // A chunk has its own timeout.
      }
    }
    return Math.min(untilCheck, limits.heartbeatTicks() - heartbeatTicks - 1);
  }

  /**
   * Returns the index of the last entry in this term that is both committed and durable on this
   * node, or {@code termStartIndex - 1} if there is none.
   */
  public long releasedIndex() {
    return releasedIndex;
  }

  /** Records that the entry at {@code index} is committed and locally durable. */
  public void releaseEntry(long index, int bytes) {
    releasedIndex = index;
    uncommittedBytes -= bytes;
  }

  /**
   * Returns the total size of this term's entries that are still uncommitted or not yet durable on
   * this node. The result is never negative.
   */
  public long uncommittedBytes() {
    return uncommittedBytes;
  }

  public void addUncommittedBytes(long bytes) {
    uncommittedBytes += bytes;
  }

  /** Checks the invariants. Called after every input. */
  public void check() {
    Checks.that(uncommittedBytes >= 0, "0 <= uncommittedBytes", 0, uncommittedBytes);
    followers.values().forEach(Progress::check);
  }
}
