package dev.trimaran.raft.node.wal;

import dev.trimaran.base.Checks;
import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.base.port.World;
import dev.trimaran.raft.core.model.HardState;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.wal.RecoveredLog.OpenSegment;
import dev.trimaran.raft.node.wal.RecoveredLog.Segment;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.NoSuchFileException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The segment files of the write-ahead log. New batches of entries are written to the
 * <em>active</em> segment. When that segment is full, it is <em>sealed</em> with a final batch, and
 * the next segment becomes active.
 */
final class Segments {

  private record Hint(long index, long position) {}

  private final Disk disk;
  private final Randomness randomness;
  private final WalConfig config;
  private final StorageIdentity identity;
  private final PreallocatedSegments preallocated;
  private final Deque<Segment> sealed;

  /**
   * The segment before the active segment, or null once the active segment has a durable batch.
   * Each segment repeats the current term and vote in its first batch. Until that batch is durable,
   * the previous segment holds the only durable copy of these values and must not be deleted.
   */
  private @Nullable Segment last;

  /** The index of the first entry that is still needed. */
  private long firstNeededIndex;

  private final List<Hint> hints = new ArrayList<>();
  private final IndexSampler indexSampler;
  private final @Nullable KeptLog kept;
  private final IndexFile indexes;
  private final LogFiles files;
  private @Nullable DiskFile current;
  private long number;
  private long salt;
  private long position;
  private long maxIndex;
  private boolean lowOnSpace;

  /**
   * The update to apply when a batch becomes durable: the entry positions to add to the segment's
   * sparse index, and the new last index of the log.
   */
  record IndexUpdate(List<EntryPosition> positions, long lastIndex) {}

  Segments(
      World world,
      WalConfig config,
      StorageIdentity identity,
      RecoveredLog recovered,
      PreallocatedSegments preallocated)
      throws IOException {
    RecoveredLog.Tail tail = recovered.tail();
    this.disk = world.disk();
    this.randomness = world.randomness();
    this.config = config;
    this.identity = identity;
    this.preallocated = preallocated;
    this.indexSampler = recovered.indexSampler();
    this.kept = recovered.kept();
    this.indexes = new IndexFile(disk, identity);
    this.files = new LogFiles(disk, identity, recovered);
    this.sealed = new ArrayDeque<>(tail.sealed());
    this.number = tail.nextNumber() - 1;
    OpenSegment open = tail.current();
    if (open == null) {
      this.last = sealed.pollLast();
    } else {
      this.current = disk.open(Layout.path(open.number()), Disk.IoQueue.LOG);
      this.salt = open.salt();
      this.position = open.position();
      this.maxIndex = open.maxIndex();
    }
    checkSpace();
  }

  LogFiles files() {
    return files;
  }

  @Nullable DiskFile current() {
    return current;
  }

  long salt() {
    return salt;
  }

  long position() {
    return position;
  }

  long nextNumber() {
    return number + 1;
  }

  /**
   * Generates a salt for the next segment. The salt is a random number with which every batch in a
   * segment starts.
   */
  long newSalt() {
    return randomness.nextLong() | 1;
  }

  /** Returns whether nothing has been written to the active segment yet. */
  boolean isActiveEmpty() {
    return position == 0;
  }

  /**
   * Returns whether a batch fits into the active segment. {@code bytes} is the size of the batch
   * without its header.
   */
  boolean hasRoom(int bytes) {
    if (current == null) {
      return false;
    }
    long start = Math.max(position, Layout.SEGMENT_HEADER_BYTES);
    long end = start + Layout.aligned(Layout.BATCH_HEADER_BYTES + bytes);
    // The first segment is smaller than the others. If the very first batch does not fit, allow
    // that segment to grow to the normal size.
    int size = isActiveEmpty() ? config.segmentBytes() : config.bytesOf(number);
    return end <= size - Layout.indexReserve(config.segmentBytes());
  }

