package dev.trimaran.raft.node.wal;

import java.util.ArrayList;
import java.util.List;

/**
 * Selects the entries whose file positions are stored in a segment's sparse index. The selected
 * entries are the first entry, one entry per {@link Layout#POSITION_STEP_BYTES}, and every entry
 * that overwrites an earlier entry with the same index.
 *
 * <p>To find an entry, a reader starts at the nearest selected position at or before that entry's
 * index and scans forward. Because every overwriting entry is selected, the scan always finds the
 * current version of the entry, never an overwritten one.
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
