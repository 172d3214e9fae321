package dev.trimaran.raft.node;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.raft.node.model.MemberList;
import dev.trimaran.raft.node.model.MemberStatus;
import dev.trimaran.raft.node.model.MembershipException;
import dev.trimaran.raft.node.model.NewMember;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Adds and removes the members of a cluster, for all of its Raft groups at once. A change can be
 * requested on any member, and the cluster completes it even if that member then fails.
 *
 * <pre>{@code
 * RaftGroups groups = RaftGroups.open(world);
 * Membership members = Membership.start(groups, MembershipConfig.of(config, founders));
 * RaftNode node = groups.start(config, machine);
 *
 * ClusterMember added = members.add(NewMember.of("n4", "10.0.0.4:2380")).join();
 * members.remove(oldId).join();
 * }</pre>
 *
 * <p>Futures fail with a {@link MembershipException}. Futures complete and listeners run on the
 * membership's own thread, so callbacks must be short. Cancelling a future stops the wait, but not
 * the change. See {@code docs/internals/membership.md} for the protocol.
 *
 * <p>The member list uses the group ID 5. Name any further groups in {@link
 * MembershipConfig#withGroups}. An existing cluster can adopt this interface in a rolling restart,
 * with its current voters as the founders. Nodes that are added later start with the same founders.
 */
public interface Membership {

  /**
   * Starts the Raft group that replicates the member list, and makes the other groups of {@code
   * groups} follow the list. This method does not wait for any peer. {@link RaftGroups#close} stops
   * the membership.
   *
   * @throws IOException in the same cases as {@link RaftNode#start}
   */
  static Membership start(RaftGroups groups, MembershipConfig config) throws IOException {
    return RunningMembership.start(groups, config);
  }

  /** Returns the latest list that this node knows, which may be stale. Never blocks. */
  MemberList list();

  /** Reads the list linearizably. */
  CompletableFuture<MemberList> read();

  /**
   * Adds a listener, which is called with the current list and then with each newer list. Versions
   * may be skipped. An exception from the listener stops the membership.
   */
  void onChange(Consumer<MemberList> listener);

  /** Returns a future that completes with the first list that satisfies the condition. */
  CompletableFuture<MemberList> await(Predicate<MemberList> condition);

  /**
   * Asks every member that has not been removed for its progress. The request needs no quorum and
   * takes at most an election timeout.
   */
  CompletableFuture<List<MemberStatus>> status();

  /**
   * Reads the wall clocks of the other voters that answer within an election timeout, in
   * milliseconds.
   *
   * @hidden for Trimaran's own modules
   */
  CompletableFuture<Map<NodeId, Long>> clocks();

  /**
   * Blocks until the given members have answered, for at most a few seconds. Afterward, this node
   * logs an error for each member that appears with a release before 0.8.0. Call this method once.
   *
   * @param running the members that are running, and whose release the caller does not know
   * @throws IOException if one of them runs a release before 0.8.0
   * @hidden for Trimaran's own modules
   */
  void checkReleases(Set<NodeId> running) throws IOException;

  /**
   * Adds a member. The future completes as soon as the list contains the member; start the new node
   * with the returned ID. The member counts in no quorum until it has caught up.
   */
  CompletableFuture<ClusterMember> add(NewMember member);

  /**
   * Adds a member like {@link #add}, and removes {@code old} when the new member becomes a voter.
   */
  CompletableFuture<ClusterMember> replace(NodeId old, NewMember member);

  /**
   * Makes a learner that has caught up a voter. The future completes when every group has committed
   * the new voters.
   */
  CompletableFuture<MemberList> promote(NodeId id);

  /**
   * Removes a member, unless the remaining voters would lack a live majority. The future completes
   * when every group has committed the new voters, so the member is no longer needed for a quorum.
   */
  default CompletableFuture<MemberList> remove(NodeId id) {
    return remove(Set.of(id));
  }

  /** Removes several members in one change. See {@link #remove(NodeId)}. */
  CompletableFuture<MemberList> remove(Set<NodeId> ids);

  /** Changes the peer addresses of a member. */
  CompletableFuture<MemberList> update(NodeId id, List<String> addresses);

  /**
   * Returns the configuration with which to start a group that may be new to this cluster or to
   * this node. The result has the group's first voters according to the list. The future is already
   * complete if this node's list contains the group, and otherwise needs a quorum.
   */
  CompletableFuture<RaftNodeConfig> configure(RaftNodeConfig group);

  /**
   * Sets an attribute of this node, such as its client address, which other members get from {@link
   * #status}. Attributes are neither stored nor replicated, so publish them at every start.
   *
   * @throws IllegalArgumentException if this node's attributes would exceed 4,096 characters
   */
  void publish(String name, String value);

  /** Adds a condition that members must meet before they finish joining or leaving. */
  void addGate(Gate gate);

  /**
   * Returns a future that completes when this node learns that it has been removed. The application
   * should then close the node, on a thread of its own.
   */
  CompletableFuture<Void> removed();

  /**
   * Returns a future that completes when the membership has stopped. It completes exceptionally if
   * a failure stopped the list's group.
   */
  CompletableFuture<Void> stopped();

  /** Delays a member that is joining or leaving, for example until its data has moved. */
  @FunctionalInterface
  interface Gate {

    /**
     * Returns a description of the event that the member waits for, or null if it may proceed. A
     * joining member or learner calls this method for itself. Voters call it for each leaving
     * member, after a linearizable read of every group, and the first voter that gets null
     * completes the removal. The method must not block.
     */
    @Nullable String waitsFor(ClusterMember member);
  }
}
