package dev.trimaran.cache.core.store.rdb;

import dev.trimaran.cache.core.store.packed.View;

/**
 * Reads the elements of a listpack without copying them. A listpack is Redis's compact encoding for
 * a sequence of values. Each element is an integer or a string, and is followed by a field that
 * holds the element's size. Malformed input causes a {@link BadPayloadException}.
 */
public final class ListpackReader {

  /** The size of the header: four bytes for the total size and two for the number of elements. */
  public static final int HEAD_BYTES = 6;

  /** The terminator byte after the last element. */
  static final int END = 0xFF;

  private final byte[] array;
  private final int end;
  private int at;

  /** The length of the element last read, or a negative value if that element is an integer. */
  private int length;

  private int offset;
  private long integer;

  /** Creates a reader for the elements in {@code array[at, end)}. */
  public ListpackReader(byte[] array, int at, int end) {
    this.array = array;
    this.at = at;
    this.end = end;
  }

  /** Creates a reader for a complete listpack, including its header and terminator. */
  public static ListpackReader of(byte[] pack) {
    check(pack.length > HEAD_BYTES && RdbInput.littleEndian(pack, 0, 4) == pack.length);
    check((pack[pack.length - 1] & 0xFF) == END);
    return new ListpackReader(pack, HEAD_BYTES, pack.length - 1);
  }

  public boolean hasNext() {
    return at < end;
  }

  /** Returns the offset of the next element. */
  public int position() {
    return at;
  }

  public void position(int offsetOfElement) {
    at = offsetOfElement;
  }

  /** Reads the next element, which must be an integer. */
  public long integer() {
    if (end - at >= 2 && array[at] >= 0) {
      // Most integers in a stream entry have 7 bits, and are followed by a size of one byte.
      at += 2;
      return array[at - 2];
    }
    skip();
    check(length < 0);
    return integer;
  }

  /** Points the view at the next element. An integer is converted to its decimal digits. */
  public View string(View view) {
    skip();
    return length < 0 ? view.ofInteger(integer) : view.of(array, offset, length);
  }

  /** Skips the next element. */
  public void skip() {
    int from = at;
    int head = (int) unsigned(1);
    length = -1;
    if (head < 0x80) {
      integer = head;
    } else if (head < 0xC0) {
      take(head & 0x3F);
    } else if (head < 0xE0) {
      integer = (head << 8 | unsigned(1)) << 51 >> 51;
    } else if (head < 0xF0) {
      take((head & 0x0F) << 8 | unsigned(1));
    } else if (head == 0xF0) {
      take(unsigned(4));
    } else {
      check(head <= 0xF4);
      int bytes = head == 0xF4 ? 8 : head - 0xF0 + 1;
      int unused = Long.SIZE - 8 * bytes;
      integer = unsigned(bytes) << unused >> unused;
    }
    at += ListpackWriter.backLengthBytes(at - from);
    check(at <= end);
  }

  private void take(long bytes) {
    check(bytes <= end - at);
    offset = at;
    length = (int) bytes;
    at += length;
  }

  private long unsigned(int bytes) {
    check(bytes <= end - at);
    at += bytes;
    return bytes == 1 ? array[at - 1] & 0xFF : RdbInput.littleEndian(array, at - bytes, bytes);
  }

  private static void check(boolean condition) {
    if (!condition) {
      throw new BadPayloadException("listpack");
    }
  }
}
