package dev.trimaran.raft.node.wire;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Decoder;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Combines several network frames for the same peer into one frame, called a bundle. The frames may
 * belong to different Raft groups.
 *
 * <p>The header is big-endian: version u8, kind u8 (always 5), frame count u16, and group ID u64
 * (always 0). The frames follow the header, each prefixed with its length as a u32.
 */
public final class Bundle {

  private static final int KIND = 5;
  private static final int KIND_OFFSET = 1;
  private static final int GROUP_OFFSET = 4;
  private static final int HEADER_BYTES = 12;

  /** The maximum number of frames in a bundle. */
  public static final int MAX_FRAMES = 0xffff;

  private Bundle() {}

  /** Returns the buffers that make up a bundle of these frames, without copying them. */
  public static ByteBuffer[] of(Collection<ByteBuffer> frames) {
    ByteBuffer[] parts = new ByteBuffer[1 + 2 * frames.size()];
    parts[0] =
        ByteBuffer.allocate(HEADER_BYTES)
            .put((byte) FrameCodec.VERSION)
            .put((byte) KIND)
            .putShort((short) frames.size())
            .putLong(0)
            .flip();
    int next = 1;
    for (ByteBuffer frame : frames) {
      parts[next++] = ByteBuffer.allocate(Integer.BYTES).putInt(frame.remaining()).flip();
      parts[next++] = frame;
    }
    return parts;
  }

  /** Returns whether a received frame is a bundle. */
  public static boolean isBundle(ByteBuffer frame) {
    return frame.remaining() >= HEADER_BYTES && frame.get(frame.position() + KIND_OFFSET) == KIND;
  }

  /**
   * Splits a bundle into its frames.
   *
   * @throws DecodeException if the version is unsupported or the lengths are inconsistent
   */
  public static List<ByteBuffer> split(ByteBuffer bundle) throws DecodeException {
    Decoder in = new Decoder(bundle);
    if (in.u8() != FrameCodec.VERSION) {
      throw new DecodeException("unsupported bundle version");
    }
    in.u8(); // kind
    int count = in.u16();
    in.i64(); // group ID
    List<ByteBuffer> frames = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      frames.add(in.view32());
    }
    in.end();
    return frames;
  }

  /**
   * Returns the group ID of a frame.
   *
   * @throws DecodeException if the frame is too short to contain one
   */
  public static long group(ByteBuffer frame) throws DecodeException {
    if (frame.remaining() < HEADER_BYTES) {
      throw new DecodeException("the frame is too short to contain a group ID");
    }
    return frame.getLong(frame.position() + GROUP_OFFSET);
  }
}
