package dev.trimaran.server.host;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import dev.trimaran.server.config.MemberSpec;
import dev.trimaran.server.identity.NodeIdentity;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A {@link Network} decorator that also tries the address which {@code cluster.initial} gives for a
 * member's name. Otherwise a cluster whose addresses all change would have no quorum with which to
 * update them (KIP-1347).
 */
final class FallbackAddresses implements Network {

  private final Network network;
  private final NodeId self;
  private final Map<NodeId, String> fallbacks = new HashMap<>();

  /**
   * Wraps {@code network}.
   *
   * @param initial the members of {@code cluster.initial}
   */
  FallbackAddresses(Network network, NodeIdentity identity, List<MemberSpec> initial) {
    this.network = network;
    this.self = identity.self();
    for (MemberSpec spec : initial) {
      identity.list().members().stream()
          .filter(member -> member.name().equals(spec.name()))
          .forEach(member -> fallbacks.put(member.id(), spec.peers().getFirst().toString()));
    }
  }

  @Override
  public void updatePeers(Map<NodeId, List<String>> addresses, Set<NodeId> removed) {
    Map<NodeId, List<String>> candidates = new HashMap<>();
    addresses.forEach((id, listed) ->
        candidates.put(
            id,
            Stream.concat(listed.stream(), Stream.ofNullable(fallbacks.get(id)))
                .distinct()
                .toList()));
    candidates.remove(self); // The peer metrics would otherwise have a series for this node.
    network.updatePeers(candidates, removed);
  }

  @Override
  public void open(Receiver receiver) {
    network.open(receiver);
  }

  @Override
  public boolean send(NodeId to, ByteBuffer... parts) {
    return network.send(to, parts);
  }

  @Override
  public boolean sendLater(NodeId to, ByteBuffer frame) {
    return network.sendLater(to, frame);
  }

  @Override
  public void close() {
    network.close();
  }
}
