package dev.trimaran.events.node.storage;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.memory.MemoryOnly;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.events.core.index.SealedSegment;
import dev.trimaran.events.core.index.Section;
import dev.trimaran.events.core.index.SegmentDirectory;
import dev.trimaran.events.node.memory.LruCache;
import dev.trimaran.raft.node.model.DamagedFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages the files of full index segments, and keeps only a limited number of them open. Each
 * segment is identified by the position of its first event. This class is thread-safe.
 */
final class IndexFiles {

  private static final Logger LOG = LoggerFactory.getLogger(IndexFiles.class);

  /** An open file, and how many threads use it. */
  private static final class SharedFile {
    private final DiskFile file;
    private int users;

    SharedFile(DiskFile file) {
      this.file = file;
    }
  }

  private final Disk disk;
  private final IndexConfig config;
  private final Consumer<IOException> onFailure;
  private final LruCache<IndexCaches.BlockKey, ByteBuffer> cache;
  private final LruCache<Long, SegmentDirectory> directories;
  private final LinkedHashMap<Long, SharedFile> open = new LinkedHashMap<>(16, 0.75f, true);
  private boolean closed;

  /** Segments that are being rebuilt. */
  private final Set<Long> damaged = ConcurrentHashMap.newKeySet();

  /** Called for each corrupt segment, with its first position. */
  private volatile LongConsumer damageListener = _ -> {};

  /**
   * Creates the file manager.
   *
   * @param onFailure called if deleting a file fails, in which case the node must stop
   */
  IndexFiles(Disk disk, IndexConfig config, IndexCaches caches, Consumer<IOException> onFailure) {
    this.onFailure = onFailure;
    this.disk = disk;
    this.config = config;
    this.cache = caches.blocks();
    this.directories = caches.directories();
  }

  /** Returns a segment that reads its file on demand. */
  SealedSegment<IOException> segment(long first, int events, long latestCreated) {
    return new SealedSegment<>(
        first,
        events,
        latestCreated,
        new SealedSegment.Blocks<>() {
          @Override
          public ByteBuffer read(SegmentDirectory.Block block) throws IOException {
            return block(first, block);
          }

          @Override
          public SegmentDirectory directory() throws IOException {
            return cachedDirectory(first, events);
          }
        });
  }

  private SegmentDirectory cachedDirectory(long first, int events) throws IOException {
    SegmentDirectory directory = directories.get(first);
    if (directory == null) {
      directory = readOrDiscard(first, 0, file -> readDirectory(file, first, events));
      directories.put(first, directory, directory.heapBytes());
    }
    return directory;
  }

  /**
   * Reads a file's footer and table of contents.
   *
   * @throws DecodeException if the file is truncated or corrupt, or belongs to another log or
   *     position
   */
  private SegmentDirectory readDirectory(DiskFile file, long first, int events)
      throws IOException, DecodeException {
    long size = file.size();
    if (size < SegmentDirectory.FOOTER_BYTES) {
      throw new DecodeException("the file is too short: " + size + " bytes", 0);
    }
    int tail = SegmentDirectory.FOOTER_BYTES;
    SegmentDirectory.Footer footer =
        SegmentDirectory.footer(FileReads.read(file, size - tail, tail));
    boolean fits =
        footer.fileBytes() == size
            && footer.directoryOffset() > 0
            && footer.directoryBytes() > 0
            && footer.directoryOffset() + (long) footer.directoryBytes() + tail == size;
    if (!fits) {
      throw new DecodeException("the file size of " + size + " bytes does not match the footer", 0);
    }
    SegmentDirectory directory =
        SegmentDirectory.decode(
            FileReads.read(file, footer.directoryOffset(), footer.directoryBytes()),
            config.identity());
    if (directory.first() != first || directory.size() != events) {
      throw new DecodeException(
          "unexpected segment: "
              + directory.size()
              + " events starting at position "
              + directory.first(),
          0);
    }
    return directory;
  }

  /**
   * Verifies all checksums of a segment's file, bypassing the block cache. This method blocks.
   *
   * @return the number of bytes in the blocks
   * @throws DamagedFileException if the file is missing or corrupt
   */
  long verify(long first, int events) throws IOException {
    long bytes = 0;
    SharedFile opened = acquire(first);
    try {
      SegmentDirectory directory = readDirectory(opened.file, first, events);
      for (Section section : Section.values()) {
        for (int number = 0; number < directory.blocks(section); number++) {
          SegmentDirectory.Block block = directory.block(section, number);
          var _ =
              SegmentDirectory.verify(FileReads.read(opened.file, block.offset(), block.bytes()));
          bytes += block.bytes();
        }
      }
      return bytes;
    } catch (DecodeException e) {
      throw new DamagedFileException(
          disk.describe(IndexFileNames.path(first)), bytes, String.valueOf(e.getMessage()));
    } finally {
      release(opened);
    }
  }

