package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.model.LittleEndian;
import java.util.Arrays;

/**
 * Accessors for the fields of a database's records, by handle. The layout of a record is:
 *
 * <pre>
 *   0         8               16                         24
 *   | version | expiry, flags | value, key, slack, usage | key ... | value ... | slack |
 *     64 bits   56      8       12     12   8      32
 * </pre>
 *
 * <p>The third word holds the lengths of the value, key and slack, and the access statistics. The
 * slack is spare space into which the value can grow. If the value is not inline, the value field
 * contains the four-byte ID of an {@link OverflowValue}.
 */
final class Records {

  static final int HEADER = 24;

  /** The maximum lengths of a key and of a string that are stored inline. */
  static final int LONGEST_KEY = 1024;

  static final int LONGEST_VALUE = 4095;
  static final int MOST_SLACK = 255;

  /** Flags for the kind of value. A record without a kind is dead. */
  static final int INLINE = 1;

  static final int STRING_OVERFLOW = 2;
  static final int COLLECTION = 3;
  static final int KIND = 3;

  /** Flags that mark an edited string, and a key stored in the overflow value. */
  static final int EDITED = 4;

  static final int KEY_OVERFLOW = 16;

  private static final long LATEST = (1L << 55) - 1;

  private final Slabs slabs;
  private final OverflowTable overflowTable;

  Records(Slabs slabs, OverflowTable overflowTable) {
    this.slabs = slabs;
    this.overflowTable = overflowTable;
  }

  byte[] array(long place) {
    return slabs.arrays[(int) (place >>> Slabs.OFFSET_BITS)];
  }

  static int offset(long place) {
    return (int) place & Slabs.OFFSET;
  }

  static long place(Slab slab, int offset) {
    return (long) slab.number << Slabs.OFFSET_BITS | offset;
  }

  long version(long place) {
    return LittleEndian.getLong(array(place), offset(place));
  }

  void version(long place, long version) {
    LittleEndian.putLong(array(place), offset(place), version);
  }

  /** Returns the word with the expiry time and flags; see {@link #metaOf}. */
  long meta(long place) {
    return LittleEndian.getLong(array(place), offset(place) + 8);
  }

  void meta(long place, long meta) {
    LittleEndian.putLong(array(place), offset(place) + 8, meta);
  }

  /**
   * Packs an expiry time and flags into one word. -1 means no TTL. Times are capped at about the
   * year 1,000,000.
   */
  static long metaOf(long deadlineMs, int flags) {
    return Math.clamp(deadlineMs, -1, LATEST) << 8 | flags;
  }

  static long deadline(long meta) {
    return meta >> 8;
  }

  static boolean has(long meta, int flag) {
    return (meta & flag) != 0;
  }

  static int kind(long meta) {
    return (int) meta & KIND;
  }

  /** Returns the word with the access statistics and the lengths. */
  long shape(long place) {
    return LittleEndian.getLong(array(place), offset(place) + 16);
  }

  void shape(long place, long shape) {
    LittleEndian.putLong(array(place), offset(place) + 16, shape);
  }

  static long shape(int use, int slack, int key, int value) {
    return (use & 0xFFFF_FFFFL) | (long) slack << 32 | (long) key << 40 | (long) value << 52;
  }

  static int use(long shape) {
    return (int) shape;
  }

  static long withUse(long shape, int use) {
    return shape & ~0xFFFF_FFFFL | (use & 0xFFFF_FFFFL);
  }

  static int slack(long shape) {
    return (int) (shape >>> 32) & 0xFF;
  }

  static int keyPart(long shape) {
    return (int) (shape >>> 40) & 0xFFF;
  }

  static int valuePart(long shape) {
    return (int) (shape >>> 52);
  }

  /** Returns the size in bytes of a record with this shape. */
  static int size(long shape) {
    return HEADER + keyPart(shape) + valuePart(shape) + slack(shape);
  }

  /** Returns the offset of the value in the record's array. */
  int valueOffset(long place) {
    return offset(place) + HEADER + keyPart(shape(place));
  }

  /** Returns whether the value is stored in the record itself. */
  boolean isInline(long place) {
    return kind(meta(place)) == INLINE;
  }

  int handle(long place) {
    return LittleEndian.getInt(array(place), valueOffset(place));
  }

  OverflowValue overflow(long place) {
    return overflowTable.get(handle(place));
  }

  byte[] keyArray(long place) {
    if (has(meta(place), KEY_OVERFLOW)) {
      byte[] key = overflow(place).key;
      return key == null ? new byte[0] : key;
    }
    return array(place);
  }

  int keyOffset(long place) {
    return has(meta(place), KEY_OVERFLOW) ? 0 : offset(place) + HEADER;
  }

  int keyLength(long place) {
    return has(meta(place), KEY_OVERFLOW) ? keyArray(place).length : keyPart(shape(place));
  }

  boolean hasKey(long place, byte[] key, int offset, int length) {
    byte[] array = array(place);
    int at = offset(place);
    long shape = LittleEndian.getLong(array, at + 16);
    if (length > LONGEST_KEY || length == 0) {
      return hasOddKey(place, key, offset, length);
    }
    int begin = at + HEADER;
    return keyPart(shape) == length && LittleEndian.same(array, begin, key, offset, length);
  }

  /** Compares a long or empty key, neither of which has bytes in the record. */
  private boolean hasOddKey(long place, byte[] key, int offset, int length) {
    if (keyLength(place) != length) {
      return false;
    }
    byte[] own = keyArray(place);
    int begin = keyOffset(place);
    return Arrays.equals(own, begin, begin + length, key, offset, offset + length);
  }

  long hash(long place, Hasher hasher) {
    return hasher.hash(keyArray(place), keyOffset(place), keyLength(place));
  }
}
