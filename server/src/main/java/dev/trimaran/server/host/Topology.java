package dev.trimaran.server.host;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.node.model.ClusterMember;
import dev.trimaran.server.config.MemberSpec;
import dev.trimaran.server.config.ServerConfig;
import dev.trimaran.server.identity.NodeIdentity;
import java.util.function.Supplier;

/** The cluster according to the latest member list that this node knows. Thread-safe. */
public final class Topology {

  private final Supplier<NodeIdentity> identity;
  private final MemberSpec selfSpec;

  Topology(Supplier<NodeIdentity> identity, ServerConfig config) {
    this.identity = identity;
    this.selfSpec = config.selfSpec();
  }

  public long clusterId() {
    return identity.get().clusterId();
  }

  public NodeId self() {
    return identity.get().self();
  }

  /** Returns this node's name and peer addresses according to its flags. */
  public MemberSpec selfSpec() {
    return selfSpec;
  }

  /** Returns a member's name, or its ID if the member is unknown or has no name yet. */
  String name(NodeId id) {
    NodeIdentity current = identity.get();
    return id.equals(current.self())
        ? current.name()
        : current.list().member(id).map(ClusterMember::label).orElseGet(id::toString);
  }
}
