package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.keyspace.Keyspace;
import dev.trimaran.cache.core.model.LittleEndian;
import java.util.Arrays;

/** Allocates the records of a database. The caller adds them to the index. */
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
   * Selects the log and the access statistics for the next record. A record that replaces {@code
   * old} stays in the same log and inherits its statistics. A new key starts in the small log, or
   * in the main log if it is in the ghost queue. Replicated entries have their own log.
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

  /** Returns whether a key and a string of these lengths fit in a record. */
  static boolean fits(int keyLength, int valueLength) {
    return keyLength <= Records.LONGEST_KEY && valueLength <= Records.LONGEST_VALUE;
  }

  /** Allocates a record and copies the key into it, leaving space for the value and slack. */
  long inline(byte[] key, int offset, int length, int value, int slack) {
    long place = entries.allocate(log, length, value, slack, use);
    System.arraycopy(
        key, offset, records.array(place), Records.offset(place) + Records.HEADER, length);
    return place;
  }

  /**
   * Allocates a record that refers to an overflow value. A long key is stored in the overflow value
   * too.
   */
  long overflow(byte[] key, int offset, int length, OverflowValue overflow) {
    boolean isLong = length > Records.LONGEST_KEY;
    overflow.key = isLong ? Arrays.copyOfRange(key, offset, offset + length) : null;
    long place = inline(key, offset, isLong ? 0 : length, Integer.BYTES, 0);
    LittleEndian.putInt(
        records.array(place), records.valueOffset(place), entries.overflowTable.add(overflow));
    return place;
  }

  /** Returns the record flag for a key of this length. */
  static int keyFlag(int length) {
    return length > Records.LONGEST_KEY ? Records.KEY_OVERFLOW : 0;
  }
}
