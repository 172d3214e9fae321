package dev.trimaran.io.net;

import io.netty.buffer.ByteBuf;
import java.net.ProtocolException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Splits the byte stream of a connection into frames. A frame consists of a u32 length, the u32
 * CRC32C of the payload, and the payload. Each payload is copied once, from the socket buffer into
 * a new array.
 */
final class FrameReader {

  /** The size of the header that precedes each payload. */
  static final int HEADER_BYTES = 8;

  private final byte[] header = new byte[HEADER_BYTES];
  private final CRC32C crc = new CRC32C();
  private int maxBytes;
  private int headerFilled;
  private byte @Nullable [] payload;
  private int payloadFilled;
  private int expectedCrc;

  /** Whether an intact frame has shown that the other side speaks this protocol. */
  private boolean hasReadFrame;

  FrameReader(int maxBytes) {
    this.maxBytes = maxBytes;
  }

  void maxBytes(int bytes) {
    maxBytes = bytes;
  }

  /**
   * Consumes bytes until a frame is complete.
   *
   * @return the frame, or null if more bytes are needed
   * @throws ProtocolException if the frame is too long or corrupt
   */
  @Nullable ByteBuffer next(ByteBuf bytes) throws ProtocolException {
    byte[] target = payload;
    if (target == null) {
      int length = Math.min(HEADER_BYTES - headerFilled, bytes.readableBytes());
      bytes.readBytes(header, headerFilled, length);
      headerFilled += length;
      if (headerFilled < HEADER_BYTES) {
        // The first frame is short, and a text command may never fill a header.
        if (!hasReadFrame && header[0] != 0) {
          throw otherProtocol();
        }
        return null;
      }
      target = allocatePayload();
      payload = target;
    }
    int length = Math.min(target.length - payloadFilled, bytes.readableBytes());
    bytes.readBytes(target, payloadFilled, length);
    payloadFilled += length;
    return payloadFilled < target.length ? null : finish(target);
  }

  private byte[] allocatePayload() throws ProtocolException {
    ByteBuffer fields = ByteBuffer.wrap(header);
    int length = fields.getInt();
    expectedCrc = fields.getInt();
    if (length < 0 || length > maxBytes) {
      if (!hasReadFrame) {
        throw otherProtocol();
      }
      throw new ProtocolException(
          "a frame of "
              + Integer.toUnsignedString(length)
              + " bytes is too large; the limit is "
              + maxBytes);
    }
    return new byte[length];
  }

  private ProtocolException otherProtocol() {
    return new ProtocolException(
        "the other side does not speak the protocol between nodes"
            + (header[0] >= ' ' ? " (it sent text, such as HTTP, gRPC or a Redis command)" : "")
            + "; clients must use a client port, and nodes a peer port");
  }

  private ByteBuffer finish(byte[] completePayload) throws ProtocolException {
    crc.reset();
    crc.update(completePayload, 0, completePayload.length);
    if ((int) crc.getValue() != expectedCrc) {
      throw new ProtocolException(
          "a frame of " + completePayload.length + " bytes does not match its CRC");
    }
    hasReadFrame = true;
    payload = null;
    payloadFilled = 0;
    headerFilled = 0;
    return ByteBuffer.wrap(completePayload);
  }
}
