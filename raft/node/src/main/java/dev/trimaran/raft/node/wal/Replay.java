package dev.trimaran.raft.node.wal;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.EntryKind;
import dev.trimaran.raft.core.model.HardState;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Rebuilds the entries, the term and the vote by replaying the records (frames) of the write-ahead
 * log in order. The log is stored in segment files, and the frames of a segment are grouped into
 * batches.
 */
final class Replay {

  private static final EntryKind[] KINDS = EntryKind.values();

  /** A segment can be much larger than the log that a running node keeps in memory. */
  private static final long MAX_COVERED_BYTES = 4 << 20;

  private static final int ENTRY_OVERHEAD_BYTES = 64;

  private final long firstNeeded;

  /** The size of the unneeded entries that have been read since entries were last discarded. */
  private long coveredBytes;

  private final CRC32C crc = new CRC32C();
  private final ArrayList<Entry> entries = new ArrayList<>();
  private HardState hardState = HardState.INITIAL;

  /**
   * The last index of the most recent snapshot that replaced the log, or 0 if there is none.
   * Entries up to this index are obsolete.
   */
  private long base;

  private final IndexSampler indexSampler = new IndexSampler();
  private long segmentMaxIndex;
  private boolean sealed;
  private boolean fromNewerRelease;

  /** Of the entries before {@code firstNeeded}, which a snapshot covers, only the last are kept. */
  Replay(long firstNeeded) {
    this.firstNeeded = firstNeeded;
  }

  /** Sets the term and vote after recovery has skipped a segment instead of replaying it. */
  void resume(HardState state) {
    hardState = state;
  }

  IndexSampler indexSampler() {
    return indexSampler;
  }

  void beginSegment() {
    segmentMaxIndex = 0;
    sealed = false;
    indexSampler.beginSegment();
  }

  HardState hardState() {
    return hardState;
  }

  long base() {
    return base;
  }

  List<Entry> entries() {
    return entries;
  }

  /** Returns the highest index written to the segment, or 0 if it has no entries. */
  long segmentMaxIndex() {
    return segmentMaxIndex;
  }

  /**
   * Returns whether the last error from {@link #batch} was caused by a frame that is intact but was
   * written by a newer release.
   */
  boolean isFromNewerRelease() {
    return fromNewerRelease;
  }

  /**
   * Returns whether the current segment's final batch has been read, which marks the segment as
   * full.
   */
  boolean sealed() {
    return sealed;
  }

  /**
   * Applies the frames of a batch whose checksum is valid.
   *
   * @param end the segment offset at which the frames end
   * @return a description of the error, or null if the frames are valid
   */
  @Nullable String batch(ByteBuffer frames, long end) {
    long origin = end - frames.limit();
    while (frames.remaining() >= Layout.FRAME_HEADER_BYTES && frames.get(frames.position()) != 0) {
      int start = frames.position();
      int length = frames.getInt(start + Layout.FRAME_LENGTH_OFFSET);
      int next = start + Layout.FRAME_HEADER_BYTES + length;
      if (length < 0 || next > frames.limit()) {
        return "a frame is longer than its batch";
      }
      crc.reset();
      crc.update(frames.duplicate().limit(start + Layout.FRAME_CRC_OFFSET));
      crc.update(frames.duplicate().position(start + Layout.FRAME_INDEX_OFFSET).limit(next));
      if ((int) crc.getValue() != frames.getInt(start + Layout.FRAME_CRC_OFFSET)) {
        return "the checksum of a frame does not match";
      }
      if (frames.get(start) == Layout.ENTRY) {
        indexSampler.record(frames.getLong(start + Layout.FRAME_INDEX_OFFSET), origin + start);
      }
      String error = frame(frames, start, length);
      if (error != null) {
        return error;
      }
      frames.position(next);
    }
    return null;
  }

  private @Nullable String frame(ByteBuffer frames, int start, int length) {
    long index = frames.getLong(start + Layout.FRAME_INDEX_OFFSET);
    long term = frames.getLong(start + Layout.FRAME_TERM_OFFSET);
    switch (frames.get(start)) {
      case Layout.HARD_STATE ->
          hardState = new HardState(term, index == 0 ? null : new NodeId(index));
      case Layout.RESET -> {
        entries.clear();
        base = index;
      }
      case Layout.INDEX -> sealed = true;
      case Layout.ENTRY -> {
        int kind = frames.get(start + Layout.FRAME_ENTRY_KIND_OFFSET);
        if (kind < 0 || kind >= KINDS.length) {
          fromNewerRelease = true;
          return "an entry of the unknown kind " + kind;
        }
        byte[] data = new byte[length];
        frames.get(start + Layout.FRAME_HEADER_BYTES, data);
        return entry(new Entry(index, term, KINDS[kind], data));
      }
      default -> {
        fromNewerRelease = true;
        return "a frame of the unknown kind " + frames.get(start);
      }
    }
    return null;
  }

  private @Nullable String entry(Entry entry) {
    segmentMaxIndex = Math.max(segmentMaxIndex, entry.index());
    long next = entries.isEmpty() ? base + 1 : entries.getLast().index() + 1;
    if (entry.index() > next && !(entries.isEmpty() && base == 0)) {
      return "entry " + entry.index() + " follows entry " + (next - 1);
    }
    if (!entries.isEmpty() && entry.index() < next) {
      long keep = Math.max(0, entry.index() - entries.getFirst().index());
      entries.subList((int) keep, entries.size()).clear();
    }
    entries.add(entry);
    if (entry.index() <= firstNeeded) {
      coveredBytes += heapBytes(entry);
      if (coveredBytes > MAX_COVERED_BYTES / 2) {
        discardCovered();
      }
    }
    return null;
  }

  private void discardCovered() {
    int first = entries.size() - 1;
    long bytes = heapBytes(entries.getLast());
    while (first > 0 && bytes + heapBytes(entries.get(first - 1)) <= MAX_COVERED_BYTES / 2) {
      first--;
      bytes += heapBytes(entries.get(first));
    }
    entries.subList(0, first).clear();
    coveredBytes = 0;
  }

  private static long heapBytes(Entry entry) {
    return (long) entry.data().length + ENTRY_OVERHEAD_BYTES;
  }
}
