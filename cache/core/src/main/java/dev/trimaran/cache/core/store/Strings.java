package dev.trimaran.cache.core.store;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.store.keyspace.StringValue;
import java.util.Arrays;

/**
 * Reads and writes the strings of a database. A short string is stored <i>inline</i>, inside the
 * record that holds its entry. A long string is stored in a separate {@link OverflowValue}. A
 * string that is edited in place, for example by {@code APPEND}, is given spare room (<i>slack</i>)
 * into which it can grow.
 */
final class Strings {

  private static final int MAX_GROWTH_BYTES = 1 << 20;
  private static final int NARROW_SLACK = 8;

  private final StoreState state;
  private final Entries entries;
  private final Records records;
  private final RecordAllocator allocator;

  Strings(StoreState state, Entries entries, RecordAllocator allocator) {
    this.state = state;
    this.entries = entries;
    this.allocator = allocator;
    records = entries.records;
  }

  /**
   * Allocates and fills the record for a string. The caller must first call {@link
   * RecordAllocator#prepare}, and must add the returned record to the index.
   */
  long create(byte[] key, int offset, int length, StringValue value, long expiryMs) {
    int flags = value.raw() ? Records.EDITED : 0;
    long created;
    if (RecordAllocator.fits(length, value.length())) {
      created = allocator.inline(key, offset, length, value.length(), 0);
      int at = records.valueOffset(created);
      System.arraycopy(value.array(), value.offset(), records.array(created), at, value.length());
      entries.markLive(created, expiryMs, Records.INLINE | flags);
    } else {
      OverflowValue overflow = new OverflowValue();
      overflow.length = value.length();
      overflow.bytes =
          Arrays.copyOfRange(value.array(), value.offset(), value.offset() + value.length());
      created = allocator.overflow(key, offset, length, overflow);
      int kind = Records.STRING_OVERFLOW | RecordAllocator.keyFlag(length);
      entries.markLive(created, expiryMs, kind | flags);
    }
    return created;
  }

  /**
   * Overwrites a string in place if the new value fits in the record without wasting much space.
   * Returns whether the string was overwritten.
   */
  boolean overwrite(long handle, StringValue value, long expiryMs) {
    long meta = records.meta(handle);
    if (!tryResizeInPlace(handle, meta, value.length())) {
      return false;
    }
    System.arraycopy(value.array(), value.offset(), array(handle), offset(handle), value.length());
    int flags = (int) meta & ~Records.EDITED & 0xFF;
    entries.markLive(handle, expiryMs, value.raw() ? flags | Records.EDITED : flags);
    entries.bumpVersion(handle);
    return true;
  }

  /**
   * Changes the length of a string in place if the new length fits without wasting much space.
   * Returns whether the length was changed.
   */
  private boolean tryResizeInPlace(long handle, long meta, int length) {
    if (Records.kind(meta) == Records.INLINE) {
      long shape = records.shape(handle);
      int capacity = Records.valueBytes(shape) + Records.slack(shape);
      int slack = capacity - length;
      // The value and its spare room together may exceed MAX_INLINE_VALUE, the largest length that
      // a record can store, so check that limit separately.
      if (length > Records.MAX_INLINE_VALUE
          || slack < 0
          || slack > Math.min(Math.max(NARROW_SLACK, capacity / 4), Records.MAX_SLACK)) {
        return false;
      }
      reshape(handle, length, slack);
      return true;
    }
    if (Records.kind(meta) == Records.STRING_OVERFLOW) {
      OverflowValue overflow = records.overflow(handle);
      if (overflow.bytes.length == length) {
        overflow.length = length;
        overflow.softMs = -1;
        return true;
      }
    }
    return false;
  }

  private void reshape(long handle, int value, int slack) {
    long shape = records.shape(handle);
    records.shape(
        handle, Records.shape(Records.accessStats(shape), slack, Records.keyBytes(shape), value));
  }

  byte[] array(long handle) {
    return records.isInline(handle) ? records.array(handle) : records.overflow(handle).recall();
  }

  int offset(long handle) {
    return records.isInline(handle) ? records.valueOffset(handle) : 0;
  }

  int length(long handle) {
    return records.isInline(handle)
        ? Records.valueBytes(records.shape(handle))
        : records.overflow(handle).length;
  }

  long resize(long handle, int length) {
    long meta = records.meta(handle);
    if (Records.kind(meta) == Records.STRING_OVERFLOW) {
      resizeOverflow(records.overflow(handle), length);
    } else {
      Checks.that(Records.kind(meta) == Records.INLINE, "only a string can be resized");
      long shape = records.shape(handle);
      int before = Records.valueBytes(shape);
      int slack = before + Records.slack(shape) - length;
      if (slack < 0 || slack > Records.MAX_SLACK || length > Records.MAX_INLINE_VALUE) {
        return reallocate(handle, length);
      }
      reshape(handle, length, slack);
      if (length > before) {
        int at = records.valueOffset(handle);
        Arrays.fill(records.array(handle), at + before, at + length, (byte) 0);
      }
    }
    records.meta(handle, meta | Records.EDITED);
    entries.bumpVersion(handle);
    return handle;
  }

  /** Moves an edited string to a new record with room to grow. */
  private long reallocate(long handle, int length) {
    long hash = records.hash(handle, state.hasher);
    byte[] key = records.keyArray(handle);
    int at = records.keyOffset(handle);
    int keyLength = records.keyLength(handle);
    int from = records.valueOffset(handle);
    int kept = Math.min(length, Records.valueBytes(records.shape(handle)));
    long meta = records.meta(handle);
    int flags = (int) meta & 0xFF | Records.EDITED;
    allocator.prepare(hash, handle);
    long created;
    if (length <= Records.MAX_INLINE_VALUE) {
      int slack = Math.min(Records.MAX_SLACK, length / 2);
      created = allocator.inline(key, at, keyLength, length, slack);
      int to = records.valueOffset(created);
      byte[] array = records.array(created);
      System.arraycopy(records.array(handle), from, array, to, kept);
      Arrays.fill(array, to + kept, to + length, (byte) 0);
    } else {
      OverflowValue overflow = new OverflowValue();
      // A new string gets no spare capacity: SETRANGE also recreates large strings from slices.
      overflow.bytes = new byte[kept == 0 ? length : capacityFor(length)];
      overflow.length = length;
      System.arraycopy(records.array(handle), from, overflow.bytes, 0, kept);
      created = allocator.overflow(key, at, keyLength, overflow);
      flags = flags & ~Records.KIND_MASK | Records.STRING_OVERFLOW;
    }
    entries.markLive(created, Records.expiryTime(meta), flags);
    entries.install(hash, handle, created);
    return created;
  }

  private void resizeOverflow(OverflowValue overflow, int length) {
    byte[] before = overflow.recall();
    int kept = Math.min(length, overflow.length);
    if (length > before.length || length < before.length / 4) {
      overflow.bytes = new byte[capacityFor(length)];
      System.arraycopy(before, 0, overflow.bytes, 0, kept);
    } else if (length > kept) {
      Arrays.fill(before, kept, length, (byte) 0);
    }
    overflow.length = length;
    overflow.softMs = -1;
    entries.overflowTable.account(overflow);
  }

  /**
   * Returns the capacity to allocate for a string that is growing. As in Redis, the capacity is
   * twice the length. For a string longer than 1 MiB, it is the length plus 1 MiB.
   */
  private static int capacityFor(int length) {
    return (int)
        Math.min(Integer.MAX_VALUE - 16L, length + Math.min((long) length, MAX_GROWTH_BYTES));
  }
}
