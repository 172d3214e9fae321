package dev.trimaran.cache.node.persistence;

import java.nio.ByteBuffer;
import java.util.Locale;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The format of log and snapshot files. A file consists of a header followed by frames, and each
 * frame holds requests. Files are numbered by <em>generation</em>, and each snapshot starts a new
 * generation.
 *
 * <p>Each line below lists the fields of one structure, with the size of each field in bytes.
 * Numbers are big-endian, except for varints. {@link FileHeader} describes the fields of the
 * header.
 *
 * <pre>
 *   header  magic 8 | version 4 | kind 4 | generation 8 | continued 8 | created ms 8 | crc 4
 *   frame   magic 4 | length 4 | crc 4 | kind 4 | time ms 8 | synced 8 | requests
 *   request varint database | varint argument count | (varint length | bytes)*
 *   time    varint milliseconds | varint 0
 * </pre>
 *
 * <p>A frame's time is the time of its first request. A {@code time} entry can appear between
 * requests, and advances the time for the requests that follow. It is encoded like a request
 * without arguments.
 *
 * <p>Checksums are CRC-32C. The header's checksum covers the preceding header fields. A frame's
 * checksum covers the length and everything after the checksum, including the requests.
 *
 * <p>{@code synced} is the number of bytes of the file that were durable when the frame was
 * written. Recovery uses it to classify an unreadable frame. If a later frame's {@code synced}
 * value is greater than the offset of the unreadable frame, the file is corrupt. Otherwise the file
 * merely ends in a torn write.
 */
final class Layout {

  static final int VERSION = 1;
  static final int FILE_HEADER_BYTES = 44;
  static final int FRAME_HEADER_BYTES = 32;

  static final int FRAME_MAGIC = 0x54524672;
  static final int FRAME_LENGTH_OFFSET = 4;
  static final int FRAME_CRC_OFFSET = 8;
  static final int FRAME_KIND_OFFSET = 12;
  static final int FRAME_TIME_OFFSET = 16;
  static final int FRAME_SYNCED_OFFSET = 24;

  /** The {@code kind} of a frame that contains requests. */
  static final int REQUESTS = 1;

  /** The {@code kind} of the final frame, which marks a file as complete. */
  static final int SEAL = 2;

  /** The {@link FileHeader#continued} value of a log that starts from an empty cache. */
  static final long FROM_NOTHING = -1;

  /**
   * The {@link FileHeader#continued} value of a log that was started together with a snapshot of
   * the existing data. The log cannot be replayed without that snapshot.
   */
  static final long WITH_SNAPSHOT = 0;

  static final int LOG = 1;
  static final int SNAPSHOT = 2;

  /** The target frame size. A request is never split across frames. */
  static final int TARGET_FRAME_BYTES = 256 * 1024;

  private static final long FILE_MAGIC = 0x5452494d43414348L;
  private static final int FILE_CRC_OFFSET = 40;

  private Layout() {}

  static String log(long generation) {
    return String.format(Locale.ROOT, "cache-%016x.log", generation);
  }

  static String snapshot(long generation) {
    return String.format(Locale.ROOT, "cache-%016x.snapshot", generation);
  }

  static String temporary(long generation) {
    return String.format(Locale.ROOT, "cache-%016x.tmp", generation);
  }

  /**
   * Returns the {@link FileHeader#continued} value for a log that holds the changes made after the
   * snapshot of the given earlier generation.
   */
  static long afterSnapshot(long generation) {
    return -1 - generation;
  }

  /** Returns the generation in a file name, or {@link Long#MAX_VALUE} for an unrelated file. */
  static long generation(String name) {
    return name.matches("cache-[0-9a-f]{16}\\.(log|snapshot|tmp)")
        ? Long.parseUnsignedLong(name.substring(6, 22), 16)
        : Long.MAX_VALUE;
  }

  /**
   * The header of a file.
   *
   * @param kind {@link #LOG} or {@link #SNAPSHOT}
   * @param generation the generation that the file belongs to
   * @param continued for a log, identifies what precedes it: the generation of the preceding log,
   *     {@link #FROM_NOTHING}, {@link #WITH_SNAPSHOT} or a value from {@link #afterSnapshot}
   * @param createdMs the creation time in milliseconds since the epoch
   */
  record FileHeader(int version, int kind, long generation, long continued, long createdMs) {

    ByteBuffer encode() {
      ByteBuffer bytes = ByteBuffer.allocate(FILE_HEADER_BYTES);
      bytes.putLong(FILE_MAGIC).putInt(version).putInt(kind);
      bytes.putLong(generation).putLong(continued).putLong(createdMs);
      bytes.putInt(crc(bytes.array()));
      return bytes.flip();
    }

    /** Decodes a header, or returns null if the bytes are not a valid header. */
    static @Nullable FileHeader decode(ByteBuffer bytes) {
      if (bytes.remaining() < FILE_HEADER_BYTES
          || bytes.getLong(0) != FILE_MAGIC
          || bytes.getInt(FILE_CRC_OFFSET) != crc(bytes.array())) {
        return null;
      }
      return new FileHeader(
          bytes.getInt(8),
          bytes.getInt(12),
          bytes.getLong(16),
          bytes.getLong(24),
          bytes.getLong(32));
    }

    private static int crc(byte[] header) {
      CRC32C crc = new CRC32C();
      crc.update(header, 0, FILE_CRC_OFFSET);
      return (int) crc.getValue();
    }
  }

  /** Computes the checksum of the frame whose header starts at {@code offset}. */
  static int frameCrc(byte[] array, int offset, int end) {
    CRC32C crc = beginFrameCrc(array, offset);
    crc.update(array, offset + FRAME_HEADER_BYTES, end - offset - FRAME_HEADER_BYTES);
    return (int) crc.getValue();
  }

  /** Returns a checksum that covers a frame's header. The caller adds the requests. */
  static CRC32C beginFrameCrc(byte[] array, int offset) {
    CRC32C crc = new CRC32C();
    crc.update(array, offset + FRAME_LENGTH_OFFSET, FRAME_CRC_OFFSET - FRAME_LENGTH_OFFSET);
    crc.update(array, offset + FRAME_KIND_OFFSET, FRAME_HEADER_BYTES - FRAME_KIND_OFFSET);
    return crc;
  }
}
