package dev.trimaran.cache.core.store.packed;

import dev.trimaran.base.memory.HeapSizes;
import dev.trimaran.cache.core.model.LittleEndian;
import java.util.Arrays;

/** Helpers for comparing, hashing and sizing byte strings. */
public final class Bytes {

  /** The approximate overhead of an object in bytes: header, references and padding. */
  public static final int OBJECT_HEADER = 16;

  /** The overhead of an array in bytes, excluding its elements. */
  public static final int ARRAY_HEADER = 16;

  /** Arrays below this size fill even the smallest G1 region with little waste. */
  private static final int MIN_PADDED_BYTES = 64 << 10;

  private Bytes() {}

  /** Returns the length of a byte array plus the heap that the array makes unusable. */
  public static long padded(int length) {
    return length < MIN_PADDED_BYTES ? length : padded(length, HeapSizes.regionBytes());
  }

  /** Like {@link #padded(int)}, for a given region size, or 0 for a heap without regions. */
  public static long padded(int length, long region) {
    long size = (long) ARRAY_HEADER + length;
    if (region == 0 || size <= region / 8) {
      return length;
    }
    return HeapSizes.ofArrayAmongMany(length, region) - ARRAY_HEADER;
  }

  static boolean rangeEquals(byte[] array, int offset, int length, View other) {
    if (length != other.length()) {
      return false;
    }
    if (length == 0) {
      return true;
    }
    // The names in a collection often share a prefix, so the last byte rejects most of them.
    return array[offset + length - 1] == other.array()[other.offset() + length - 1]
        && LittleEndian.rangeEquals(array, offset, other.array(), other.offset(), length);
  }

  /**
   * Compares like {@code memcmp}. If one string is a prefix of the other, the shorter string sorts
   * first.
   */
  public static int compare(View one, View other) {
    return Arrays.compareUnsigned(
        one.array(),
        one.offset(),
        one.offset() + one.length(),
        other.array(),
        other.offset(),
        other.offset() + other.length());
  }

  /**
   * Returns a 32-bit hash of the bytes. A client that does not know the seed cannot construct
   * collisions.
   */
  static int hash(byte[] array, int offset, int length, long seed) {
    long state = seed ^ (length * 0x9E3779B97F4A7C15L);
    int at = offset;
    int end = offset + length;
    for (; end - at >= 8; at += 8) {
      state = mix(state ^ LittleEndian.getLong(array, at));
    }
    long tail = 0;
    for (; at < end; at++) {
      tail = tail << 8 | (array[at] & 0xFF);
    }
    state = mix(state ^ tail);
    return (int) (state ^ (state >>> 32));
  }

  /**
   * Applies the SplitMix64 finalizer, a bijection in which flipping any input bit flips about half
   * of the output bits.
   */
  private static long mix(long value) {
    long mixed = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
    mixed = (mixed ^ (mixed >>> 27)) * 0x94D049BB133111EBL;
    return mixed ^ (mixed >>> 31);
  }
}
