package dev.trimaran.server.node;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.client.etcd.Member;
import dev.trimaran.raft.kv.cluster.Identities;
import dev.trimaran.server.config.MemberSpec;
import dev.trimaran.server.config.ServerConfig;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * The cluster as this node's configuration describes it.
 *
 * @param clusterId the cluster ID, which is the same on all nodes with the same configuration
 * @param self this node's ID
 * @param specs all members, including this node
 */
record Topology(long clusterId, NodeId self, Map<NodeId, MemberSpec> specs) {

  static Topology of(ServerConfig config) {
    Map<NodeId, MemberSpec> specs = new LinkedHashMap<>();
    NodeId self = null;
    for (MemberSpec spec : config.cluster().members()) {
      NodeId id = Identities.member(spec.peerUrls(), config.cluster().token());
      specs.put(id, spec);
      if (spec.name().equals(config.member().name())) {
        self = id;
      }
    }
    if (self == null) {
      throw new IllegalArgumentException("the initial cluster does not include this node");
    }
    return new Topology(Identities.cluster(specs.keySet()), self, specs);
  }

  /** Returns this node's entry in the configuration. */
  MemberSpec selfSpec() {
    return Objects.requireNonNull(specs.get(self));
  }

  /** Returns a member's configured name, or its ID if it is unknown. */
  String name(NodeId id) {
    MemberSpec spec = specs.get(id);
    return spec == null ? id.toString() : spec.name();
  }

  Set<NodeId> voters() {
    return specs.keySet();
  }

  /**
   * Returns the other members' addresses. They are unresolved, so host names are looked up for each
   * connection.
   */
  Map<NodeId, InetSocketAddress> peers() {
    Map<NodeId, InetSocketAddress> peers = new LinkedHashMap<>();
    specs.forEach((id, spec) -> {
      if (!id.equals(self)) {
        peers.put(id, spec.peers().getFirst().unresolved());
      }
    });
    return peers;
  }

  /**
   * Returns the IDs and peer URLs of all members. The names are omitted, because each member
   * publishes its own name after it starts.
   */
  List<Member> members() {
    return specs.entrySet().stream()
        .map(entry ->
            Member.newBuilder()
                .setID(entry.getKey().value())
                .addAllPeerURLs(entry.getValue().peerUrls())
                .build())
        .toList();
  }
}
