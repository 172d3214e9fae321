package dev.trimaran.raft.node.wal;

import java.util.ArrayList;
import java.util.List;

/**
 * Selects the entries whose file positions are stored in the sparse index of a log segment. It
 * selects the first entry of the segment, one entry every {@link Layout#POSITION_STEP_BYTES} bytes,
 * and each entry at which a new leader started to overwrite earlier entries. (Overwritten entries
 * remain in the file, and their replacements are appended.)
 *
 * <p>To find an entry, a reader starts at the nearest selected entry with the same or a lower log
 * index, and scans forward. Because the start of every overwrite is selected, the scan always finds
 * the current version of the entry, never an overwritten one.
 */
final class IndexSampler {

  private record Sample(long index, int offset) {}

  private final List<Sample> samples = new ArrayList<>();
  private long lastIndex;
  private long lastOffset;
  private boolean atSegmentStart = true;

  /** Starts a new segment. */
  void beginSegment() {
    atSegmentStart = true;
  }

  /** Records an entry whose frame is at {@code offset} in the segment. */
  void record(long index, long offset) {
    if (atSegmentStart || index <= lastIndex || offset - lastOffset >= Layout.POSITION_STEP_BYTES) {
      samples.add(new Sample(index, (int) offset));
      lastOffset = offset;
      atSegmentStart = false;
    }
    lastIndex = index;
  }

  /** Returns the index of the last entry in the log, or 0 if there is none. */
  long lastIndex() {
    return lastIndex;
  }

  /** Removes and returns the positions sampled in the batch that ends at {@code batchEnd}. */
  List<EntryPosition> take(long batchEnd) {
    if (samples.isEmpty()) {
      return List.of();
    }
    List<EntryPosition> positions = new ArrayList<>(samples.size());
    for (Sample sample : samples) {
      positions.add(new EntryPosition(sample.index(), sample.offset(), (int) batchEnd));
    }
    samples.clear();
    return positions;
  }
}