  /**
   * Deletes a corrupt file and has it rebuilt. If the file is already deleted, the request is
   * repeated, because an earlier attempt may have met a log entry that has been repaired since.
   */
  void rebuild(long first) throws IOException {
    if (damaged.contains(first)) {
      damageListener.accept(first);
    } else {
      SharedFile opened = acquire(first);
      discard(first, opened);
      release(opened);
    }
  }

  void onDamage(LongConsumer listener) {
    damageListener = listener;
  }

  /**
   * Deletes a corrupt file, unless another reader has already done so. Several readers may detect
   * the same corruption. By the time a slow reader reports it, a new file may have replaced the
   * corrupt file, and the new file must not be deleted.
   */
  private void discard(long first, SharedFile opened) {
    synchronized (this) {
      if (open.get(first) != opened || !damaged.add(first)) {
        return;
      }
      open.remove(first);
    }
    String path = IndexFileNames.path(first);
    LOG.error("{} is damaged. {}", disk.describe(path), IndexFileNames.REMEDY);
    disk.delete(path, Disk.IoQueue.BULK, this::reportFailure);
    disk.syncDirectory(IndexFileNames.DIRECTORY, Disk.IoQueue.BULK, this::reportFailure);
    damageListener.accept(first);
  }

  /** Closes and deletes the file of a segment. */
  void delete(long first) {
    evict(first);
    cache.clear();
    directories.clear();
    disk.delete(IndexFileNames.path(first), Disk.IoQueue.BULK, this::reportFailure);
  }

  private void reportFailure(@Nullable IOException failure) {
    if (failure != null) {
      onFailure.accept(failure);
    }
  }

  /**
   * Closes a file that is replaced or deleted. A rebuilt file has the same blocks, so they may stay
   * in the cache.
   */
  synchronized void evict(long first) {
    damaged.remove(first);
    SharedFile opened = open.remove(first);
    if (opened != null && opened.users == 0) {
      opened.file.close();
    }
  }

  synchronized void close() {
    closed = true;
    for (SharedFile opened : open.values()) {
      if (opened.users == 0) {
        opened.file.close();
      }
    }
    open.clear();
  }

  private ByteBuffer block(long first, SegmentDirectory.Block block) throws IOException {
    var key = new IndexCaches.BlockKey(first, block.offset());
    ByteBuffer content = cache.get(key);
    if (content == null) {
      content =
          readOrDiscard(
              first,
              block.offset(),
              file -> SegmentDirectory.verify(FileReads.read(file, block.offset(), block.bytes())));
      cache.put(key, content, block.bytes());
    }
    return content;
  }

  private interface Read<T> {
    T from(DiskFile file) throws IOException, DecodeException;
  }

  private <T> T readOrDiscard(long first, int offset, Read<T> read) throws IOException {
    MemoryOnly.beforeDiskRead();
    SharedFile opened = acquire(first);
    try {
      return read.from(opened.file);
    } catch (DecodeException e) {
      discard(first, opened);
      throw new DamagedFileException(
          disk.describe(IndexFileNames.path(first)),
          offset,
          String.valueOf(e.getMessage()),
          IndexFileNames.REMEDY);
    } finally {
      release(opened);
    }
  }

  private synchronized SharedFile acquire(long first) throws IOException {
    if (closed) {
      throw new IOException("the index is closed because the node has stopped");
    }
    SharedFile opened = open.get(first);
    if (opened == null) {
      String path = IndexFileNames.path(first);
      if (!disk.exists(path)) {
        if (damaged.add(first)) {
          damageListener.accept(first);
        }
        throw new DamagedFileException(
            disk.describe(path), 0, "the file is missing", IndexFileNames.REMEDY);
      }
      opened = new SharedFile(disk.open(path, Disk.IoQueue.BULK));
      open.put(first, opened);
      closeSurplus();
    }
    opened.users++;
    return opened;
  }

  private synchronized void release(SharedFile opened) {
    opened.users--;
    if (opened.users == 0 && !open.containsValue(opened)) {
      opened.file.close();
    }
  }

  private void closeSurplus() {
    Iterator<SharedFile> oldest = open.values().iterator();
    int surplus = open.size() - config.openFiles();
    while (surplus > 0 && oldest.hasNext()) {
      SharedFile opened = oldest.next();
      surplus--;
      oldest.remove();
      if (opened.users == 0) {
        opened.file.close();
      }
    }
  }
}
