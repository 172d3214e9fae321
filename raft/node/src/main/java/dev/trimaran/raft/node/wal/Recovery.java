package dev.trimaran.raft.node.wal;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.raft.node.logging.GroupLog;
import dev.trimaran.raft.node.model.DamagedFileException;
import dev.trimaran.raft.node.model.OtherReleaseException;
import dev.trimaran.raft.node.model.StorageIdentity;
import dev.trimaran.raft.node.model.WrongDirectoryException;
import dev.trimaran.raft.node.wal.RecoveredLog.End;
import dev.trimaran.raft.node.wal.RecoveredLog.OpenSegment;
import dev.trimaran.raft.node.wal.RecoveredLog.Segment;
import dev.trimaran.raft.node.wal.RecoveredLog.Tail;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads the write-ahead log at startup. An incomplete write at the end of the log (a torn write) is
 * discarded, and any other damage is an error. All methods block.
 *
 * <p>The log is stored in segment files, which consist of numbered batches of entries. Each batch
 * contains the CRC of the previous batch, so the batches form a chain. A full segment ends with a
 * special batch, the <em>seal</em>. An entry is <em>live</em> unless a later leader has overwritten
 * its index.
 */
public final class Recovery {

  private record UsedSegment(SegmentHeader header, String path) {}

  /** The summary and sparse index of a full segment, rebuilt by reading the segment. */
  record Reindexed(SegmentSeal seal, OffsetIndex index) {}

  /** The number of bytes to read when only a segment's header or seal is needed. */
  private static final int SEAL_READ_BYTES = 32 << 10;

  private final Disk disk;
  private final StorageIdentity identity;
  private final @Nullable KeptLog kept;
  private final Replay replay;
  private final List<Segment> sealed = new ArrayList<>();
  private long sequence = 1;
  private long sealPosition;
  private long endPosition;
  private int lastCrc;

  /**
   * The path of a segment file whose header is neither valid nor all zeros, or null if there is no
   * such file.
   */
  private @Nullable String damagedHeaderPath;

  private @Nullable DamagedFileException corruptTail;

  private Recovery(Disk disk, StorageIdentity identity, @Nullable KeptLog kept, long from) {
    this.replay = new Replay(from);
    this.disk = disk;
    this.identity = identity;
    this.kept = kept;
  }

  /**
   * Reads a log that uses compaction ({@code Retention.COMPACT}).
   *
   * @throws DamagedFileException if acknowledged data is unreadable
   * @throws WrongDirectoryException if the files belong to another node
   * @throws IOException if the disk fails
   */
  public static RecoveredLog read(Disk disk, StorageIdentity identity) throws IOException {
    return read(disk, identity, 0);
  }

  /** Like {@link #read(Disk, StorageIdentity)}, but may omit the entries before {@code from}. */
  public static RecoveredLog read(Disk disk, StorageIdentity identity, long from)
      throws IOException {
    return new Recovery(disk, identity, null, from).run(from);
  }

  /**
   * Reads a log that is never compacted. Segments with entries at or after {@code from} are read
   * completely. For an earlier segment, only the header and the seal are read. The exception is a
   * segment whose index file is missing or corrupt, which is read completely in order to rebuild
   * that file.
   *
   * @param from the index of the first entry that the caller needs
   * @throws IOException in the same cases as {@link #read}, or if the directory contains a
   *     compacted log
   */
  public static RecoveredLog readKept(Disk disk, StorageIdentity identity, long from)
      throws IOException {
    return new Recovery(disk, identity, new KeptLog(), from).run(from);
  }

  /** Reads a full segment and returns its seal and sparse index. This method blocks. */
  static Reindexed reindex(Disk disk, StorageIdentity identity, SegmentHeader header, DiskFile file)
      throws IOException {
    KeptLog standaloneLog = new KeptLog();
    Recovery reading = new Recovery(disk, identity, standaloneLog, Long.MAX_VALUE);
    UsedSegment segment = new UsedSegment(header, Layout.path(header.number()));
    reading.checkContinuity(segment, true);
    return reading.sealOf(standaloneLog, reading.segment(segment, file, false));
  }

