package dev.trimaran.raft.core.cluster;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Message;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The messages in flight, in the order in which they were sent. */
public final class TestNetwork {

  /** A message in flight. */
  public record Packet(NodeId from, NodeId to, Message message) {}

  /** A link that is blocked in one direction. */
  private record Link(NodeId from, NodeId to) {}

  private final List<Packet> packets = new ArrayList<>();
  private final Set<Link> cut = new HashSet<>();

  void send(NodeId from, NodeId to, Message message) {
    if (!cut.contains(new Link(from, to))) {
      packets.add(new Packet(from, to, message));
    }
  }

  public List<Packet> packets() {
    return packets;
  }

  public void cut(NodeId from, NodeId to) {
    cut.add(new Link(from, to));
  }

  public void heal() {
    cut.clear();
  }

  /**
   * Drops the packets to a node that lost its disk. Packets from the node remain in flight, unless
   * they belong to an earlier rejoin.
   */
  void closeConnections(NodeId node) {
    packets.removeIf(packet ->
        packet.to().equals(node)
            || (packet.from().equals(node) && packet.message() instanceof Message.RejoinRequest));
  }
}
