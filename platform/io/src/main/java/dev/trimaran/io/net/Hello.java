package dev.trimaran.io.net;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.base.NodeId;
import java.net.ProtocolException;
import java.nio.ByteBuffer;

/**
 * The handshake message, which is the first frame in each direction. After the handshake, the same
 * message serves as a keepalive.
 *
 * <p>The format is big-endian: magic u32, version u16, cluster ID u64, sender ID u64, recipient ID
 * u64, and the rejection reason in UTF-8.
 *
 * @param refusal the reason why the sender rejects the connection, or empty if the sender accepts
 *     it
 */
record Hello(int version, long clusterId, NodeId from, NodeId to, String refusal) {

  /** The protocol version of this release. */
  static final int VERSION = 1;

  /** The maximum encoded size, which leaves room for any rejection reason. */
  static final int MAX_BYTES = 1024;

  /**
   * The rejection that notifies a node of its removal. Nodes compare this text; never change it.
   */
  static final String REMOVED = "the connecting node has been removed from the cluster";

  /** The rejection of clear text by a node that requires TLS. Nodes compare this text too. */
  static final String TLS_REQUIRED =
      "it requires TLS between nodes; give the connecting node a peer certificate, its key and the"
          + " CA";

  /** Stands for a node ID that the sender does not know or does not reveal. IDs cannot be zero. */
  static final NodeId ANYONE = new NodeId(-1);

  /** The rejection of an {@link Inquiry} by a node that has no answers. Nodes compare this text. */
  static final String NO_INQUIRIES = "this node does not answer inquiries";

  /** The rejection of a second connection between two nodes that dialed at the same time. */
  static final String ALREADY_CONNECTED = "the two nodes are already connected";

  private static final int MAGIC = 0x54524d4e; // "TRMN"
  private static final int FIXED_BYTES = 30;

  ByteBuffer encode() {
    byte[] reason = refusal.getBytes(UTF_8);
    int length = Math.min(reason.length, MAX_BYTES - FIXED_BYTES);
    return ByteBuffer.allocate(FIXED_BYTES + length)
        .putInt(MAGIC)
        .putShort((short) version)
        .putLong(clusterId)
        .putLong(from.value())
        .putLong(to.value())
        .put(reason, 0, length)
        .flip();
  }

  /** Returns whether a frame received after the handshake is a keepalive. */
  static boolean isKeepalive(ByteBuffer frame) {
    return frame.remaining() == FIXED_BYTES && frame.getInt(frame.position()) == MAGIC;
  }

  static Hello decode(ByteBuffer frame) throws ProtocolException {
    if (frame.remaining() < FIXED_BYTES || frame.getInt() != MAGIC) {
      throw new ProtocolException("not a Trimaran node: its first frame is not a handshake");
    }
    int version = Short.toUnsignedInt(frame.getShort());
    long clusterId = frame.getLong();
    long from = frame.getLong();
    long to = frame.getLong();
    if (from == 0 || to == 0) {
      throw new ProtocolException("invalid handshake: a node ID is zero");
    }
    String refusal = UTF_8.decode(frame).toString();
    return new Hello(version, clusterId, new NodeId(from), new NodeId(to), refusal);
  }

  /**
   * Returns the reason why the node {@code self} rejects this handshake, or an empty string if the
   * handshake is acceptable.
   */
  String refusalBy(NodeId self, long cluster) {
    if (version != VERSION) {
      return "protocol version " + version + " is not supported; this node uses version " + VERSION;
    }
    if (clusterId != cluster) {
      return "node "
          + from
          + " belongs to cluster "
          + Long.toHexString(clusterId)
          + ", but node "
          + self
          + " belongs to cluster "
          + Long.toHexString(cluster);
    }
    if (!to.equals(self)) {
      return "this is node " + self + ", not node " + to + "; check the peer addresses";
    }
    if (from.equals(self)) {
      return "two nodes use the id " + self;
    }
    return "";
  }
}
