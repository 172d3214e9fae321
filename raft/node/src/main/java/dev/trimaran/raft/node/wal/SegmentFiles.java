package dev.trimaran.raft.node.wal;

import dev.trimaran.base.memory.MemoryOnly;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.StorageIdentity;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A thread-safe cache of recently read log segments. For each segment, the cache holds the open
 * file and the sparse index, which maps entry indexes to file offsets.
 */
final class SegmentFiles {

  /** An open segment and its reference count. */
  static final class CachedSegment {
    private final long number;
    private final DiskFile file;
    private final SegmentHeader header;
    private volatile @Nullable OffsetIndex index;
    private int referenceCount;

    /**
     * Whether this segment has been removed from the cache because its file was replaced or its
     * channel was closed. New readers then open the file again.
     */
    private boolean detached;

    CachedSegment(DiskFile file, SegmentHeader header) {
      this.number = header.number();
      this.file = file;
      this.header = header;
    }

    long number() {
      return number;
    }

    DiskFile file() {
      return file;
    }

    SegmentHeader header() {
      return header;
    }

    long salt() {
      return header.salt();
    }
  }

  /**
   * The maximum number of open segments. Each uses two file descriptors and up to 64 KiB for its
   * sparse index.
   */
  private static final int MAX_OPEN = 64;

  private final Disk disk;
  private final StorageIdentity identity;
  private final KeptLog log;
  private final IndexFile indexes;
  private final LinkedHashMap<Long, CachedSegment> open = new LinkedHashMap<>(16, 0.75f, true);

  /**
   * Held while a file is opened, so that readers of the other segments do not wait for the disk.
   */
  private final Object openingLock = new Object();

  private boolean closed;

  SegmentFiles(Disk disk, StorageIdentity identity, KeptLog log) {
    this.disk = disk;
    this.identity = identity;
    this.log = log;
    this.indexes = new IndexFile(disk, identity);
  }

  /**
   * Returns an open segment, opening it if necessary. The caller must release it with {@link
   * #release}.
   */
  CachedSegment acquire(long number) throws IOException {
    CachedSegment segment = acquireIfOpen(number);
    if (segment != null) {
      return segment;
    }
    MemoryOnly.beforeDiskRead();
    synchronized (openingLock) {
      segment = acquireIfOpen(number);
      return segment != null ? segment : add(open(number));
    }
  }

  private synchronized @Nullable CachedSegment acquireIfOpen(long number) throws IOException {
    checkOpen();
    CachedSegment segment = open.get(number);
    if (segment != null) {
      segment.referenceCount++;
    }
    return segment;
  }

  private synchronized CachedSegment add(CachedSegment segment) throws IOException {
    if (closed) {
      segment.file.close();
    }
    checkOpen();
    segment.referenceCount++;
    open.put(segment.number, segment);
    evictUnused();
    return segment;
  }

  private void checkOpen() throws IOException {
    if (closed) {
      throw new IOException("the node has stopped: its log is closed");
    }
  }

  synchronized void release(CachedSegment segment) {
    segment.referenceCount--;
    if ((closed || segment.detached) && segment.referenceCount == 0) {
      segment.file.close();
    }
  }

  /**
   * Removes a segment from the cache, so that the next {@link #acquire} reopens its file. The
   * caller must still pass the segment to {@link #release}.
   */
  synchronized void detach(CachedSegment segment) {
    if (open.remove(segment.number, segment)) {
      segment.detached = true;
    }
  }

  /**
   * Returns the block of consecutive entries that contains the entry at {@code index}, by
   * consulting the sparse index of a full segment.
   */
  EntryBlock block(CachedSegment segment, long index) throws IOException {
    OffsetIndex positions = segment.index;
    if (positions == null) {
      MemoryOnly.beforeDiskRead();
      synchronized (segment) {
        positions = segment.index;
        if (positions == null) {
          positions = positions(segment);
          segment.index = positions;
        }
      }
    }
    return positions.block(index);
  }

  synchronized boolean isClosed() {
    return closed;
  }

  synchronized void close() {
    closed = true;
    for (CachedSegment segment : open.values()) {
      if (segment.referenceCount == 0) {
        segment.file.close();
      }
    }
    open.clear();
  }

  /** Returns the summary of a full segment, from its index file if possible. */
  SegmentSeal seal(CachedSegment segment) throws IOException {
    SegmentSeal stored = indexes.seal(segment.number(), segment.salt());
    return stored != null ? stored : reindex(segment).seal();
  }

  private OffsetIndex positions(CachedSegment segment) throws IOException {
    OffsetIndex recent = log.recent(segment.number(), segment.salt());
    if (recent != null) {
      return recent;
    }
    OffsetIndex stored = indexes.positions(segment.number(), segment.salt());
    return stored != null ? stored : reindex(segment).index();
  }

  /**
   * Rebuilds the index from the file that is already open. The file must not be opened again,
   * because a rewrite may have put a different file at the same path.
   */
  private Recovery.Reindexed reindex(CachedSegment segment) throws IOException {
    return Recovery.reindex(disk, identity, segment.header, segment.file);
  }

  private CachedSegment open(long number) throws IOException {
    String path = Layout.path(number);
    if (!disk.exists(path)) {
      throw new DamagedFileException(path, 0, "the segment is missing", FrameCursor.REMEDY);
    }
    DiskFile file = disk.open(path, Disk.IoQueue.BULK);
    ByteBuffer sector = ByteBuffer.allocate(Layout.SEGMENT_HEADER_BYTES);
    file.read(0, sector);
    sector.flip();
    if (SegmentHeader.kind(sector) != SegmentHeader.Kind.VALID) {
      file.close();
      throw new DamagedFileException(
          path, 0, "the header of the segment is unreadable", FrameCursor.REMEDY);
    }
    return new CachedSegment(file, SegmentHeader.decode(sector));
  }

  private void evictUnused() {
    List<CachedSegment> surplus = new ArrayList<>();
    Iterator<Map.Entry<Long, CachedSegment>> oldest = open.entrySet().iterator();
    while (open.size() - surplus.size() > MAX_OPEN && oldest.hasNext()) {
      CachedSegment segment = oldest.next().getValue();
      if (segment.referenceCount == 0) {
        surplus.add(segment);
      }
    }
    open.values().removeAll(surplus);
    surplus.forEach(segment -> segment.file.close());
  }
}
