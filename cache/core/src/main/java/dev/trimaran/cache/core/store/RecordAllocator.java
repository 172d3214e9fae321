package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.keyspace.Keyspace;
import dev.trimaran.cache.core.model.LittleEndian;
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
   * Selects the log (the eviction queue) and the access statistics for the next record to be
   * allocated. If the record replaces {@code old}, it goes into the same log as {@code old} and
   * inherits its statistics.
   *
   * <p>A new key is placed according to the S3-FIFO policy. It starts in the small log, or in the
   * main log if the key was evicted recently. If this node is only a replica for the key, the
   * record goes into the separate log for replicated entries.
   */
  RecordAllocator replacing(long hash, long old) {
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
   * Allocates a record and copies the key into it. The record has room for a value of {@code value}
   * bytes, plus {@code slack} spare bytes.
   */
  long inline(byte[] key, int offset, int length, int value, int slack) {
    long handle = entries.allocate(log, length, value, slack, stats);
    System.arraycopy(
        key, offset, records.array(handle), Records.offset(handle) + Records.HEADER, length);
    return handle;
  }

  /**
   * Allocates a record that refers to an {@link OverflowValue}. If the key is too long for a
   * record, the key is also stored in the overflow value.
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
