package dev.trimaran.raft.node.wal;

import dev.trimaran.raft.node.model.DiskPriority;

/**
 * Decides which commands may use the space that remains on a nearly full disk. The sizes in this
 * description are those for segments of 64 MiB.
 *
 * <ol>
 *   <li>96 MiB stay free: 64 MiB for the rewritten copy of a segment, and the rest for the state
 *       machine's files. A new segment is therefore started only if 160 MiB are free.
 *   <li>The active segment is already allocated. Deletions leave its last 16 MiB to cleanups, which
 *       need no free space while they fit into that segment.
 *   <li>Commands in flight are not in the segment yet, and other nodes accept commands too. Each
 *       node therefore accepts only 1 MiB of deletions between two periodic checks.
 * </ol>
 */
final class DiskReserve {

  private final WalConfig config;
  private final Segments segments;
  private final PreallocatedSegments preallocated;

  /** The size of the deletions since the last periodic check. */
  private long acceptedBytes;

  DiskReserve(WalConfig config, Segments segments, PreallocatedSegments preallocated) {
    this.config = config;
    this.segments = segments;
    this.preallocated = preallocated;
  }

  boolean tryUse(DiskPriority priority, long bytes) {
    return switch (priority) {
      case NORMAL -> false;
      case DELETION -> tryDeletion(bytes);
      case CLEANUP -> fits(bytes + config.segmentBytes() / 256) || mayStartSegment();
    };
  }

  private boolean tryDeletion(long bytes) {
    boolean hasSpace =
        fits(bytes + config.segmentBytes() / 4) ? spareBytes() >= 0 : mayStartSegment();
    if (!hasSpace || acceptedBytes + bytes > config.segmentBytes() / 64) {
      return false;
    }
    acceptedBytes += bytes;
    return true;
  }

  /** Starting a segment allocates its successor. */
  boolean mayStartSegment() {
    return !preallocated.blocked() && spareBytes() >= config.segmentBytes();
  }

  void onPeriodicCheck() {
    acceptedBytes = 0;
  }

  private boolean fits(long bytes) {
    return segments.hasRoom((int) Math.min(bytes, config.segmentBytes()));
  }

  private long spareBytes() {
    return segments.usableBytes() - config.segmentBytes() * 3L / 2;
  }
}
