package dev.trimaran.simulation;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * The simulated {@link Network} of one {@link Incarnation}, which is one process of a node from its
 * start until it crashes.
 */
final class SimulatedNetwork implements Network {

  private final Incarnation incarnation;
  private final Fabric fabric;
  private @Nullable Receiver receiver;
  private final Set<NodeId> removed = new HashSet<>();
  private boolean closed;

  SimulatedNetwork(Incarnation incarnation, Fabric fabric) {
    this.incarnation = incarnation;
    this.fabric = fabric;
  }

  @Override
  public void open(Receiver newReceiver) {
    Checks.argument(receiver == null && !closed, "a network can be opened only once");
    receiver = newReceiver;
    fabric.opened(incarnation);
  }

  @Override
  public boolean send(NodeId to, ByteBuffer... parts) {
    Checks.argument(receiver != null || closed, "a network must be opened before the first send");
    if (closed || !incarnation.isAlive() || removed.contains(to)) {
      return false;
    }
    int length = 0;
    for (ByteBuffer part : parts) {
      length += part.remaining();
    }
    ByteBuffer frame = ByteBuffer.allocate(length);
    for (ByteBuffer part : parts) {
      frame.put(part.duplicate());
    }
    return fabric.send(incarnation, to, frame.flip());
  }

  /** Ignores the addresses, because the simulated network routes frames by ID. */
  @Override
  public void updatePeers(Map<NodeId, List<String>> addresses, Set<NodeId> removedNodes) {
    for (NodeId node : new TreeSet<>(removedNodes)) {
      if (!node.equals(incarnation.node.id) && removed.add(node)) {
        fabric.reject(incarnation.node, node);
      }
    }
  }

  @Override
  public void close() {
    closed = true;
  }

  void receive(NodeId from, ByteBuffer frame) {
    if (receiver != null && !closed && !removed.contains(from)) {
      receiver.received(from, frame);
    }
  }

  /** Returns whether this network would answer a connection from {@code node} with a rejection. */
  boolean rejects(NodeId node) {
    return receiver != null && !closed && removed.contains(node);
  }

  void removed(NodeId reporter) {
    if (receiver != null && !closed) {
      receiver.removed(reporter);
    }
  }

  void unreachable(NodeId peer) {
    if (receiver != null && !closed && !removed.contains(peer)) {
      receiver.unreachable(peer);
    }
  }
}
