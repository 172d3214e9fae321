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

  private record Noted(long index, int offset) {}

  private final List<Noted> noted = new ArrayList<>();
  private long lastIndex;
  private long lastOffset;
  private boolean fresh = true;

  /** Starts a new segment. */
  void beginSegment() {
    fresh = true;
  }

  /** Records an entry whose frame is at {@code offset} in the segment. */
  void note(long index, long offset) {
    if (fresh || index <= lastIndex || offset - lastOffset >= Layout.POSITION_STEP_BYTES) {
      noted.add(new Noted(index, (int) offset));
      lastOffset = offset;
      fresh = false;
    }
    lastIndex = index;
  }

  /** Returns the index of the last entry in the log, or 0 if there is none. */
  long lastIndex() {
    return lastIndex;
  }

  /** Removes and returns the positions sampled in the batch that ends at {@code batchEnd}. */
  List<EntryPosition> take(long batchEnd) {
    if (noted.isEmpty()) {
      return List.of();
    }
    List<EntryPosition> positions = new ArrayList<>(noted.size());
    for (Noted one : noted) {
      positions.add(new EntryPosition(one.index(), one.offset(), (int) batchEnd));
    }
    noted.clear();
    return positions;
  }
}
