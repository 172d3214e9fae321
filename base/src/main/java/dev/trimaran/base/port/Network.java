package dev.trimaran.base.port;

import dev.trimaran.base.NodeId;
import java.nio.ByteBuffer;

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

  /** Stops sending and receiving. */
  void close();
}