  private Reindexed reindex(UsedSegment segment) throws IOException {
    DiskFile file = disk.open(segment.path(), Disk.IoQueue.LOG);
    try {
      return reindex(disk, identity, segment.header(), file);
    } finally {
      file.close();
    }
  }

  private RecoveredLog run(long from) throws IOException {
    List<UsedSegment> used = usedSegments();
    OpenSegment current = null;
    long nextNumber = used.isEmpty() ? 1 : used.getLast().header().number() + 1;
    int first = kept == null ? 0 : skip(kept, used, from);
    for (int i = first; i < used.size(); i++) {
      UsedSegment segment = used.get(i);
      boolean last = i == used.size() - 1;
      current = segment(segment, i == 0, last);
      if (!last || replay.sealed()) {
        sealed.add(new Segment(segment.header().number(), replay.segmentMaxIndex()));
        writeMissingIndex(current);
        current = null;
      }
      applyContinuation(segment.header());
    }
    if (damagedHeaderPath != null && (used.isEmpty() || replay.sealed())) {
      throw damagedFileError(damagedHeaderPath, 0, "the header of the segment is unreadable");
    } // If the last segment is not sealed, the damaged file was never used.
    DamagedFileException truncation = truncation(used);
    long last = sealPosition == Layout.SEGMENT_HEADER_BYTES ? 0 : sealPosition;
    End end = used.isEmpty() ? null : new End(used.getLast().path(), last, endPosition - last);
    Tail tail = new Tail(List.copyOf(sealed), current, nextNumber, sequence, lastCrc, end);
    boolean shortened = !used.isEmpty() && used.getFirst().header().number() > 1;
    long base = Math.max(replay.base(), shortened && kept == null ? 1 : 0);
    return new RecoveredLog(
        replay.hardState(),
        replay.entries(),
        base,
        truncation,
        corruptTail,
        tail,
        replay.indexSampler(),
        kept);
  }

  /**
   * Returns an error if the log ends before the batch that {@code wal/end} records as durable.
   * Otherwise returns null.
   */
  private @Nullable DamagedFileException truncation(List<UsedSegment> used) throws IOException {
    EndFile.End end = EndFile.read(disk, identity);
    if (end == null || end.sequence() < sequence) {
      return null;
    }
    boolean missing = used.isEmpty() || used.getLast().header().number() < end.segment();
    return missing
        ? damagedFileError(
            Layout.path(end.segment()),
            0,
            "it is missing or empty, but previously contained entries")
        : damagedFileError(
            used.getLast().path(),
            endPosition,
            "synced data at and after this offset is no longer readable");
  }

  /**
   * Skips the segments that end before the entry at {@code from}, and returns how many were
   * skipped. Their seals are checked and they are added to {@code log}, but their entries are not
   * read.
   */
  private int skip(KeptLog log, List<UsedSegment> used, long from) throws IOException {
    List<SegmentSeal> seals = new ArrayList<>();
    IndexFile files = new IndexFile(disk, identity);
    for (UsedSegment segment : used.subList(0, Math.max(0, used.size() - 1))) {
      SegmentHeader header = segment.header();
      SegmentSeal seal = files.seal(header.number(), header.salt());
      if (seal == null) {
        Reindexed read = reindex(segment);
        files.write(read.seal(), read.index());
        seal = read.seal();
      }
      seals.add(seal);
    }
    int count = countSegmentsBefore(seals, from);
    for (int i = 0; i < count; i++) {
      skip(used.get(i), seals.get(i), i == 0);
      log.add(seals.get(i));
    }
    return count;
  }

  /** Returns the number of leading segments that contain no live entry at or after {@code from}. */
  private static int countSegmentsBefore(List<SegmentSeal> seals, long from) {
    long end = Long.MAX_VALUE; // entries overwritten by a later segment are not live
    int count = seals.size();
    for (int i = seals.size() - 1; i >= 0; i--) {
      SegmentSeal seal = seals.get(i);
      if (seal.firstIndex() == 0) {
        continue;
      }
      if (Math.min(seal.lastIndex(), end) >= from) {
        count = i;
      }
      end = Math.min(end, seal.firstIndex() - 1);
    }
    return count;
  }