  /** Makes {@code file} the active segment, because the previous one is full. */
  void begin(DiskFile file, long newSalt) {
    if (current != null) {
      last = new Segment(number, maxIndex);
      current.close();
    }
    current = file;
    number++;
    salt = newSalt;
    position = 0;
    maxIndex = 0;
    hints.clear();
    indexSampler.beginSegment();
    if (kept != null) {
      kept.begin(number, salt);
    }
  }

  SegmentHeader header(long firstSequence, int previousCrc) {
    return new SegmentHeader(
        identity, number, salt, firstSequence, previousCrc, kept != null, null);
  }

  /** Records an entry that will be written {@code offset} bytes after the current position. */
  void recordEntry(long index, int offset) {
    maxIndex = Math.max(maxIndex, index);
    long at = position + offset;
    indexSampler.record(index, at);
    if (hints.isEmpty() || at - hints.getLast().position() >= Layout.INDEX_STEP_BYTES) {
      hints.add(new Hint(index, at));
    }
  }

  /**
   * Advances the write position, and returns the index update to apply once the write is durable.
   */
  IndexUpdate advance(int bytes) {
    position += bytes;
    if (position > config.bytesOf(number) / 4) {
      preallocated.prepareSoon();
    }
    return new IndexUpdate(indexSampler.take(position), indexSampler.lastIndex());
  }

  void onBatchDurable(IndexUpdate update) {
    files.onDurable(number, position);
    if (kept != null) {
      kept.onBatchDurable(update.positions(), update.lastIndex());
    }
    if (last != null) {
      sealed.add(last);
      last = null;
      drop(firstNeededIndex);
    }
  }

  /**
   * Writes the index file of the active segment. Called once the segment's final batch is durable.
   */
  void sealed(HardState state, long sequence, int crc) {
    KeptLog log = kept;
    if (log == null) {
      return;
    }
    long first = log.activeFirstIndex();
    long last = first == 0 ? 0 : log.lastIndex();
    indexes.write(
        new SegmentSeal(number, salt, first, last, state, position, sequence, crc), log.seal());
  }

  void encodeIndex(BatchEncoder encoder) {
    ByteBuffer pairs = ByteBuffer.allocate(hints.size() * 16);
    for (Hint hint : hints) {
      pairs.putLong(hint.index()).putLong(hint.position());
    }
    encoder.index(maxIndex, pairs.array());
  }

  /** Drops full segments, oldest first, that hold only entries before {@code firstIndex}. */
  void dropBefore(long firstIndex) {
    Checks.that(kept == null, "segments must not be dropped from a log that is never compacted");
    firstNeededIndex = Math.max(firstNeededIndex, firstIndex);
    drop(firstNeededIndex);
  }

  private void drop(long firstIndex) {
    while (!sealed.isEmpty() && sealed.element().maxIndex() < firstIndex) {
      long obsolete = sealed.remove().number();
      files.onDropping(obsolete);
      preallocated.drop(obsolete);
    }
  }

  /** Drops all full segments. Called after a snapshot from the leader has replaced the log. */
  void dropSealed() {
    Checks.that(kept == null, "a log that is never compacted must not be reset");
    drop(Long.MAX_VALUE);
  }

  void checkSpace() throws NoSuchFileException {
    try {
      lowOnSpace = disk.usableBytes() < config.lowWaterBytes();
    } catch (NoSuchFileException e) {
      throw e; // the directory is gone, so freeing space would not help
    } catch (IOException e) {
      lowOnSpace = true; // treat an error as a full disk
    }
  }

  /** Returns the current free space, or 0 after an error. */
  long usableBytes() {
    try {
      return disk.usableBytes();
    } catch (IOException e) {
      return 0;
    }
  }

  boolean lowOnSpace() {
    return lowOnSpace;
  }

  void close() {
    if (current != null) {
      current.close();
    }
  }
}
