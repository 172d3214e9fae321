package dev.trimaran.raft.node.wal;

import dev.trimaran.base.port.Disk;
import dev.trimaran.base.port.DiskFile;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.node.model.DamagedFileException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Examines a log that {@link Recovery} has rejected, without changing it. All methods block.
 *
 * <p>The log is append-only, so each prefix that ends between two batches is a log that the node
 * really had at an earlier time.
 */
public final class LogSalvage {

  /** The directory of the log's files. */
  public static final String DIRECTORY = Layout.DIRECTORY;

  /**
   * The end of a prefix of the log: all segments before {@code segment}, and the first {@code
   * bytes} bytes of that segment.
   */
  public record Cut(long segment, long bytes) {

    /** The empty prefix. */
    public static final Cut EVERYTHING = new Cut(0, 0);

    /** Returns the path of the segment in which the prefix ends. */
    public String path() {
      return Layout.path(segment);
    }

    /** Returns the path under which the shortened segment is written. Startup deletes leftovers. */
    public String temporaryPath() {
      return Layout.temporary(path(), 0);
    }
  }

  /** The index and term that identify an entry. */
  public record EntryId(long index, long term) {}

  /**
   * A configuration entry.
   *
   * @param data the encoded configuration
   */
  public record ConfigurationEntry(long index, ByteBuffer data) {}

  /** Receives the readable entries of a segment in the order in which they were written. */
  private interface Visitor {

    void entry(EntryId id, int kind, ByteBuffer data);

    /** Called when unreadable batches precede the next entry. */
    default void gap() {}
  }

  private final Disk disk;

  /** The sequence number of the batch that would continue the last scan. */
  private long nextSequence;

  public LogSalvage(Disk disk) {
    this.disk = disk;
  }

  /** Returns the longest prefix that ends before the damage. */
  public Cut soundPrefix(DamagedFileException damage) throws IOException {
    List<Long> used = segmentsWithData();
    long named = Layout.segmentNumber(damage.file());
    long number = named == 0 && !used.isEmpty() ? used.getLast() : named;
    long limit = named == 0 ? SegmentCheck.UP_TO_SEAL : damage.offset();
    if (!used.contains(number)) {
      return new Cut(number, 0);
    }
    try (SegmentCheck check = SegmentCheck.open(disk, number, limit)) {
      verifyUntilDamage(check);
      if (named == 0 && check.isSealed()) {
        return new Cut(number + 1, 0);
      }
      // A rewritten segment is valid only as a whole, and a segment starts with a batch.
      boolean isUsable =
          check.isOriginal() && check.position() > Layout.SEGMENT_HEADER_BYTES && !check.isSealed();
      return new Cut(number, isUsable ? check.position() : 0);
    }
  }

  private static void verifyUntilDamage(SegmentCheck check) throws IOException {
    try {
      while (check.step() > 0) {
        // Each step advances the check's position.
      }
    } catch (DamagedFileException e) {
      // The position is now the end of the sound prefix.
    }
  }

  /**
   * Returns the files that are not entirely within a prefix, in the order in which they must be
   * removed. Newer segments come first, so that the log never has a gap.
   */
  public List<String> filesAfter(Cut cut) throws IOException {
    List<String> paths = new ArrayList<>();
    if (disk.exists(EndFile.PATH)) {
      paths.add(EndFile.PATH);
    }
    for (long number : segments().reversed()) {
      if (number >= cut.segment()) {
        if (disk.exists(Layout.indexPath(number))) {
          paths.add(Layout.indexPath(number));
        }
        paths.add(Layout.path(number));
      }
    }
    return paths;
  }

  /** Returns the last entry of a prefix, or null if the prefix has no entries. */
  public @Nullable EntryId lastEntry(Cut cut) throws IOException {
    @Nullable EntryId[] last = new EntryId[1];
    for (long number : segments().reversed()) {
      if (last[0] == null && number <= cut.segment()) {
        long end = number == cut.segment() ? cut.bytes() : Long.MAX_VALUE;
        scan(number, end, (id, kind, data) -> last[0] = id);
      }
    }
    return last[0];
  }

  /**
   * Returns whether {@code entry}, the last entry before {@code cut}, is provably committed, given
   * that {@code checkpoint} is. The entry might have been overwritten in the unreadable part.
   *
   * <p>The proof is a later committed entry of the same term. The leader of that term had both
   * entries in its log, and committing an entry commits all that precede it (Raft paper, section
   * 5.3). The checkpoint may be such an entry, and so may the start of the readable run of entries
   * that leads up to the checkpoint.
   */
  public boolean isCommitted(EntryId entry, Cut cut, EntryId checkpoint) throws IOException {
    if (entry.index() > checkpoint.index() || entry.term() == checkpoint.term()) {
      return entry.index() <= checkpoint.index();
    }
    var run = new RunToCheckpoint(checkpoint);
    for (long number : segments()) {
      if (number >= cut.segment() && run.start == null) {
        scan(number, Long.MAX_VALUE, run);
      }
    }
    EntryId start = run.start;
    return start != null && start.term() == entry.term() && start.index() >= entry.index();
  }

