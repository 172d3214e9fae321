package dev.trimaran.raft.node.wal;

import dev.trimaran.base.Checks;

/**
 * The size limits of the write-ahead log, which is stored in a sequence of segment files.
 *
 * @param segmentBytes the size of a segment file
 * @param maxBatchBytes the maximum size of one write; a single entry may exceed this limit
 * @param spareSegments the number of segment files to keep for reuse after log compaction has made
 *     them obsolete
 * @param lowWaterBytes the minimum free disk space; with less free space, the node rejects new
 *     proposals
 */
public record WalConfig(
    int segmentBytes, int maxBatchBytes, int spareSegments, long lowWaterBytes) {

  /**
   * The maximum size of the first segment. The first segment is small because a new log cannot
   * accept writes until that segment has been allocated.
   */
  static final int FIRST_SEGMENT_BYTES = 4 << 20;

  /**
   * The defaults: segments of 64 MiB, batches of 4 MiB, one spare segment, and a minimum of 256 MiB
   * of free disk space.
   */
  public static final WalConfig DEFAULT = new WalConfig(64 << 20, 4 << 20, 1, 256L << 20);

  public WalConfig {
    Checks.argument(
        segmentBytes >= 64 << 10 && segmentBytes % 4096 == 0,
        "segmentBytes must be a multiple of 4096 and at least 65536");
    Checks.argument(maxBatchBytes >= 4096, "maxBatchBytes must be at least 4096");
    Checks.argument(spareSegments >= 0, "spareSegments must not be negative");
    Checks.argument(lowWaterBytes >= 0, "lowWaterBytes must not be negative");
  }

  /**
   * Returns the preallocated size of a segment. The file grows beyond this size if its first entry
   * does not fit.
   */
  int bytesOf(long segment) {
    return segment == 1 ? Math.min(FIRST_SEGMENT_BYTES, segmentBytes) : segmentBytes;
  }

  /** Returns the maximum size of an entry's data. A larger entry would not fit into a segment. */
  public int maxEntryBytes() {
    return segmentBytes
        - Layout.SEGMENT_HEADER_BYTES
        - Layout.indexReserve(segmentBytes)
        - Layout.BATCH_HEADER_BYTES
        - 3 * Layout.FRAME_HEADER_BYTES
        - 2 * Layout.ALIGNMENT;
  }
}
