package dev.trimaran.simulation;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The simulated {@link Network} of one {@link Incarnation}, which is one process of a node from its
 * start until it crashes.
 */
final class SimulatedNetwork implements Network {

  private final Incarnation incarnation;
  private final Fabric fabric;
  private @Nullable Receiver receiver;
  private boolean closed;

  SimulatedNetwork(Incarnation incarnation, Fabric fabric) {
    this.incarnation = incarnation;
    this.fabric = fabric;
  }

  @Override
  public void open(Receiver newReceiver) {
    Checks.argument(receiver == null && !closed, "a network can be opened only once");
    receiver = newReceiver;
  }

  @Override
  public boolean send(NodeId to, ByteBuffer... parts) {
    Checks.argument(receiver != null || closed, "a network must be opened before the first send");
    if (closed || !incarnation.isAlive()) {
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

  @Override
  public void close() {
    closed = true;
  }

  void receive(NodeId from, ByteBuffer frame) {
    if (receiver != null && !closed) {
      receiver.received(from, frame);
    }
  }

  void unreachable(NodeId peer) {
    if (receiver != null && !closed) {
      receiver.unreachable(peer);
    }
  }
}
