package dev.trimaran.raft.core.model;

import dev.trimaran.base.NodeId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The observable state of one node. Invariant: {@code firstIndex - 1 <= snapshotIndex <= applied <=
 * committed <= durable <= lastIndex}.
 *
 * @param followers the replication progress of the other members if this node is the leader,
 *     otherwise empty
 */
public record View(
    NodeId self,
    Role role,
    long term,
    @Nullable NodeId vote,
    @Nullable NodeId leader,
    long firstIndex,
    long snapshotIndex,
    long applied,
    long committed,
    long durable,
    long lastIndex,
    long lastTerm,
    Configuration configuration,
    List<FollowerProgress> followers) {

  /**
   * The replication progress of one follower, as seen by the leader.
   *
   * @param match the highest index known to be stored on the follower
   * @param next the index of the next entry to send
   */
  public record FollowerProgress(NodeId node, long match, long next, ProgressState state) {}

  public View {
    followers = List.copyOf(followers);
  }

  /** Creates a view without follower progress. */
  public View(
      NodeId self,
      Role role,
      long term,
      @Nullable NodeId vote,
      @Nullable NodeId leader,
      long firstIndex,
      long snapshotIndex,
      long applied,
      long committed,
      long durable,
      long lastIndex,
      long lastTerm,
      Configuration configuration) {
    this(
        self,
        role,
        term,
        vote,
        leader,
        firstIndex,
        snapshotIndex,
        applied,
        committed,
        durable,
        lastIndex,
        lastTerm,
        configuration,
        List.of());
  }
}
