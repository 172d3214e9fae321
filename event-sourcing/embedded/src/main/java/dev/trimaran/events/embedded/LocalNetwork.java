package dev.trimaran.events.embedded;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import java.nio.ByteBuffer;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Delivers network messages (frames) between nodes in the same process. Delivery runs on the
 * sender's thread, which is safe because the receiver only queues the frame.
 */
final class LocalNetwork {

  private final Map<NodeId, Network.Receiver> receivers = new ConcurrentHashMap<>();

  /** Returns the network as seen by one node. */
  Network forNode(NodeId self) {
    return new Network() {
      @Override
      public void open(Receiver receiver) {
        receivers.put(self, receiver);
      }

      @Override
      public boolean send(NodeId to, ByteBuffer... parts) {
        Receiver receiver = receivers.get(to);
        if (receiver == null || !receivers.containsKey(self)) {
          return false;
        }
        int bytes = 0;
        for (ByteBuffer part : parts) {
          bytes += part.remaining();
        }
        ByteBuffer frame = ByteBuffer.allocate(bytes);
        for (ByteBuffer part : parts) {
          frame.put(part.duplicate());
        }
        receiver.received(self, frame.flip());
        return true;
      }

      @Override
      public void close() {
        receivers.remove(self);
      }
    };
  }
}
