package dev.trimaran.base.port;

import dev.trimaran.base.NodeId;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Sends frames between the nodes of a cluster. A frame is a sequence of bytes that is delivered as
 * a unit, like a datagram. Frames may be lost, duplicated, reordered and delayed, but are never
 * altered. Each node has its own instance.
 */
public interface Network {

  /**
   * Receives frames. The methods run on a network thread, so they should only enqueue their
   * arguments and return.
   */
  interface Receiver {

    /** Delivers a frame from a peer. The receiver takes ownership of the buffer. */
    void received(NodeId from, ByteBuffer frame);

    /** Reports that a connection to a peer could not be established or has been lost. */
    void unreachable(NodeId peer);

    /**
     * Reports that a peer rejects this node because this node has been removed from the cluster. A
     * removal is final, so one report is enough; it may be repeated while this node keeps running.
     *
     * @param reporter the peer that passed this node's ID to {@link Network#updatePeers} as removed
     */
    default void removed(NodeId reporter) {}
  }

  /** Starts receiving. Must be called once, before the first send. */
  void open(Receiver receiver);

  /**
   * Sends the concatenation of {@code parts} as one frame, without blocking. The caller must not
   * modify the contents of the buffers afterwards.
   *
   * @return false if the frame was dropped immediately because there is no connection or the peer's
   *     send queue is full
   */
  boolean send(NodeId to, ByteBuffer... parts);

  /**
   * Sends a low-priority frame. An implementation may delay the frame in order to batch it with
   * other frames for the same peer. If this method is called again for that peer before the frame
   * is sent, the newer frame may replace the older one. The default implementation sends the frame
   * immediately.
   */
  default boolean sendLater(NodeId to, ByteBuffer frame) {
    return send(to, frame);
  }

  /**
   * Adds peers, changes their addresses, and rejects removed nodes. May be called from any thread,
   * before or after {@link #open}, and does not block. This node's own ID is ignored in both
   * arguments, so the caller can pass the whole member list.
   *
   * <p>A node of the same cluster that is in neither argument may still connect and is answered,
   * because this node's member list may be out of date. The default implementation does nothing,
   * which suits a network that routes frames by ID.
   *
   * @param addresses the candidate addresses of each peer, as {@code host:port} or {@code
   *     [v6]:port}, in order of preference. They replace the peer's earlier addresses. A peer that
   *     is absent from the map keeps its addresses.
   * @param removed the nodes that have left the cluster, in addition to those of earlier calls. No
   *     more frames are exchanged with these nodes, and each one that is running is notified
   *     through {@link Receiver#removed}.
   * @throws IllegalArgumentException if the network uses addresses and one is malformed; nothing is
   *     changed in that case
   */
  default void updatePeers(Map<NodeId, List<String>> addresses, Set<NodeId> removed) {}

  /** Stops sending and receiving. */
  void close();
}
