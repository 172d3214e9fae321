package dev.trimaran.raft.node.wal;

import java.nio.ByteBuffer;
import java.util.List;

/**
 * The sparse index of a full log segment. It stores the file offsets of some entries, and the other
 * entries are found by scanning forward. The index uses 16 bytes per 16 KiB of log.
 */
final class OffsetIndex {

  static final int POSITION_BYTES = 16;

  private final long[] indexes;
  private final int[] offsets;
  private final int[] batchEnds;

  OffsetIndex(List<EntryPosition> positions) {
    int count = positions.size();
    indexes = new long[count];
    offsets = new int[count];
    batchEnds = new int[count];
    for (int i = 0; i < count; i++) {
      EntryPosition sample = positions.get(i);
      indexes[i] = sample.index();
      offsets[i] = sample.offset();
      batchEnds[i] = sample.batchEnd();
    }
  }

  /**
   * Returns the block of entries that contains the entry at {@code index}. The block starts at the
   * nearest preceding entry whose offset is stored. {@code index} must not precede the first such
   * entry.
   */
  EntryBlock block(long index) {
    int found = java.util.Arrays.binarySearch(indexes, index);
    int slot = found >= 0 ? found : -found - 2;
    long end = slot + 1 < indexes.length ? indexes[slot + 1] - 1 : Long.MAX_VALUE;
    return new EntryBlock(new EntryPosition(indexes[slot], offsets[slot], batchEnds[slot]), end);
  }

  ByteBuffer encode() {
    ByteBuffer bytes = ByteBuffer.allocate(indexes.length * POSITION_BYTES);
    for (int i = 0; i < indexes.length; i++) {
      bytes.putLong(indexes[i]).putInt(offsets[i]).putInt(batchEnds[i]);
    }
    return bytes.flip();
  }

  static OffsetIndex decode(ByteBuffer bytes) {
    List<EntryPosition> positions = new java.util.ArrayList<>(bytes.remaining() / POSITION_BYTES);
    while (bytes.remaining() >= POSITION_BYTES) {
      positions.add(new EntryPosition(bytes.getLong(), bytes.getInt(), bytes.getInt()));
    }
    return new OffsetIndex(positions);
  }
}
