package dev.trimaran.cache.core.store;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.core.keyspace.StringValue;
import java.util.Arrays;

/**
 * Reads and writes the strings of a database. A short string is stored inline in its record, and a
 * long string in an {@link OverflowValue}. An edited string is given spare room to grow.
 */
final class Strings {

  private static final int LARGE_STEP = 1 << 20;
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
   * Allocates and fills the record for a string, using the log selected by {@link
   * RecordAllocator#replacing}. The caller adds it to the index.
   */
  long make(byte[] key, int offset, int length, StringValue value, long deadlineMs) {
    int flags = value.raw() ? Records.EDITED : 0;
    long made;
    if (RecordAllocator.fits(length, value.length())) {
      made = allocator.inline(key, offset, length, value.length(), 0);
      int at = records.valueOffset(made);
      System.arraycopy(value.array(), value.offset(), records.array(made), at, value.length());
      entries.markLive(made, deadlineMs, Records.INLINE | flags);
    } else {
      OverflowValue overflow = new OverflowValue();
      overflow.length = value.length();
      overflow.bytes =
          Arrays.copyOfRange(value.array(), value.offset(), value.offset() + value.length());
      made = allocator.overflow(key, offset, length, overflow);
      int kind = Records.STRING_OVERFLOW | RecordAllocator.keyFlag(length);
      entries.markLive(made, deadlineMs, kind | flags);
    }
    return made;
  }

  /**
   * Overwrites a string in place if the new value fits in the record without wasting much space.
   * Returns whether it did.
   */
  boolean overwrite(long place, StringValue value, long deadlineMs) {
    long meta = records.meta(place);
    if (!fitsOver(place, meta, value.length())) {
      return false;
    }
    System.arraycopy(value.array(), value.offset(), array(place), offset(place), value.length());
    int flags = (int) meta & ~Records.EDITED & 0xFF;
    entries.markLive(place, deadlineMs, value.raw() ? flags | Records.EDITED : flags);
    entries.stamp(place);
    return true;
  }

  /**
   * Changes the length of a string in place if the new length fits without wasting much space.
   * Returns whether it did.
   */
  private boolean fitsOver(long place, long meta, int length) {
    if (Records.kind(meta) == Records.INLINE) {
      long shape = records.shape(place);
      int room = Records.valuePart(shape) + Records.slack(shape);
      int slack = room - length;
      // Including its slack, a record may have more room than the length field can represent.
      if (length > Records.LONGEST_VALUE
          || slack < 0
          || slack > Math.min(Math.max(NARROW_SLACK, room / 4), Records.MOST_SLACK)) {
        return false;
      }
      reshape(place, length, slack);
      return true;
    }
    if (Records.kind(meta) == Records.STRING_OVERFLOW) {
      OverflowValue overflow = records.overflow(place);
      if (overflow.bytes.length == length) {
        overflow.length = length;
        overflow.softMs = -1;
        return true;
      }
    }
    return false;
  }

  private void reshape(long place, int value, int slack) {
    long shape = records.shape(place);
    records.shape(place, Records.shape(Records.use(shape), slack, Records.keyPart(shape), value));
  }

  byte[] array(long place) {
    return records.isInline(place) ? records.array(place) : records.overflow(place).bytes;
  }

  int offset(long place) {
    return records.isInline(place) ? records.valueOffset(place) : 0;
  }

  int length(long place) {
    return records.isInline(place)
        ? Records.valuePart(records.shape(place))
        : records.overflow(place).length;
  }

  long resize(long place, int length) {
    long meta = records.meta(place);
    if (Records.kind(meta) == Records.STRING_OVERFLOW) {
      resizeOverflow(records.overflow(place), length);
    } else {
      Checks.that(Records.kind(meta) == Records.INLINE, "only strings are resized");
      long shape = records.shape(place);
      int before = Records.valuePart(shape);
      int slack = before + Records.slack(shape) - length;
      if (slack < 0 || slack > Records.MOST_SLACK || length > Records.LONGEST_VALUE) {
        return reallocate(place, length);
      }
      reshape(place, length, slack);
      if (length > before) {
        int at = records.valueOffset(place);
        Arrays.fill(records.array(place), at + before, at + length, (byte) 0);
      }
    }
    records.meta(place, meta | Records.EDITED);
    entries.stamp(place);
    return place;
  }

  /** Moves an edited string to a new record with room to grow. */
  private long reallocate(long place, int length) {
    long hash = records.hash(place, state.hasher);
    byte[] key = records.keyArray(place);
    int at = records.keyOffset(place);
    int keyLength = records.keyLength(place);
    int from = records.valueOffset(place);
    int kept = Math.min(length, Records.valuePart(records.shape(place)));
    long meta = records.meta(place);
    int flags = (int) meta & 0xFF | Records.EDITED;
    allocator.replacing(hash, place);
    long made;
    if (length <= Records.LONGEST_VALUE) {
      int slack = Math.min(Records.MOST_SLACK, length / 2);
      made = allocator.inline(key, at, keyLength, length, slack);
      int to = records.valueOffset(made);
      byte[] array = records.array(made);
      System.arraycopy(records.array(place), from, array, to, kept);
      Arrays.fill(array, to + kept, to + length, (byte) 0);
    } else {
      OverflowValue overflow = new OverflowValue();
      overflow.bytes = new byte[roomFor(length)];
      overflow.length = length;
      System.arraycopy(records.array(place), from, overflow.bytes, 0, kept);
      made = allocator.overflow(key, at, keyLength, overflow);
      flags = flags & ~Records.KIND | Records.STRING_OVERFLOW;
    }
    entries.markLive(made, Records.deadline(meta), flags);
    entries.settle(hash, place, made);
    return made;
  }

  private void resizeOverflow(OverflowValue overflow, int length) {
    byte[] before = overflow.bytes;
    int kept = Math.min(length, overflow.length);
    if (length > before.length || length < before.length / 4) {
      overflow.bytes = new byte[roomFor(length)];
      System.arraycopy(before, 0, overflow.bytes, 0, kept);
    } else if (length > kept) {
      Arrays.fill(before, kept, length, (byte) 0);
    }
    overflow.length = length;
    overflow.softMs = -1;
    entries.overflowTable.account(overflow);
  }

  /**
   * Returns the capacity to allocate. As in Redis, this is twice the length, or 1 MiB more for a
   * string above 1 MiB.
   */
  private static int roomFor(int length) {
    return (int) Math.min(Integer.MAX_VALUE - 16L, length + Math.min((long) length, LARGE_STEP));
  }
}
