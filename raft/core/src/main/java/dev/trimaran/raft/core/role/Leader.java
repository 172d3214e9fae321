package dev.trimaran.raft.core.role;

import java.util.List;
import dev.trimaran.raft.core.model.View;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import dev.trimaran.raft.core.model.RaftLimits;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.progress.Progress;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A leader: the progress of its followers, its reads, and its timers for heartbeats and
 * check-quorum.
 */
public final class Leader implements RoleState {

  private final NodeId self;
  private final long openingIndex;
  private final Map<NodeId, Progress> followers = new TreeMap<>();
  private final Map<NodeId, Long> barriers = new TreeMap<>();
  private final ReadRounds reads = new ReadRounds();
  private boolean heartbeatDue;
  private int heartbeatTicks;
  private int quorumTicks;
  private long uncommittedBytes;
  private long settled;

  /**
   * @param openingIndex index of the entry that opens the term; every later entry belongs to the
   *     term too
   */
  public Leader(NodeId self, long openingIndex) {
    this.self = self;
    this.openingIndex = openingIndex;
    this.settled = openingIndex - 1;
  }

  @Override
  public Role role() {
    return Role.LEADER;
  }

  @Override
  public NodeId leader() {
    return self;
  }

  /** Adopts a configuration: probes new members from {@code next} and forgets those that left. */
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

  /** Of each follower, for a {@link View}. */
  public List<View.FollowerProgress> progress() {
    var all = new View.FollowerProgress[followers.size()];
    int count = 0;
    for (Map.Entry<NodeId, Progress> each : followers.entrySet()) {
      Progress own = each.getValue();
      all[count++] = new View.FollowerProgress(each.getKey(), own.match(), own.next(), own.state());
    }
    return List.of(all);
  }

  public @Nullable Progress follower(NodeId node) {
    return followers.get(node);
  }

  /** The last index that {@code node} is known to hold; for this node that is {@code durable}. */
  public long match(NodeId node, long durable) {
    if (node.equals(self)) {
      return durable;
    }
    Progress progress = followers.get(node);
    return progress == null || !counts(node) ? 0 : progress.match();
  }

  /**
   * Whether the answers of {@code node} count towards a quorum: it has lost nothing, or its barrier
   * is committed.
   */
  public boolean counts(NodeId node) {
    return !barriers.containsKey(node);
  }

  /** The entry that {@code node} must hold before it counts, 0 when it counts. */
  public long barrier(NodeId node) {
    return barriers.getOrDefault(node, 0L);
  }

  /**
   * A voter lost its log: the leader sends it everything again, and counts it once the barrier is
   * committed.
   */
  public void lostAll(NodeId node, long barrier, RaftLimits limits) {
    barriers.put(node, barrier);
    followers.put(node, new Progress(barrier, limits));
  }

  /** The voters that count have committed the entries up to {@code index}. */
  public void committed(long index) {
    barriers.values().removeIf(barrier -> barrier <= index);
  }

  public long openingIndex() {
    return openingIndex;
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

  /** One tick; returns whether a heartbeat is due. */
  public boolean tickHeartbeat(int interval) {
    heartbeatTicks++;
    if (heartbeatTicks < interval) {
      return false;
    }
    heartbeatTicks = 0;
    heartbeatDue = true;
    return true;
  }

  /** Counts one tick; returns whether it is time to check that a quorum answered. */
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
   * The last entry of this term that is committed and durable here; before there is one, {@code
   * openingIndex - 1}.
   */
  public long settled() {
    return settled;
  }

  /** The next entry is committed and durable here. */
  public void settle(long index, int bytes) {
    settled = index;
    uncommittedBytes -= bytes;
  }

  /** Bytes of the entries of this term that are not settled; never negative. */
  public long uncommittedBytes() {
    return uncommittedBytes;
  }

  public void addUncommittedBytes(long bytes) {
    uncommittedBytes += bytes;
  }

  /** Called after every input. */
  public void check() {
    Checks.that(uncommittedBytes >= 0, "0 <= uncommittedBytes", 0, uncommittedBytes);
    followers.values().forEach(Progress::check);
  }
}
