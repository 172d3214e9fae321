package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.keyspace.Keyspace;
import dev.trimaran.cache.core.model.LittleEndian;
import java.util.Arrays;

/** Allocates records of a database; the caller puts them into the index. */
final class RecordAllocator {

  private final StoreState state;
  private final Entries entries;
  private final Records records;
  private Log log;
  private int use;

  RecordAllocator(StoreState state, Entries entries) {
    this.state = state;
    this.entries = entries;
    records = entries.records;
    log = entries.small;
  }

  /**
   * Prepares the next record: one that replaces {@code old} goes to the same log and keeps its
   * count of uses; a new key begins in the small log, or in the main one if its ghost is
   * remembered. A copy has a log of its own.
   */
  RecordAllocator replacing(long hash, long old) {
    if (old == Keyspace.ABSENT) {
      log = !state.owns(hash) ? entries.copies : state.isGhost(hash) ? entries.main : entries.small;
      use = state.freshUse();
    } else {
      log = state.slabs.of(old).log;
      use = state.used(Records.use(records.shape(old)));
    }
    return this;
  }

  /** Whether a key and a string of these lengths fit into a record. */
  static boolean fits(int keyLength, int valueLength) {
    return keyLength <= Records.LONGEST_KEY && valueLength <= Records.LONGEST_VALUE;
  }

  /** Allocates a record with its key, and room for a value and slack. */
  long inline(byte[] key, int offset, int length, int value, int slack) {
    long place = entries.allocate(log, length, value, slack, use);
    System.arraycopy(
        key, offset, records.array(place), Records.offset(place) + Records.HEADER, length);
    return place;
  }

  /** Allocates a record that refers to an overflow value, which also takes a long key. */
  long overflow(byte[] key, int offset, int length, OverflowValue overflow) {
    boolean isLong = length > Records.LONGEST_KEY;
    overflow.key = isLong ? Arrays.copyOfRange(key, offset, offset + length) : null;
    long place = inline(key, offset, isLong ? 0 : length, Integer.BYTES, 0);
    LittleEndian.putInt(
        records.array(place), records.valueOffset(place), entries.overflowTable.add(overflow));
    return place;
  }

  /** The flag for a key of that length. */
  static int keyFlag(int length) {
    return length > Records.LONGEST_KEY ? Records.KEY_OVERFLOW : 0;
  }
}
