package dev.trimaran.raft.node.wal;

import dev.trimaran.base.Checks;

/**
 * Sizes of the log on disk.
 *
 * @param segmentBytes size of one segment file
 * @param maxBatchBytes most bytes of one write, unless one entry is larger
 * @param spareSegments how many dropped segments are kept for use again
 * @param lowWaterBytes while less than this is free on the disk, the node refuses new proposals
 */
public record WalConfig(
    int segmentBytes, int maxBatchBytes, int spareSegments, long lowWaterBytes) {

  /**
   * Size of the first segment, unless the others are smaller. It is small because a new log waits
   * until it is allocated.
   */
  static final int FIRST_SEGMENT_BYTES = 4 << 20;

  /** 64 MiB segments, 4 MiB batches, 1 spare, 256 MiB to be left free. */
  public static final WalConfig DEFAULT = new WalConfig(64 << 20, 4 << 20, 1, 256L << 20);

  public WalConfig {
    Checks.argument(
        segmentBytes >= 64 << 10 && segmentBytes % 4096 == 0,
        "segmentBytes must be a multiple of 4096 and at least 65536");
    Checks.argument(maxBatchBytes >= 4096, "maxBatchBytes must be at least 4096");
    Checks.argument(spareSegments >= 0, "spareSegments must not be negative");
    Checks.argument(lowWaterBytes >= 0, "lowWaterBytes must not be negative");
  }

  /** The size of a segment; its first entry may exceed it. */
  int bytesOf(long segment) {
    return segment == 1 ? Math.min(FIRST_SEGMENT_BYTES, segmentBytes) : segmentBytes;
  }

  /** The largest entry that fits, in bytes of data. */
  public int maxEntryBytes() {
    return segmentBytes
        - Layout.SEGMENT_HEADER_BYTES
        - Layout.indexReserve(segmentBytes)
        - Layout.BATCH_HEADER_BYTES
        - 3 * Layout.FRAME_HEADER_BYTES
        - 2 * Layout.ALIGNMENT;
  }
}
