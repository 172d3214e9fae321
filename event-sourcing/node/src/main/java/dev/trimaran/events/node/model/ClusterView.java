package dev.trimaran.events.node.model;

import dev.trimaran.base.NodeId;
import dev.trimaran.events.core.model.EventId;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** This node's current view of the event store cluster. */
public interface ClusterView {

  /** The role of a node. */
  enum Role {
    LEADER,
    FOLLOWER,
    /** The node has not responded recently. */
    UNKNOWN
  }

  /**
   * A cluster member.
   *
   * @param host the host at which clients reach the node, or an empty string if not known yet
   * @param priority the node's priority; a resigning leader hands over to the node with the highest
   *     priority
   */
  record Member(NodeId id, String host, int port, Role role, int priority) {

    /** Creates a member with priority 0. */
    public Member(NodeId id, String host, int port, Role role) {
      this(id, host, port, role, 0);
    }

    /** Returns the instance id by which clients identify the node. */
    public EventId instance() {
      return EventId.ofBits(Long.rotateLeft(id.value(), 32), id.value());
    }
  }

  /** Returns all nodes, including this one, in a fixed order. */
  List<Member> members();

  /** Returns whether the node replicates the log without voting, as a joining member does. */
  default boolean isReadOnlyReplica(NodeId node) {
    return false;
  }

  /**
   * Returns the current Raft term if this node is the leader, or 0 otherwise. If two calls return
   * different terms, another node may have been the leader between the calls.
   */
  long leaderTerm();

  /** Returns whether this node is the leader. */
  default boolean isLeader() {
    return leaderTerm() > 0;
  }

  /** Returns the leader, or null if the leader or its address is unknown. */
  default @Nullable Member leader() {
    return members().stream()
        .filter(member -> member.role() == Role.LEADER && !member.host().isEmpty())
        .findFirst()
        .orElse(null);
  }
}