  private void skip(UsedSegment segment, SegmentSeal seal, boolean first) throws IOException {
    checkContinuity(segment, first);
    DiskFile file = disk.open(segment.path(), Disk.IoQueue.LOG);
    try {
      SegmentReader reader = new SegmentReader(file, SEAL_READ_BYTES);
      SegmentReader.Batch batch = reader.batch(seal.position(), seal.salt());
      if (batch == null || batch.sequence() != seal.sequence() || batch.crc() != seal.crc()) {
        throw damagedFileError(
            segment.path(), seal.position(), "the seal of the segment is unreadable");
      }
    } finally {
      file.close();
    }
    sequence = seal.sequence() + 1;
    lastCrc = seal.crc();
    applyContinuation(segment.header());
    replay.resume(seal.hardState());
  }

  /** Writes the index file of a full segment if that file is missing. */
  private void writeMissingIndex(OpenSegment segment) throws IOException {
    KeptLog log = kept;
    if (log == null) {
      return;
    }
    Reindexed read = sealOf(log, segment);
    IndexFile files = new IndexFile(disk, identity);
    if (files.seal(segment.number(), segment.salt()) == null) {
      files.write(read.seal(), read.index());
    }
  }

  private Reindexed sealOf(KeptLog log, OpenSegment segment) {
    long first = log.activeFirstIndex();
    long last = first == 0 ? 0 : log.lastIndex();
    SegmentSeal seal =
        new SegmentSeal(
            segment.number(),
            segment.salt(),
            first,
            last,
            replay.hardState(),
            sealPosition,
            sequence - 1,
            lastCrc);
    return new Reindexed(seal, log.seal());
  }

  private List<UsedSegment> usedSegments() throws IOException {
    List<UsedSegment> used = new ArrayList<>();
    String unused = null;
    for (String name : disk.list(Layout.DIRECTORY)) {
      if (!name.matches("[0-9a-f]{16}\\.wal")) {
        continue;
      }
      long number = Long.parseUnsignedLong(name.substring(0, 16), 16);
      String path = Layout.path(number);
      SegmentHeader header = header(path);
      if (header == null || header.number() != number) {
        unused = unused == null ? path : unused;
        continue;
      }
      if (unused != null) {
        throw damagedFileError(
            unused, 0, "it has no readable header, although a later segment is in use");
      }
      if (used.isEmpty() && kept != null && number > 1) {
        throw damagedFileError(Layout.path(1), 0, "it is missing");
      }
      if (!used.isEmpty() && used.getLast().header().number() + 1 != number) {
        throw damagedFileError(path, 0, "the segment before it is missing");
      }
      used.add(new UsedSegment(header, path));
    }
    return used;
  }

  private @Nullable SegmentHeader header(String path) throws IOException {
    DiskFile file = disk.open(path, Disk.IoQueue.LOG);
    try {
      ByteBuffer sector = new SegmentReader(file, Layout.SEGMENT_HEADER_BYTES).sector();
      return switch (SegmentHeader.kind(sector)) {
        case BLANK -> null;
        case DAMAGED -> {
          damagedHeaderPath = damagedHeaderPath == null ? path : damagedHeaderPath;
          yield null;
        }
        case VALID -> {
          if (SegmentHeader.version(sector) > Layout.REWRITTEN_VERSION) {
            throw new OtherReleaseException(
                disk.describe(path), SegmentHeader.version(sector), Layout.REWRITTEN_VERSION);
          }
          SegmentHeader header = SegmentHeader.decode(sector);
          if (!header.identity().equals(identity)) {
            throw new WrongDirectoryException(disk.describe(path), header.identity(), identity);
          }
          if (header.kept() != (kept != null)) {
            throw new WrongDirectoryException(disk.describe(path), header.kept());
          }
          yield header;
        }
      };
    } finally {
      file.close();
    }
  }

  private OpenSegment segment(UsedSegment segment, boolean first, boolean last) throws IOException {
    checkContinuity(segment, first);
    DiskFile file = disk.open(segment.path(), Disk.IoQueue.LOG);
    try {
      return segment(segment, file, last);
    } finally {
      file.close();
    }
  }

