package dev.trimaran.cache.core.store;

import dev.trimaran.cache.core.model.LittleEndian;
import dev.trimaran.cache.core.store.packed.View;
import java.util.Arrays;

/**
 * Accessors for the fields of records. A <i>record</i> is the range of bytes in which one entry of
 * a database is stored. It is identified by its <i>handle</i>, which combines the number of a byte
 * array (a slab) with an offset in that array. A record consists of three 64-bit words, followed by
 * the key, the value, and the <i>slack</i>, which is spare space into which the value can grow:
 *
 * <pre>
 *   offset  name     contents
 *   0       version  the version of the entry's last change
 *   8       meta     expiry time (56 bits), flags (8 bits)
 *   16      shape    value length (12 bits), key length (12 bits),
 *                    slack length (8 bits), access statistics (32 bits)
 *   24               key bytes, value bytes, slack
 * </pre>
 *
 * <p>A short string is stored <i>inline</i>, in the record itself. For any other value, the record
 * contains the four-byte ID of an {@link OverflowValue} instead.
 */
final class Records {

  static final int HEADER_BYTES = 24;

  /** The maximum length of a key that is stored in the record itself. */
  static final int MAX_INLINE_KEY = 1024;

  /** The maximum length of a string that is stored in the record itself. */
  static final int MAX_INLINE_VALUE = 4095;

  static final int MAX_SLACK = 255;

  /** The kind of a record whose value is an inline string. A kind of 0 marks an unused record. */
  static final int INLINE = 1;

  /** The kind of a record whose string is stored in an overflow value. */
  static final int STRING_OVERFLOW = 2;

  /** The kind of a record whose value is a collection. */
  static final int COLLECTION = 3;

  /** The mask that selects the kind from the flags. */
  static final int KIND_MASK = 3;

  /** The flag for a string that has been edited in place. */
  static final int EDITED = 4;

  /** The flag for a key that is stored in the overflow value. */
  static final int KEY_OVERFLOW = 16;

  private static final long MAX_EXPIRY_MS = (1L << 55) - 1;

  private final Slabs slabs;
  private final OverflowTable overflowTable;

  Records(Slabs slabs, OverflowTable overflowTable) {
    this.slabs = slabs;
    this.overflowTable = overflowTable;
  }

  byte[] array(long handle) {
    return array(slabs, handle);
  }

  private static byte[] array(Slabs slabs, long handle) {
    return slabs.arrays[(int) (handle >>> Slabs.OFFSET_BITS)];
  }

  static int offset(long handle) {
    return (int) handle & Slabs.OFFSET_MASK;
  }

  static long handle(Slab slab, int offset) {
    return (long) slab.number << Slabs.OFFSET_BITS | offset;
  }

  long version(long handle) {
    return LittleEndian.getLong(array(handle), offset(handle));
  }

  void version(long handle, long version) {
    LittleEndian.putLong(array(handle), offset(handle), version);
  }

  /** Returns the word with the expiry time and flags; see {@link #metaOf}. */
  long meta(long handle) {
    return LittleEndian.getLong(array(handle), offset(handle) + 8);
  }

  void meta(long handle, long meta) {
    LittleEndian.putLong(array(handle), offset(handle) + 8, meta);
  }

  /**
   * Packs an expiry time and flags into one word. An expiry time of -1 means no TTL. Expiry times
   * are capped at about the year 1,000,000.
   */
  static long metaOf(long expiryMs, int flags) {
    return Math.clamp(expiryMs, -1, MAX_EXPIRY_MS) << 8 | flags;
  }

  static long expiryTime(long meta) {
    return meta >> 8;
  }

  static boolean has(long meta, int flag) {
    return (meta & flag) != 0;
  }

  static int kind(long meta) {
    return (int) meta & KIND_MASK;
  }

  /** Returns the word with the access statistics and the lengths. */
  long shape(long handle) {
    return LittleEndian.getLong(array(handle), offset(handle) + 16);
  }

  void shape(long handle, long shape) {
    LittleEndian.putLong(array(handle), offset(handle) + 16, shape);
  }

