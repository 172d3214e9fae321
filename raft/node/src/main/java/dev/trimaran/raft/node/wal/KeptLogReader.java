package dev.trimaran.raft.node.wal;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Disk;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.node.logging.GroupLog;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.StorageIdentity;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.channels.ClosedChannelException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads durable entries by log index from a log that is never compacted. The log is stored in
 * segment files. Each segment has a sparse index, which divides the segment into blocks of
 * consecutive entries and gives the file offset of each block. This class is thread-safe, and its
 * reads are blocking.
 */
public final class KeptLogReader {

  /**
   * The read size for fetching a single small entry. It is slightly larger than one block of the
   * sparse index.
   */
  private static final int SINGLE_ENTRY_BYTES = 20 << 10;

  static final int BUFFER_BYTES = 64 << 10;
  private static final int MAX_POOLED_BUFFERS = 16;

  /**
   * The maximum number of attempts per read. Retries are needed because interrupting one reading
   * thread closes the file channel for all other readers too.
   */
  private static final int MAX_ATTEMPTS = 5;

  private final Disk disk;
  private final GroupLog logger;
  private final KeptLog log;
  private final SegmentFiles files;
  private final ArrayBlockingQueue<byte[]> buffers = new ArrayBlockingQueue<>(MAX_POOLED_BUFFERS);
  private final KnownFrames knownFrames = new KnownFrames();
  private volatile LongConsumer onDamage = segment -> {};

  public KeptLogReader(Disk disk, StorageIdentity identity, KeptLog log) {
    this.disk = disk;
    this.logger = new GroupLog(identity);
    this.log = log;
    this.files = new SegmentFiles(disk, identity, log);
  }

  /** Returns the logger for reporting read failures. */
  public GroupLog logger() {
    return logger;
  }

  /** Sets a listener that is called with the segment number whenever a damaged entry is found. */
  public void onDamage(LongConsumer listener) {
    onDamage = listener;
  }

  /**
   * Reads the entries from {@code from} to {@code last}, but stops early if {@code maxEntries} or
   * {@code maxBytes} is reached. The first entry is returned even if it alone exceeds {@code
   * maxBytes}.
   *
   * @param last the index of an entry in the log; must be at least {@code from}
   * @throws DamagedFileException if an entry is corrupt
   * @throws IOException if the disk fails or the reader is closed
   */
  public List<Entry> read(long from, long last, int maxEntries, int maxBytes) throws IOException {
    return read(from, last, maxEntries, maxBytes, Integer.MAX_VALUE);
  }

  /** Reads entries, but stops before any entry that is larger than {@code maxEntryBytes}. */
  public List<Entry> read(long from, long last, int maxEntries, int maxBytes, int maxEntryBytes)
      throws IOException {
    Checks.argument(from > 0 && last >= from, "the range must not be empty");
    Checks.argument(maxEntries > 0, "maxEntries must be positive");
    Page page = new Page(last, maxEntries, maxBytes, maxEntryBytes);
    try (ReadState reading = new ReadState(maxEntries == 1 ? SINGLE_ENTRY_BYTES : BUFFER_BYTES)) {
      for (long index = from; index <= last && !page.isFull(); index = from + page.count()) {
        read(reading, locate(index), index, page);
      }
    }
    return page.entries;
  }

  private KeptLog.Location locate(long index) throws IOException {
    KeptLog.Location location = log.locate(index);
    if (location == null) {
      throw new DamagedFileException(
              Layout.DIRECTORY, 0, "entry " + index + " is in no segment", FrameCursor.REMEDY)
          .on(disk);
    }
    return location;
  }

  /** Opens the command that follows an entry's header, without loading it. */
  public LargeCommand open(long index, int headerBytes) throws IOException {
    var reading = new ReadState(SINGLE_ENTRY_BYTES);
    try {
      // No entry fits into this page, so the cursor stops at the first entry.
      read(reading, locate(index), index, new Page(index, 1, 0, -1));
      return new LargeCommand(Objects.requireNonNull(reading.cursor), reading, headerBytes);
    } catch (IOException | RuntimeException e) {
      reading.close();
      throw e;
    }
  }

  /**
   * Reads entries from one full segment. Unlike {@link #read}, this method ignores all later
   * segments, so the result may include entries that a later segment has overwritten.
   */
  List<Entry> readSealed(long number, long from, long last, int maxEntries, int maxBytes)
      throws IOException {
    Page page = new Page(last, maxEntries, maxBytes, Integer.MAX_VALUE);
    KeptLog.Location segment = new KeptLog.Location(number, last, 0, null);
    try (ReadState reading = new ReadState(BUFFER_BYTES)) {
      for (long index = from; index <= last && !page.isFull(); index = from + page.count()) {
        read(reading, segment, index, page);
      }
    }
    return page.entries;
  }

  SegmentFiles files() {
    return files;
  }

