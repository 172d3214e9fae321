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
      log =
          !state.owns(hash) ? entries.replicas : state.isGhost(hash) ? entries.main : entries.small;
      use = state.freshUse();
    } else {
      log = state.slabs.of(old).log;
      use = state.used(Records.use(records.shape(old)));
    }
    return this;
  }

  /** Returns whether a key and a string of these lengths fit in a record. */
  static boolean fits(int keyLength, int valueLength) {
    return keyLength <= Records.MAX_INLINE_KEY && valueLength <= Records.MAX_INLINE_VALUE;
  }

  /** Allocates a record and copies the key into it, leaving space for the value and slack. */
  long inline(byte[] key, int offset, int length, int value, int slack) {
    long handle = entries.allocate(log, length, value, slack, use);
    System.arraycopy(
        key, offset, records.array(handle), Records.offset(handle) + Records.HEADER, length);
    return handle;
  }

  /**
   * Allocates a record that refers to an overflow value. A long key is stored in the overflow value
   * too.
   */
  long overflow(byte[] key, int offset, int length, OverflowValue overflow) {
    boolean isLong = length > Records.MAX_INLINE_KEY;
    overflow.key = isLong ? Arrays.copyOfRange(key, offset, offset + length) : null;
    long handle = inline(key, offset, isLong ? 0 : length, Integer.BYTES, 0);
    LittleEndian.putInt(
        records.array(handle), records.valueOffset(handle), entries.overflowTable.add(overflow));
    return handle;
  }

  /** Returns the record flag for a key of this length. */
  static int keyFlag(int length) {
    return length > Records.MAX_INLINE_KEY ? Records.KEY_OVERFLOW : 0;
  }
}
