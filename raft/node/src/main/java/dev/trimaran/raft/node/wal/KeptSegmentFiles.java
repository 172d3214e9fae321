package dev.trimaran.raft.node.wal;

import dev.trimaran.base.port.Completion;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.StorageIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Verifies and rebuilds the parts of a kept log that can be derived from the node's own files: the
 * index file of a full segment, and the segment's header. All methods block.
 */
public final class KeptSegmentFiles {

  private final Disk disk;
  private final StorageIdentity identity;
  private final IndexFile indexes;

  public KeptSegmentFiles(Disk disk, StorageIdentity identity) {
    this.disk = disk;
    this.identity = identity;
    this.indexes = new IndexFile(disk, identity);
  }

  /** Returns the paths of the index files. */
  public List<String> indexPaths() throws IOException {
    return disk.list(Layout.DIRECTORY).stream()
        .filter(name -> name.matches("[0-9a-f]{16}\\.index"))
        .map(name -> Layout.DIRECTORY + "/" + name)
        .toList();
  }

  /**
   * Verifies an index file, unless the header of its segment is unreadable.
   *
   * @throws DamagedFileException if the file is corrupt or belongs to an earlier version of the
   *     segment
   */
  public void verifyIndex(String path) throws IOException {
    SegmentHeader header = header(segmentOf(path));
    if (header != null && indexes.positions(header.number(), header.salt()) == null) {
      throw new DamagedFileException(path, 0, "it does not match its checksum or its segment");
    }
  }

  /** Starts to write an index file again from the content of its segment. */
  public void rebuildIndex(String path) throws IOException {
    long number = segmentOf(path);
    if (!disk.exists(Layout.path(number))) {
      return;
    }
    DiskFile file = disk.open(Layout.path(number), Disk.IoQueue.BULK);
    try {
      SegmentHeader header = header(file);
      if (header != null) {
        Recovery.Reindexed read = Recovery.reindex(disk, identity, header, file);
        indexes.write(read.seal(), read.index());
      }
    } finally {
      file.close();
    }
  }

  /** Returns whether a segment exists and has a readable header. */
  public boolean hasHeader(long number) throws IOException {
    return header(number) != null;
  }

  /**
   * Starts to write the header of a full segment again. The first batch repeats the header's salt,
   * sequence number and previous CRC. The next segment's header shows whether this segment was
   * rewritten. The header is one sector, so the write is atomic.
   *
   * @throws IOException if the first batch or the next segment's header is unreadable too
   */
  public void restoreHeader(long number, Completion done) throws IOException {
    SegmentHeader next = header(number + 1);
    if (next == null || !disk.exists(Layout.path(number))) {
      throw new IOException("the segment, or the header of the next segment, is missing");
    }
    DiskFile file = disk.open(Layout.path(number), Disk.IoQueue.BULK);
    try {
      SegmentHeader header = originalHeader(file, number);
      SegmentSeal seal = indexes.seal(number, header.salt());
      seal = seal != null ? seal : Recovery.reindex(disk, identity, header, file).seal();
      boolean wasRewritten =
          seal.sequence() + 1 != next.firstSequence() || seal.crc() != next.previousCrc();
      ByteBuffer sector = ByteBuffer.allocate(Layout.SEGMENT_HEADER_BYTES);
      (wasRewritten ? header.continuedBy(next) : header).encode(sector);
      file.write(0, sector.flip(), failure -> {}); // a failed write also fails the sync
      file.sync(done);
    } finally {
      file.close();
    }
  }

  private SegmentHeader originalHeader(DiskFile file, long number) throws IOException {
    SegmentReader reader = new SegmentReader(file, Layout.BATCH_HEADER_BYTES);
    long salt = reader.firstSalt();
    SegmentReader.Batch first = reader.batch(Layout.SEGMENT_HEADER_BYTES, salt);
    if (salt == 0 || first == null) {
      throw new IOException("the first batch of the segment is unreadable too");
    }
    int previousCrc = reader.previousCrc(Layout.SEGMENT_HEADER_BYTES);
    return new SegmentHeader(identity, number, salt, first.sequence(), previousCrc, true, null);
  }

  private static long segmentOf(String indexPath) {
    return Layout.segmentNumber(indexPath.replace(".index", ".wal"));
  }

  private @Nullable SegmentHeader header(long number) throws IOException {
    if (!disk.exists(Layout.path(number))) {
      return null;
    }
    DiskFile file = disk.open(Layout.path(number), Disk.IoQueue.BULK);
    try {
      return header(file);
    } finally {
      file.close();
    }
  }

  private static @Nullable SegmentHeader header(DiskFile file) throws IOException {
    try {
      ByteBuffer sector = new SegmentReader(file, Layout.SEGMENT_HEADER_BYTES).sector();
      boolean isValid = SegmentHeader.kind(sector) == SegmentHeader.Kind.VALID;
      return isValid ? SegmentHeader.decode(sector) : null;
    } catch (DamagedFileException e) {
      return null;
    }
  }
}
