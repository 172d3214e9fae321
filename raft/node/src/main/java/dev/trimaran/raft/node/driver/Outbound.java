package dev.trimaran.raft.node.driver;

import dev.trimaran.base.NodeId;
import dev.trimaran.base.port.Network;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.node.wire.FrameCodec;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Collects the messages produced in one iteration of the event loop, and sends them to each peer in
 * as few frames as possible.
 *
 * <p>When the group is idle, each heartbeat and each heartbeat response is identical to the
 * previous one. Such repeated messages are sent with low priority, so the network may delay them
 * and batch them with other traffic.
 */
final class Outbound {

  private static final class Peer {
    private final List<Message> messages = new ArrayList<>();
    private @Nullable Message lastRequest;
    private @Nullable Message lastResponse;
    private boolean urgent;
  }

  private final Network network;
  private final FrameCodec codec;
  private final Map<NodeId, Peer> peers = new TreeMap<>();

  Outbound(Network network, FrameCodec codec) {
    this.network = network;
    this.codec = codec;
  }

  void add(NodeId to, Message message) {
    Peer peer = peers.computeIfAbsent(to, id -> new Peer());
    peer.messages.add(message);
    peer.urgent |= isUrgent(peer, message);
  }

  void flush() {
    for (Map.Entry<NodeId, Peer> entry : peers.entrySet()) {
      Peer peer = entry.getValue();
      if (peer.messages.isEmpty()) {
        continue;
      }
      for (ByteBuffer[] frame : codec.encode(peer.messages)) {
        if (peer.urgent) {
          network.send(entry.getKey(), frame);
        } else {
          network.sendLater(entry.getKey(), frame[0]); // heartbeats have one part
        }
      }
      peer.messages.clear();
      peer.urgent = false;
    }
  }

  /**
   * Returns whether the message must be sent immediately. Only a repeat of the previous heartbeat
   * or heartbeat response may be delayed.
   */
  private static boolean isUrgent(Peer peer, Message message) {
    if (message instanceof Message.AppendRequest request) {
      boolean isRepeat = request.entries().isEmpty() && request.equals(peer.lastRequest);
      peer.lastRequest = request.entries().isEmpty() ? request : null;
      return !isRepeat;
    }
    if (message instanceof Message.AppendResponse response) {
      boolean isRepeat = response.success() && response.equals(peer.lastResponse);
      peer.lastResponse = response;
      return !isRepeat;
    }
    return true;
  }
}