  static long shape(int accessStats, int slack, int key, int value) {
    return (accessStats & 0xFFFF_FFFFL)
        | (long) slack << 32
        | (long) key << 40
        | (long) value << 52;
  }

  static int accessStats(long shape) {
    return (int) shape;
  }

  /** Returns the access statistics of a record in any database. */
  static int accessStats(Slabs slabs, long handle) {
    return LittleEndian.getInt(array(slabs, handle), offset(handle) + 16);
  }

  /** Writes only the access statistics, which are the low half of the shape. */
  static void accessStats(Slabs slabs, long handle, int accessStats) {
    LittleEndian.putInt(array(slabs, handle), offset(handle) + 16, accessStats);
  }

  static long withAccessStats(long shape, int accessStats) {
    return shape & ~0xFFFF_FFFFL | (accessStats & 0xFFFF_FFFFL);
  }

  static int slack(long shape) {
    return (int) (shape >>> 32) & 0xFF;
  }

  static int keyBytes(long shape) {
    return (int) (shape >>> 40) & 0xFFF;
  }

  static int valueBytes(long shape) {
    return (int) (shape >>> 52);
  }

  /** Returns the size in bytes of a record with this shape. */
  static int size(long shape) {
    return HEADER_BYTES + keyBytes(shape) + valueBytes(shape) + slack(shape);
  }

  /** Returns the offset of the value in the record's array. */
  int valueOffset(long handle) {
    return offset(handle) + HEADER_BYTES + keyBytes(shape(handle));
  }

  /** Returns whether the value is stored in the record itself. */
  boolean isInline(long handle) {
    return kind(meta(handle)) == INLINE;
  }

  int overflowId(long handle) {
    return LittleEndian.getInt(array(handle), valueOffset(handle));
  }

  OverflowValue overflow(long handle) {
    return overflowTable.get(overflowId(handle));
  }

  byte[] keyArray(long handle) {
    if (has(meta(handle), KEY_OVERFLOW)) {
      byte[] key = overflow(handle).key;
      return key == null ? new byte[0] : key;
    }
    return array(handle);
  }

  int keyOffset(long handle) {
    return has(meta(handle), KEY_OVERFLOW) ? 0 : offset(handle) + HEADER_BYTES;
  }

  int keyLength(long handle) {
    return has(meta(handle), KEY_OVERFLOW) ? keyArray(handle).length : keyBytes(shape(handle));
  }

  View key(long handle, View into) {
    return has(meta(handle), KEY_OVERFLOW)
        ? into.of(keyArray(handle))
        : into.of(array(handle), offset(handle) + HEADER_BYTES, keyBytes(shape(handle)));
  }

  /** Loads the flags and the start of the key into the CPU cache. The result has no meaning. */
  int prefetchKey(long handle) {
    byte[] array = array(handle);
    int at = offset(handle);
    return array[at + 8] + array[Math.min(at + HEADER_BYTES + 8, array.length - 1)];
  }

  boolean hasKey(long handle, byte[] key, int offset, int length) {
    byte[] array = array(handle);
    int at = offset(handle);
    long shape = LittleEndian.getLong(array, at + 16);
    if (length > MAX_INLINE_KEY || length == 0) {
      return hasLongOrEmptyKey(handle, key, offset, length);
    }
    int begin = at + HEADER_BYTES;
    return keyBytes(shape) == length && LittleEndian.rangeEquals(array, begin, key, offset, length);
  }

  /** Compares a key that is long or empty. Such a key has no bytes in the record itself. */
  private boolean hasLongOrEmptyKey(long handle, byte[] key, int offset, int length) {
    if (keyLength(handle) != length) {
      return false;
    }
    byte[] storedKey = keyArray(handle);
    int begin = keyOffset(handle);
    return Arrays.equals(storedKey, begin, begin + length, key, offset, offset + length);
  }

  long hash(long handle, Hasher hasher) {
    return hasher.hash(keyArray(handle), keyOffset(handle), keyLength(handle));
  }
}