  /** Closes the files as soon as no read is using them. */
  public void close() {
    files.close();
  }

  /** Adds entries to the result until the current block ends or the result is full. */
  private void read(ReadState reading, KeptLog.Location location, long index, Page page)
      throws IOException {
    int initialCount = page.count();
    for (int attempt = 1; ; attempt++) {
      try {
        reading.readBlock(location, index + page.count() - initialCount, page);
        return;
      } catch (DamagedFileException e) {
        onDamage.accept(location.number());
        throw e.on(disk);
      } catch (ClosedChannelException e) {
        reading.invalidateSegment();
        if (Thread.currentThread().isInterrupted()) {
          InterruptedIOException interrupted =
              new InterruptedIOException("reading was interrupted");
          interrupted.initCause(e);
          throw interrupted;
        }
        if (attempt == MAX_ATTEMPTS) {
          throw e;
        }
      }
    }
  }

  /** The result of a read: the entries collected so far, and the limits on adding more. */
  private static final class Page {
    private final List<Entry> entries = new ArrayList<>();
    private final long last;
    private final int maxEntries;
    private final long maxBytes;
    private final int maxEntryBytes;
    private long bytes;
    private boolean full;

    Page(long last, int maxEntries, long maxBytes, int maxEntryBytes) {
      this.maxEntryBytes = maxEntryBytes;
      this.last = last;
      this.maxEntries = maxEntries;
      this.maxBytes = maxBytes;
    }

    int count() {
      return entries.size();
    }

    boolean isFull() {
      return full || entries.size() == maxEntries;
    }

    /**
     * Returns whether an entry of this size can be added to the result. The first entry may exceed
     * {@code maxBytes}.
     */
    boolean hasRoom(int size) {
      full = size > maxEntryBytes || (!entries.isEmpty() && bytes + size > maxBytes);
      return !full;
    }

    void add(Entry entry) {
      entries.add(entry);
      bytes += entry.data().length;
    }
  }

  /** The state of one read: its buffer and its open segment. */
  private final class ReadState implements LargeCommand.OpenFile {
    private final byte[] buffer;
    private final int readAheadBytes;
    private SegmentFiles.@Nullable CachedSegment segment;
    private @Nullable FrameCursor cursor;

    ReadState(int readAheadBytes) {
      byte[] pooled = buffers.poll();
      this.buffer = pooled == null ? new byte[BUFFER_BYTES] : pooled;
      this.readAheadBytes = readAheadBytes;
    }

    void readBlock(KeptLog.Location location, long from, Page page) throws IOException {
      SegmentFiles.CachedSegment opened = open(location.number());
      EntryBlock cachedBlock = location.salt() == opened.salt() ? location.block() : null;
      EntryBlock block = cachedBlock == null ? files.block(opened, from) : cachedBlock;
      // This excludes readSealed: a repair must find every entry that a scan cannot reach.
      boolean isSingle = readAheadBytes == SINGLE_ENTRY_BYTES;
      KnownFrames.Frame known = isSingle ? knownFrames.find(opened.salt(), block, from) : null;
      FrameCursor frames = cursor;
      if (frames == null) {
        int bytes = known == null ? readAheadBytes : Math.min(known.length(), readAheadBytes);
        frames = new FrameCursor(opened.file(), opened.salt(), buffer, bytes);
        cursor = frames;
      }
      EntryPosition start = known == null ? block.start() : known.position();
      frames.seek(start);
      for (long index = start.index(); index < from; index++) {
        frames.next(index);
      }
      long end = Math.min(page.last, Math.min(location.last(), block.last()));
      for (long index = from; index <= end && !page.isFull(); index++) {
        frames.next(index);
        if (page.hasRoom(frames.dataBytes())) {
          page.add(frames.entry());
          if (isSingle && known == null) {
            knownFrames.add(frames.frame(block, index));
          }
        }
      }
    }

    private SegmentFiles.CachedSegment open(long number) throws IOException {
      SegmentFiles.CachedSegment current = segment;
      if (current != null && current.number() == number) {
        return current;
      }
      releaseSegment();
      SegmentFiles.CachedSegment opened = files.acquire(number);
      segment = opened;
      return opened;
    }

    /**
     * Closes this read's segment so that the next attempt reopens it. Called when the file has been
     * replaced or its channel has been closed.
     */
    void invalidateSegment() {
      SegmentFiles.CachedSegment current = segment;
      if (current != null) {
        files.detach(current);
      }
      releaseSegment();
    }

    private void releaseSegment() {
      SegmentFiles.CachedSegment current = segment;
      if (current != null) {
        files.release(current);
      }
      segment = null;
      cursor = null;
    }

    @Override
    public IOException onDamage(DamagedFileException damage) {
      onDamage.accept(Objects.requireNonNull(segment).number());
      return damage.on(disk);
    }

    @Override
    public void close() {
      releaseSegment();
      buffers.offer(buffer);
    }
  }
}
