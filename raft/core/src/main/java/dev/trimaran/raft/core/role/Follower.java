package dev.trimaran.raft.core.role;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Role;
import org.jspecify.annotations.Nullable;

/**
 * The state of a follower: its leader, its election timer and the reads forwarded to the leader.
 */
public final class Follower implements RoleState {

  private final @Nullable NodeId leader;
  private final ElectionTimer timer;
  private final ForwardedReads reads = new ForwardedReads();
  private boolean leaderSuspected;

  public Follower(@Nullable NodeId leader, int timeout) {
    this.leader = leader;
    this.timer = new ElectionTimer(timeout);
  }

  @Override
  public Role role() {
    return Role.FOLLOWER;
  }

  @Override
  public @Nullable NodeId leader() {
    return leader;
  }

  public ElectionTimer timer() {
    return timer;
  }

  public ForwardedReads reads() {
    return reads;
  }

  /** Restarts the election timer after a message from the leader. */
  public void heardFromLeader(int newTimeout) {
    leaderSuspected = false;
    timer.restart(newTimeout);
  }

  /** Shortens the election timeout after the connection to the leader was lost. */
  public void suspectLeader(int ticks) {
    leaderSuspected = true;
    timer.shorten(ticks);
  }

  /**
   * Returns whether the node has heard from a leader within the minimum election timeout and is
   * still connected to that leader. While this is true, the node ignores vote requests.
   */
  public boolean hasActiveLeader(int electionTicks) {
    return leader != null && !leaderSuspected && timer.elapsed() < electionTicks;
  }

  /**
   * Returns how many ticks this node may sleep through. A sleeping node cannot detect a pause of
   * its process, so only the first half of the minimum election timeout qualifies. The second half
   * lets a node that resumes read the waiting heartbeats.
   */
  public int idleTicks(int electionTicks) {
    if (!hasActiveLeader(electionTicks) || reads.awaitsResponse()) {
      return 0;
    }
    return Math.max(0, electionTicks / 2 - timer.elapsed());
  }
}