  private OpenSegment segment(UsedSegment segment, DiskFile file, boolean last) throws IOException {
    SegmentHeader header = segment.header();
    replay.beginSegment();
    if (kept != null) {
      kept.begin(header.number(), header.salt());
    }
    SegmentReader reader = new SegmentReader(file);
    long position = replayBatches(segment, reader);
    if (!replay.sealed()) {
      tail(segment, reader, position, last);
    }
    return new OpenSegment(header.number(), header.salt(), position, replay.segmentMaxIndex());
  }

  /**
   * Restores the sequence number and CRC that the next segment is expected to start with, if the
   * segment just read was rewritten (see {@link SegmentRewriter}). Rewriting changes a segment's
   * batches, but the next segment still refers to the last batch of the original file.
   */
  private void applyContinuation(SegmentHeader header) {
    SegmentHeader.Continuation continuation = header.continuation();
    if (continuation != null) {
      sequence = continuation.sequence();
      lastCrc = continuation.crc();
    }
  }

  private void checkContinuity(UsedSegment segment, boolean first) throws DamagedFileException {
    SegmentHeader header = segment.header();
    if (first) {
      sequence = header.firstSequence();
      lastCrc = header.previousCrc();
    } else if (header.firstSequence() != sequence || header.previousCrc() != lastCrc) {
      throw damagedFileError(segment.path(), 0, "it does not continue the segment before it");
    }
  }

  private long replayBatches(UsedSegment segment, SegmentReader reader) throws IOException {
    long salt = segment.header().salt();
    long position = Layout.SEGMENT_HEADER_BYTES;
    sealPosition = 0;
    while (!replay.sealed()) {
      SegmentReader.Batch batch = reader.batch(position, salt);
      if (batch == null
          || batch.sequence() != sequence
          || reader.previousCrc(position) != lastCrc) {
        break;
      }
      String error = replay.batch(batch.frames(), batch.end());
      if (error != null && replay.isFromNewerRelease()) {
        throw new OtherReleaseException(disk.describe(segment.path()), error);
      }
      if (error != null) {
        throw damagedFileError(segment.path(), position, error);
      }
      if (kept != null) {
        kept.onBatchDurable(
            replay.indexSampler().take(batch.end()), replay.indexSampler().lastIndex());
      }
      sealPosition = position;
      sequence++;
      lastCrc = batch.crc();
      position = batch.end();
    }
    endPosition = position;
    return position;
  }

  private void tail(UsedSegment segment, SegmentReader reader, long position, boolean last)
      throws IOException {
    if (segment.header().continuation() != null) {
      throw damagedFileError(
          segment.path(), position, "a batch of a rewritten segment is unreadable");
    }
    // A segment is sealed and synced before the next segment is started. An unreadable batch in any
    // segment but the last therefore cannot be a torn write.
    if (!last) {
      throw damagedFileError(
          segment.path(), position, "a batch is unreadable, and a segment follows");
    }
    long proofOffset = reader.findProofOfDurability(position, segment.header().salt(), sequence);
    if (proofOffset >= 0) {
      throw damagedFileError(
          segment.path(),
          position,
          "a batch is unreadable, but the batch at offset "
              + proofOffset
              + " shows that it had been synced");
    }
    if (reader.batch(position, segment.header().salt()) == null
        && FlippedBit.explains(reader, position, segment.header().salt())) {
      corruptTail = damagedFileError(segment.path(), position, "the last batch has a flipped bit");
      new GroupLog(identity)
          .warn(
              "the last batch of {}, at offset {}, has a flipped bit and is discarded. Its writes may"
                  + " have been acknowledged, and are lost unless another node has them",
              disk.describe(segment.path()),
              position);
    } else if (reader.hasBatchAt(position, segment.header().salt())) {
      new GroupLog(identity)
          .warn(
              "{} ends with an incomplete batch at offset {}, which is discarded. The node stopped"
                  + " while writing this batch, so the batch was never acknowledged and no"
                  + " acknowledged write is lost (unless the disk corrupted a complete batch"
                  + " later)",
              disk.describe(segment.path()),
              position);
    }
  }

  private static DamagedFileException damagedFileError(
      String file, long offset, String description) {
    return new DamagedFileException(file, offset, description);
  }
}