  /** Finds the first entry of the uninterrupted run of entries that contains a checkpoint. */
  private static final class RunToCheckpoint implements Visitor {
    private final EntryId checkpoint;
    private @Nullable EntryId first;
    private @Nullable EntryId start;

    RunToCheckpoint(EntryId checkpoint) {
      this.checkpoint = checkpoint;
    }

    @Override
    public void entry(EntryId id, int kind, ByteBuffer data) {
      if (first == null || id.index() <= first.index()) {
        first = id;
      }
      if (start == null && id.equals(checkpoint)) {
        start = first;
      }
    }

    @Override
    public void gap() {
      first = null;
    }
  }

  /**
   * Returns the last readable configuration entry with an index above {@code after}, or null if
   * there is none. Entries beyond the damage count too.
   */
  public @Nullable ConfigurationEntry lastConfiguration(long after) throws IOException {
    TreeMap<Long, ConfigurationEntry> found = new TreeMap<>();
    long[] lowest = {Long.MAX_VALUE};
    for (long number : segments().reversed()) {
      long overwrittenFrom = lowest[0];
      scan(
          number,
          Long.MAX_VALUE,
          (id, kind, data) -> {
            lowest[0] = Math.min(lowest[0], id.index());
            found.tailMap(id.index()).clear();
            boolean isLive = id.index() > after && id.index() < overwrittenFrom;
            if (isLive && kind == EntryKind.CONFIGURATION.ordinal() && data.hasRemaining()) {
              ByteBuffer copy = ByteBuffer.allocate(data.remaining()).put(data).flip();
              found.put(id.index(), new ConfigurationEntry(id.index(), copy));
            }
          });
      if (!found.isEmpty() || lowest[0] <= after + 1) {
        break;
      }
    }
    return found.isEmpty() ? null : found.lastEntry().getValue();
  }

  /** Visits the entries of the intact batches that start before {@code end}. */
  private void scan(long number, long end, Visitor visitor) throws IOException {
    DiskFile file = disk.open(Layout.path(number), Disk.IoQueue.BULK);
    try {
      SegmentReader reader = new SegmentReader(file);
      long salt = salt(reader, number);
      long position = salt == 0 ? -1 : Layout.SEGMENT_HEADER_BYTES;
      while (position >= 0 && position < end) {
        SegmentReader.Batch batch = reader.batch(position, salt);
        if (batch == null) {
          position = reader.findProofOfDurability(position, salt, 0);
          continue;
        }
        if (batch.sequence() != nextSequence) {
          visitor.gap();
        }
        nextSequence = batch.sequence() + 1;
        visit(batch.frames(), visitor);
        position = batch.end();
      }
    } catch (DamagedFileException e) {
      // A sector is unreadable. The next batch's sequence number reveals the gap.
    } finally {
      file.close();
    }
  }

  /** Returns the salt of a segment that is in use, or 0. Every batch repeats the header's salt. */
  private static long salt(SegmentReader reader, long number) throws IOException {
    ByteBuffer sector = reader.sector();
    return switch (SegmentHeader.kind(sector)) {
      case BLANK -> 0;
      case DAMAGED -> reader.firstSalt();
      case VALID -> {
        SegmentHeader header = SegmentHeader.decode(sector);
        yield header.number() == number ? header.salt() : 0; // otherwise a recycled file
      }
    };
  }

  private static void visit(ByteBuffer frames, Visitor visitor) {
    int at = frames.position();
    while (frames.limit() - at >= Layout.FRAME_HEADER_BYTES && frames.get(at) != 0) {
      int length = frames.getInt(at + Layout.FRAME_LENGTH_OFFSET);
      int payload = at + Layout.FRAME_HEADER_BYTES;
      if (length < 0 || length > frames.limit() - payload) {
        return;
      }
      if (frames.get(at) == Layout.ENTRY) {
        visitor.entry(
            new EntryId(
                frames.getLong(at + Layout.FRAME_INDEX_OFFSET),
                frames.getLong(at + Layout.FRAME_TERM_OFFSET)),
            frames.get(at + Layout.FRAME_ENTRY_KIND_OFFSET),
            frames.slice(payload, length));
      }
      at = payload + length;
    }
  }

  private List<Long> segments() throws IOException {
    return disk.list(DIRECTORY).stream()
        .map(name -> Layout.segmentNumber(DIRECTORY + "/" + name))
        .filter(number -> number > 0)
        .toList();
  }

  /** Returns the segments except those that are only preallocated. */
  private List<Long> segmentsWithData() throws IOException {
    List<Long> used = new ArrayList<>();
    for (long number : segments()) {
      DiskFile file = disk.open(Layout.path(number), Disk.IoQueue.BULK);
      try {
        if (salt(new SegmentReader(file, Layout.SEGMENT_HEADER_BYTES), number) != 0) {
          used.add(number);
        }
      } catch (DamagedFileException e) {
        used.add(number);
      } finally {
        file.close();
      }
    }
    return used;
  }
}
