package dev.trimaran.cache.node.persistence;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.codec.Varints;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.cache.core.model.Arguments;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Reads the frames of a log or snapshot file in order. A frame is a checksummed block of requests;
 * see {@link Layout}. All methods block.
 */
final class FrameReader {

  private static final int WINDOW_BYTES = 1024 * 1024;

  /**
   * An intact frame, whose bytes are valid until the next frame is read.
   *
   * @param synced the number of bytes of the file that were durable when the frame was written
   * @param end the offset of the next frame
   */
  record Frame(int kind, long timeMs, long synced, ByteBuffer requests, long end) {}

  private final DiskFile file;
  private final long size;
  private byte[] window = new byte[WINDOW_BYTES];
  private long windowStart;
  private int windowLength;

  FrameReader(DiskFile file) throws IOException {
    this.file = file;
    this.size = file.size();
  }

  Layout.@Nullable FileHeader header() throws IOException {
    ByteBuffer bytes = ByteBuffer.allocate(Layout.FILE_HEADER_BYTES);
    file.read(0, bytes);
    return Layout.FileHeader.decode(bytes.flip());
  }

  /** Returns the frame at {@code position}, or null if there is no intact frame there. */
  @Nullable Frame frame(long position) throws IOException {
    if (size - position < Layout.FRAME_HEADER_BYTES) {
      return null;
    }
    int at = load(position, Layout.FRAME_HEADER_BYTES);
    ByteBuffer bytes = ByteBuffer.wrap(window).order(ByteOrder.BIG_ENDIAN);
    int length = bytes.getInt(at + Layout.FRAME_LENGTH_OFFSET);
    if (bytes.getInt(at) != Layout.FRAME_MAGIC
        || length < 0
        || length > size - position - Layout.FRAME_HEADER_BYTES) {
      return null;
    }
    if (length > WINDOW_BYTES && !isIntact(position, length)) {
      return null;
    }
    at = load(position, Layout.FRAME_HEADER_BYTES + length);
    bytes = ByteBuffer.wrap(window).order(ByteOrder.BIG_ENDIAN);
    int end = at + Layout.FRAME_HEADER_BYTES + length;
    if (bytes.getInt(at + Layout.FRAME_CRC_OFFSET) != Layout.frameCrc(window, at, end)) {
      return null;
    }
    return new Frame(
        bytes.getInt(at + Layout.FRAME_KIND_OFFSET),
        bytes.getLong(at + Layout.FRAME_TIME_OFFSET),
        bytes.getLong(at + Layout.FRAME_SYNCED_OFFSET),
        bytes.duplicate().position(at + Layout.FRAME_HEADER_BYTES).limit(end),
        position + Layout.FRAME_HEADER_BYTES + length);
  }

  /** Verifies a large frame in pieces, so that a damaged length cannot exhaust the heap. */
  private boolean isIntact(long position, int length) throws IOException {
    int header = load(position, Layout.FRAME_HEADER_BYTES);
    int expected = ByteBuffer.wrap(window).getInt(header + Layout.FRAME_CRC_OFFSET);
    CRC32C crc = Layout.beginFrameCrc(window, header);
    for (long done = 0; done < length; done += WINDOW_BYTES) {
      int count = (int) Math.min(WINDOW_BYTES, length - done);
      int at = load(position + Layout.FRAME_HEADER_BYTES + done, count);
      crc.update(window, at, count);
    }
    return (int) crc.getValue() == expected;
  }

  /**
   * Determines whether an unreadable frame is corruption or just a torn write at the end of the
   * file. Every frame records how much of the file had been synced when it was written. This method
   * searches the rest of the file for an intact frame whose synced length is greater than the
   * offset of the unreadable frame. Such a frame proves that the unreadable data had been durable,
   * and is therefore corrupt.
   *
   * @return the offset of the intact frame, or -1 if there is none
   */
  long laterDurableFrame(long unreadable) throws IOException {
    for (long at = unreadable + 1; at <= size - Layout.FRAME_HEADER_BYTES; at++) {
      int in = load(at, Layout.FRAME_HEADER_BYTES);
      if (window[in] != (byte) (Layout.FRAME_MAGIC >>> 24)) {
        continue;
      }
      Frame found = frame(at);
      if (found != null && found.synced() > unreadable) {
        return at;
      }
    }
    return -1;
  }

  /**
   * Reads {@code length} bytes at {@code position} into the window buffer, and returns their offset
   * in the buffer.
   */
  private int load(long position, int length) throws IOException {
    if (position >= windowStart && position + length <= windowStart + windowLength) {
      return (int) (position - windowStart);
    }
    if (window.length != Math.max(length, WINDOW_BYTES)) {
      window = new byte[Math.max(length, WINDOW_BYTES)];
    }
    int wanted = (int) Math.min(window.length, size - position);
    ByteBuffer into = ByteBuffer.wrap(window, 0, wanted);
    windowStart = position;
    windowLength = file.read(position, into);
    if (windowLength < length) {
      throw new IOException(file.path() + " was truncated while it was being read");
    }
    return 0;
  }

  /** Passes the requests of a frame to a replayer. Returns false if they are malformed. */
  static boolean replay(Frame frame, Arguments scratch, Replayer target) {
    ByteBuffer rest = frame.requests().duplicate();
    long timeMs = frame.timeMs();
    while (rest.hasRemaining()) {
      int database = varint(rest);
      int count = varint(rest);
      if (database < 0 || count < 0) {
        return false;
      }
      if (count == 0) {
        timeMs += database;
        continue;
      }
      scratch.begin(rest.array());
      for (int i = 0; i < count; i++) {
        int length = varint(rest);
        if (length < 0 || length > rest.remaining()) {
          return false;
        }
        scratch.add(rest.arrayOffset() + rest.position(), length);
        rest.position(rest.position() + length);
      }
      target.replay(timeMs, database, scratch);
    }
    return true;
  }

  /** Returns a negative number if the varint is malformed or too large. */
  private static int varint(ByteBuffer from) {
    try {
      long value = Varints.read(from);
      return value == (int) value ? (int) value : -1;
    } catch (DecodeException _) {
      return -1;
    }
  }
}
