package dev.trimaran.events.node.api.reply;

/**
 * The 16-byte prefix that tells the transport that a buffer contains several gRPC messages ({@link
 * PackedMessages}). The first byte is zero, which cannot start a protobuf message. The remaining
 * bytes are secret, so clients cannot forge the marker.
 */
public record PackMark(long first, long second) {

  /** Disables packing, for transports that do not support it. Messages are sent individually. */
  public static final PackMark NONE = new PackMark(0, 0);

  public boolean isEnabled() {
    return !equals(NONE);
  }
}
