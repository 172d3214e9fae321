package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.model.LittleEndian;
import dev.trimaran.cache.core.store.keyspace.Keyspace;
import java.util.Arrays;

/**
 * Allocates the records in which a database stores its entries; see {@link Records} for the layout.
 * The caller must add each new record to the index.
 */
final class RecordAllocator {

  private final StoreState state;
  private final Entries entries;
  private final Records records;
  private Log log;
  private int stats;

  RecordAllocator(StoreState state, Entries entries) {
    this.state = state;
    this.entries = entries;
    records = entries.records;
    log = entries.small;
  }

  /**
   * Prepares the next allocation by choosing the new record's log and initial access statistics.
   * Each database has a small log and a main log, which are the two queues of the S3-FIFO eviction
   * policy.
   *
   * <p>If the new record replaces the record {@code old}, it goes into the same log and inherits
   * the statistics. If {@code old} is {@code ABSENT}, the key is new and goes into the small log,
   * or into the main log if it was evicted recently. A new key that this node stores only as a
   * replica goes into a third log, which is reserved for such entries.
   */
  RecordAllocator prepare(long hash, long old) {
    if (old == Keyspace.ABSENT) {
      log =
          !state.owns(hash) ? entries.replicas : state.isGhost(hash) ? entries.main : entries.small;
      stats = state.initialStats();
    } else {
      log = state.slabs.of(old).log;
      stats = state.afterAccess(Records.accessStats(records.shape(old)));
    }
    return this;
  }

  /** Returns whether a key and a string of these lengths fit in a record. */
  static boolean fits(int keyLength, int valueLength) {
    return keyLength <= Records.MAX_INLINE_KEY && valueLength <= Records.MAX_INLINE_VALUE;
  }

  /**
   * Allocates a record and copies the key into it. {@code value} is the number of bytes to reserve
   * for the value, and {@code slack} is the number of spare bytes to reserve after it.
   */
  long inline(byte[] key, int offset, int length, int value, int slack) {
    long handle = entries.allocate(log, length, value, slack, stats);
    System.arraycopy(
        key, offset, records.array(handle), Records.offset(handle) + Records.HEADER_BYTES, length);
    return handle;
  }

  /**
   * Allocates a record that refers to an {@link OverflowValue}. If the key is too long for a
   * record, the key is also stored in the overflow value.
   */
  long overflow(byte[] key, int offset, int length, OverflowValue overflow) {
    boolean isLong = length > Records.MAX_INLINE_KEY;
    overflow.keyLength = length;
    overflow.key = isLong ? Arrays.copyOfRange(key, offset, offset + length) : null;
    long handle = inline(key, offset, isLong ? 0 : length, Integer.BYTES, 0);
    LittleEndian.putInt(
        records.array(handle), records.valueOffset(handle), entries.overflowTable.add(overflow));
    return handle;
  }

  /**
   * Returns {@link Records#KEY_OVERFLOW} if a key of this length is too long to be stored in a
   * record, and 0 otherwise.
   */
  static int keyFlag(int length) {
    return length > Records.MAX_INLINE_KEY ? Records.KEY_OVERFLOW : 0;
  }
}
