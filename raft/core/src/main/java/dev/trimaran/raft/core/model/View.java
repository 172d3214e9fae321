package dev.trimaran.raft.core.model;

import java.util.List;

import dev.trimaran.base.NodeId;
import org.jspecify.annotations.Nullable;

/**
 * The visible state of one node. {@code firstIndex - 1 <= snapshotIndex <= applied <= committed <=
 * durable <= lastIndex}.
 *
 * @param followers what a leader knows of each other member; empty in any other role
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
   * One follower, as its leader sees it.
   *
   * @param match the last index that it is known to hold
   * @param next the index that it is sent next
   */
  public record FollowerProgress(NodeId node, long match, long next, ProgressState state) {}

  public View {
    followers = List.copyOf(followers);
  }

  /** Without followers. */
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
