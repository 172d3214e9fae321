package dev.trimaran.raft.core.role;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.core.progress.Progress;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The state of a leader: the progress of its followers, its pending reads, and its timers for
 * sending heartbeats and for checking that a quorum still responds (check-quorum).
 *
 * <p>The leader also tracks rejoining voters, which are voters that have lost their log. For each
 * rejoining voter, the leader appends an empty log entry called a barrier. The voter does not count
 * toward a quorum until the other voters have committed that entry.
 */
public final class Leader implements RoleState {

  private final NodeId self;
  private final long termStartIndex;
  private final Map<NodeId, Progress> followers = new TreeMap<>();
  private final Map<NodeId, Long> barriers = new TreeMap<>();
  private final ReadRounds reads = new ReadRounds();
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
   * Members that are no longer in the configuration are dropped.
   */
  public void configure(Configuration configuration, long next, RaftLimits limits) {
    followers.keySet().retainAll(configuration.members());
    for (NodeId member : configuration.members()) {
      if (!member.equals(self)) {
        followers.computeIfAbsent(member, id -> new Progress(next, limits));
      }
    }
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
   * committing entries. Returns {@code durable} for the leader itself, and 0 for a rejoining voter.
   */
  public long match(NodeId node, long durable) {
    if (node.equals(self)) {
      return durable;
    }
    Progress progress = followers.get(node);
    return progress == null || !countsTowardQuorum(node) ? 0 : progress.match();
  }

  /**
   * Returns whether {@code node} counts toward a quorum. A rejoining voter does not count until its
   * barrier is committed.
   */
  public boolean countsTowardQuorum(NodeId node) {
    return !barriers.containsKey(node);
  }

  /** Returns the index of the uncommitted barrier of a rejoining voter, or 0 if there is none. */
  public long barrier(NodeId node) {
    return barriers.getOrDefault(node, 0L);
  }

  /**
   * Resets the progress of a voter that has lost its log, and excludes that voter from quorums
   * until the entry at index {@code barrier} is committed.
   */
  public void startRejoin(NodeId node, long barrier, RaftLimits limits) {
    barriers.put(node, barrier);
    followers.put(node, new Progress(barrier, limits));
  }

  /**
   * Records a new commit index. Each rejoining voter whose barrier is now committed counts toward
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
