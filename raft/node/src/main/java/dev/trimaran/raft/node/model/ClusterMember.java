package dev.trimaran.raft.node.model;

import dev.trimaran.base.NodeId;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * One entry of the {@link MemberList}.
 *
 * @param id the member's ID, which is never reused
 * @param name the member's name; empty until a member that was added without a name has started
 * @param addresses the member's peer addresses as {@code host:port}; peers connect to the first
 * @param state the member's position in its life cycle
 * @param release the protocol release that the member last reported, or 0 if it has never reported
 * @param groups the Raft groups that the member last reported to run, without the list's own group
 * @param replaces the voter that leaves when this member becomes a voter, or null
 */
public record ClusterMember(
    NodeId id,
    String name,
    List<String> addresses,
    State state,
    int release,
    Set<Long> groups,
    @Nullable NodeId replaces) {

  /** The life cycle of a member. A member only moves to states that are declared later. */
  public enum State {
    /** A learner in every group, which becomes a voter automatically once it has caught up. */
    JOINING,
    /** A learner in every group, which becomes a voter only when it is promoted. */
    LEARNER,
    /** A voter in every group. */
    VOTER,
    /** A learner in every group until all groups have demoted it and its data has moved. */
    LEAVING,
    /** Absent from every group. Peers reject its connections. */
    REMOVED
  }

  public ClusterMember {
    addresses = List.copyOf(addresses);
    groups = Collections.unmodifiableSet(new TreeSet<>(groups));
  }

  /** Returns a voter that has not reported yet, for use with {@link MemberList#founding}. */
  public static ClusterMember founder(NodeId id, String name, List<String> addresses) {
    return new ClusterMember(id, name, addresses, State.VOTER, 0, Set.of(), null);
  }

  /** Returns whether the member has ever started and reported to the list. */
  public boolean hasStarted() {
    return release > 0;
  }

  /**
   * Returns whether the member is neither leaving nor removed, and so owns its name and address.
   */
  public boolean isActive() {
    return state != State.LEAVING && state != State.REMOVED;
  }

  /** Returns the member's name, or its ID if it has no name. */
  public String label() {
    return name.isEmpty() ? id.toString() : name;
  }

  /** Returns a copy in the given state. */
  public ClusterMember withState(State next) {
    return new ClusterMember(id, name, addresses, next, release, groups, replaces);
  }

  /** Returns a copy with the given peer addresses. */
  public ClusterMember withAddresses(List<String> next) {
    return new ClusterMember(id, name, next, state, release, groups, replaces);
  }
}
