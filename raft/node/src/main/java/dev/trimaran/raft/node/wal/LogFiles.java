package dev.trimaran.raft.node.wal;

import dev.trimaran.base.port.Disk;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.FileCheck;
import dev.trimaran.raft.node.model.StorageIdentity;
import java.io.IOException;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Gives the scrub access to the files of a log that is being written. The methods are thread-safe
 * and may block.
 */
public final class LogFiles {

  /** The path of the file that records how far the log is durable. */
  public static final String END_PATH = EndFile.PATH;

  private final Disk disk;
  private final StorageIdentity identity;

  /** The segments in use are {@code first} to {@code last}; none if {@code first > last}. */
  private long first;

  private long last;

  /** The offset up to which the last segment is durable. */
  private volatile long durableBytes;

  LogFiles(Disk disk, StorageIdentity identity, RecoveredLog recovered) {
    this.disk = disk;
    this.identity = identity;
    RecoveredLog.Tail tail = recovered.tail();
    RecoveredLog.OpenSegment open = tail.current();
    last = tail.nextNumber() - 1;
    durableBytes = open == null ? SegmentCheck.UP_TO_SEAL : open.position();
    if (recovered.kept() != null) {
      first = 1;
    } else {
      first = tail.sealed().isEmpty() ? Math.max(1, last) : tail.sealed().getFirst().number();
    }
  }

  /** Records that a segment has received its first durable batch, or a later one. */
  void onDurable(long segment, long bytes) {
    if (segment == last) { // only the calling thread writes this field
      durableBytes = bytes;
      return;
    }
    synchronized (this) {
      last = segment;
      durableBytes = bytes;
    }
  }

  /** Must be called before a segment is removed, because opening a missing file would create it. */
  synchronized void onDropping(long segment) {
    first = segment + 1;
  }

  /** Returns the paths of the segments that are in use. */
  public synchronized List<String> segmentPaths() {
    return LongStream.rangeClosed(first, last).mapToObj(Layout::path).toList();
  }

  /** Returns the number in a segment's path. */
  public static long numberOf(String path) {
    return Layout.segmentNumber(path);
  }

  /** Returns the path of a segment. */
  public static String pathOf(long segment) {
    return Layout.path(segment);
  }

  /** Returns whether no later segment has a durable batch yet. */
  public synchronized boolean isLast(long segment) {
    return segment >= last;
  }

  /** Starts to verify the durable part of a segment. */
  public synchronized FileCheck check(long segment) throws IOException {
    if (segment < first || segment > last) {
      return FileCheck.NOTHING;
    }
    return SegmentCheck.open(
        disk, segment, segment == last ? durableBytes : SegmentCheck.UP_TO_SEAL);
  }

  /** Verifies {@link #END_PATH}, if that file exists. */
  public void verifyEnd() throws IOException {
    if (disk.exists(END_PATH) && EndFile.read(disk, identity) == null) {
      throw new DamagedFileException(END_PATH, 0, "its checksum does not match");
    }
  }
}
