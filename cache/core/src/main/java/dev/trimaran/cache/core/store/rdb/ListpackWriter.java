package dev.trimaran.cache.core.store.rdb;

import dev.trimaran.cache.core.model.LittleEndian;
import dev.trimaran.cache.core.store.packed.View;
import java.util.Arrays;

/**
 * A growable buffer of elements in Redis's listpack encoding, without the listpack's header and
 * terminator. Each element uses its shortest encoding, so a sequence of elements takes the same
 * number of bytes here as in Redis.
 */
public final class ListpackWriter {

  /**
   * The maximum number of bytes that an element needs in addition to the contents of its string.
   */
  private static final int MAX_OVERHEAD = 10;

  /**
   * The spare capacity added when the array grows, so that appending short elements after a long
   * element does not copy the array again.
   */
  private static final int SPARE_BYTES = 32;

  /**
   * The element count stored in the header when the real count is too large for the two-byte field.
   */
  private static final int UNKNOWN_COUNT = 0xFFFF;

  private byte[] array;
  private int length;
  private int elements;

  public ListpackWriter() {
    this(new byte[0], 0);
  }

  /**
   * Creates a writer that appends to existing elements. The array must contain exactly {@code
   * elements} elements and no unused space.
   */
  public ListpackWriter(byte[] array, int elements) {
    this.array = array;
    this.length = array.length;
    this.elements = elements;
  }

  /**
   * Returns the backing array. Its first {@link #length} bytes are the elements. The array is valid
   * until the next write.
   */
  public byte[] array() {
    return array;
  }

  public int length() {
    return length;
  }

  public ListpackWriter copy() {
    ListpackWriter copy = new ListpackWriter(array.clone(), elements);
    copy.length = length;
    return copy;
  }

  /** Frees the spare capacity. */
  public void shrink() {
    if (array.length - length > SPARE_BYTES + MAX_OVERHEAD) {
      array = Arrays.copyOf(array, length);
    }
  }

  /** Appends a string. A string that represents an integer is encoded as an integer. */
  public void string(View string) {
    if (string.isInteger()) {
      integer(string.integer());
      return;
    }
    int size = string.length();
    int from = begin(size);
    if (size < 1 << 6) {
      writeLittleEndian(0x80 | size, 1);
    } else if (size < 1 << 12) {
      writeLittleEndian(0xE0 | size >> 8, 1);
      writeLittleEndian(size, 1);
    } else {
      writeLittleEndian(0xF0, 1);
      writeLittleEndian(size, 4);
    }
    System.arraycopy(string.array(), string.offset(), array, length, size);
    length += size;
    end(from);
  }

  public void integer(long value) {
    int from = begin(0);
    int bytes = integerBytes(value) - 1;
    if (bytes == 1) {
      writeLittleEndian(value, 1);
    } else if (bytes == 2) {
      writeLittleEndian(0xC0 | (value >> 8 & 0x1F), 1);
      writeLittleEndian(value, 1);
    } else {
      writeLittleEndian(bytes == 9 ? 0xF4 : 0xF0 + bytes - 2, 1);
      writeLittleEndian(value, bytes - 1);
    }
    end(from);
  }

  /** Returns the encoded size of an integer element. */
  public static int integerBytes(long value) {
    if (value >= 0 && value < 1 << 7) {
      return 2;
    }
    int bits = Long.SIZE + 1 - Long.numberOfLeadingZeros(value < 0 ? ~value : value);
    return bits <= 13 ? 3 : bits <= 16 ? 4 : bits <= 24 ? 5 : bits <= 32 ? 6 : 10;
  }

  /** Returns a complete listpack with this writer's elements followed by those of {@code rest}. */
  public byte[] pack(ListpackWriter rest) {
    int size = ListpackReader.HEAD_BYTES + length + rest.length + 1;
    byte[] pack = new byte[size];
    LittleEndian.putInt(pack, 0, size);
    int count = Math.min(UNKNOWN_COUNT, elements + rest.elements);
    pack[4] = (byte) count;
    pack[5] = (byte) (count >> 8);
    System.arraycopy(array, 0, pack, ListpackReader.HEAD_BYTES, length);
    System.arraycopy(rest.array, 0, pack, ListpackReader.HEAD_BYTES + length, rest.length);
    pack[size - 1] = (byte) ListpackReader.END;
    return pack;
  }

  /**
   * Returns the size of the length field that follows an element. The field stores 7 bits per byte.
   * For compatibility with Redis, the field is one byte longer than necessary when the length is
   * exactly 2^14 - 1, 2^21 - 1 or 2^28 - 1.
   */
  static int backLengthBytes(int size) {
    return size < 1 << 7 ? 1 : (Integer.SIZE - Integer.numberOfLeadingZeros(size + 1) + 6) / 7;
  }

  private int begin(int stringBytes) {
    int needed = length + stringBytes + MAX_OVERHEAD;
    if (needed > array.length) {
      array = Arrays.copyOf(array, Math.max(needed + SPARE_BYTES, array.length + array.length / 2));
    }
    return length;
  }

  private void end(int from) {
    int size = length - from;
    int continuation = 0;
    for (int shift = 7 * (backLengthBytes(size) - 1); shift >= 0; shift -= 7) {
      array[length++] = (byte) (continuation | (size >> shift & 0x7F));
      continuation = 0x80;
    }
    elements++;
  }

  private void writeLittleEndian(long value, int bytes) {
    for (int i = 0; i < bytes; i++) {
      array[length++] = (byte) (value >> 8 * i);
    }
  }
}
