package dev.trimaran.cache.core.store;

import org.jspecify.annotations.Nullable;

/**
 * A large byte array that stores cache entries as records, in the order in which they were
 * appended. A slab is divided into pages of {@value #PAGE_BYTES} bytes, and a record belongs to the
 * page in which it starts. Each page has one expiry timer for all of its records.
 */
final class Slab {

  static final int PAGE_BYTES = 2048;
  static final int MAX_PAGES = 128;

  /**
   * The maximum slab length. It is chosen so that the array, including its 16-byte header, has a
   * size that is a power of two.
   */
  static final int MAX_LENGTH = PAGE_BYTES * MAX_PAGES - 16;

  final int number;
  final byte[] bytes;
  final Log log;
  @Nullable Slab older;
  @Nullable Slab newer;

  /**
   * The offset at which the next record will be written. Invariant: {@code 0 <= live <= end <=
   * bytes.length}.
   */
  int end;

  /** The total size of the live records, which are the records that still belong to an entry. */
  int live;

  /** Whether a scan is reading this slab. If so, the slab must not be freed. */
  boolean scanning;

  /**
   * The offset of the first record that starts in each page. If no record starts in a page, the
   * value is 0. Page 0 is an exception, because its first record really is at offset 0.
   */
  private final int[] firstOffsets;

  Slab(int number, byte[] bytes, Log log) {
    this.number = number;
    this.bytes = bytes;
    this.log = log;
    firstOffsets = new int[bytes.length / PAGE_BYTES + 1];
  }

  /** Returns the memory used by a slab of this length, including its fields and table entries. */
  static long footprint(int length) {
    return 16 + length + 64 + 16 + 4L * (length / PAGE_BYTES + 1) + 12;
  }

  boolean fits(int size) {
    return end + size <= bytes.length;
  }

  /** Reserves space for a record, and returns its offset. */
  int allocate(int size) {
    int at = end;
    int page = at / PAGE_BYTES;
    if (page > 0 && firstOffsets[page] == 0) {
      firstOffsets[page] = at;
    }
    end = at + size;
    live += size;
    return at;
  }

  /**
   * Returns the offset of a page's first record, or {@link #end} if no record starts in the page.
   */
  int first(int page) {
    return page > 0 && firstOffsets[page] == 0 ? end : firstOffsets[page];
  }

  /** Returns the timer number of the page that contains the offset. */
  int timer(int offset) {
    return number * MAX_PAGES + offset / PAGE_BYTES;
  }
}
