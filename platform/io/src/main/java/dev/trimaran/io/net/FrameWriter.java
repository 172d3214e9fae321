package dev.trimaran.io.net;

import io.netty.buffer.ByteBuf;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/** Writes frames in the format of {@link FrameReader}. */
final class FrameWriter {

  private final CRC32C crc = new CRC32C();

  /** Appends the concatenation of {@code parts} as one frame, without changing their positions. */
  void write(ByteBuf into, int length, ByteBuffer... parts) {
    writeHeader(into, length, parts);
    for (ByteBuffer part : parts) {
      into.writeBytes(part.duplicate());
    }
  }

  /** Appends only the header of the frame. */
  void writeHeader(ByteBuf into, int length, ByteBuffer... parts) {
    crc.reset();
    for (ByteBuffer part : parts) {
      crc.update(part.duplicate());
    }
    into.writeInt(length);
    into.writeInt((int) crc.getValue());
  }
}
