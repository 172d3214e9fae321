package dev.trimaran.raft.node.wal;

import java.util.Locale;

/**
 * Sizes and offsets in the files of the write-ahead log. The log consists of segment files, a
 * segment consists of batches, and a batch consists of frames, each of which holds one record. All
 * numbers are big-endian. See {@code docs/internals/storage.md}.
 */
final class Layout {

  static final String DIRECTORY = "wal";

  /**
   * The size of a segment header. It is one disk sector, so that the header is written atomically.
   */
  static final int SEGMENT_HEADER_BYTES = 512;

  static final long SEGMENT_MAGIC = 0x5452494d57414c31L; // "TRIMWAL1"
  static final int VERSION = 1;

  /** The format version in the header of a rewritten segment. */
  static final int REWRITTEN_VERSION = 2;

  // The batch header: the segment's random salt u64, sequence number u64, sequence number of the
  // last durable batch u64, length u32, frame count u32, previous batch's CRC u32, CRC u32.
  static final int BATCH_HEADER_BYTES = 40;
  static final int BATCH_SEQUENCE_OFFSET = 8;
  static final int BATCH_DURABLE_OFFSET = 16;
  static final int BATCH_LENGTH_OFFSET = 24;
  static final int BATCH_COUNT_OFFSET = 28;
  static final int BATCH_PREVIOUS_CRC_OFFSET = 32;
  static final int BATCH_CRC_OFFSET = 36;

  // The frame header: frame kind u8, entry kind u8, reserved u16, length u32, CRC u32, index u64,
  // term u64.
  static final int FRAME_HEADER_BYTES = 28;
  static final int FRAME_ENTRY_KIND_OFFSET = 1;
  static final int FRAME_LENGTH_OFFSET = 4;
  static final int FRAME_CRC_OFFSET = 8;
  static final int FRAME_INDEX_OFFSET = 12;
  static final int FRAME_TERM_OFFSET = 20;

  static final byte HARD_STATE = 1;
  static final byte ENTRY = 2;
  static final byte RESET = 3;
  static final byte INDEX = 4;

  /** Batches start at multiples of this many bytes. */
  static final int ALIGNMENT = 8;

  /**
   * The approximate number of bytes between the log entries that are listed in the index at the end
   * of a segment.
   */
  static final int INDEX_STEP_BYTES = 64 << 10;

  /**
   * The approximate number of bytes between the log entries that are listed in a segment's separate
   * index file.
   */
  static final int POSITION_STEP_BYTES = 16 << 10;

  private static final String TEMPORARY_SUFFIX = ".tmp";

  private Layout() {}

  static int aligned(int length) {
    return (length + ALIGNMENT - 1) & -ALIGNMENT;
  }

  /**
   * Returns the number of bytes reserved for the final batch of a segment, which holds the
   * segment's index.
   */
  static int indexReserve(int segmentBytes) {
    int pairs = segmentBytes / INDEX_STEP_BYTES + 1;
    return aligned(BATCH_HEADER_BYTES + FRAME_HEADER_BYTES + pairs * 16);
  }

  /**
   * Returns a temporary name for a file that will replace {@code path}. The name includes the
   * random {@code salt} of the new segment, so each attempt uses a different name.
   */
  static String temporary(String path, long salt) {
    return path + String.format(Locale.ROOT, ".%016x", salt) + TEMPORARY_SUFFIX;
  }

  /** Returns whether a file is a temporary file left over from an unfinished rewrite. */
  static boolean isLeftover(String name) {
    return name.matches("[0-9a-f]{16}\\.(wal|index)\\.[0-9a-f]{16}\\.tmp");
  }

  static String indexPath(long number) {
    return DIRECTORY + "/" + String.format(Locale.ROOT, "%016x.index", number);
  }

  /** Returns the number in the path of a segment, or 0 for any other path. */
  static long segmentNumber(String path) {
    int start = DIRECTORY.length() + 1;
    return path.matches(DIRECTORY + "/[0-7][0-9a-f]{15}\\.wal")
        ? Long.parseLong(path, start, start + 16, 16)
        : 0;
  }

  static String path(long number) {
    return DIRECTORY + "/" + String.format(Locale.ROOT, "%016x.wal", number);
  }
}
