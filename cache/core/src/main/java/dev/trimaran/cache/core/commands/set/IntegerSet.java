package dev.trimaran.cache.core.commands.set;

import dev.trimaran.cache.core.model.LittleEndian;
import dev.trimaran.cache.core.store.packed.Bytes;
import java.util.Arrays;

/**
 * A sorted array of distinct integers. All elements are stored with the same width of 2, 4 or 8
 * bytes. The width increases when a new element does not fit, and never decreases.
 */
final class IntegerSet {

  private static final int SHALLOW_BYTES = Bytes.OBJECT_HEADER + 16 + Bytes.ARRAY_HEADER;
  private static final int INITIAL_BYTES = 8;

  private byte[] data = new byte[INITIAL_BYTES];
  private int width = Short.BYTES;
  private int size;

  int size() {
    return size;
  }

  long bytes() {
    return SHALLOW_BYTES + (long) data.length;
  }

  long get(int index) {
    int at = index * width;
    return switch (width) {
      case Short.BYTES -> data[at + 1] << 8 | (data[at] & 0xFF);
      case Integer.BYTES -> LittleEndian.getInt(data, at);
      default -> LittleEndian.getLong(data, at);
    };
  }

  boolean has(long value) {
    return search(value) >= 0;
  }

  /** Adds a value; returns whether it is new. */
  boolean add(long value) {
    // Intersections and differences add their members in ascending order.
    int index = size > 0 && value > get(size - 1) ? -size - 1 : search(value);
    if (index >= 0) {
      return false;
    }
    int to = -index - 1;
    int needed = widthOf(value);
    if (needed > width) {
      widen(needed);
    }
    int used = size * width;
    if (data.length - used < width) {
      data = Arrays.copyOf(data, Math.addExact(used + used / 4, width));
    }
    System.arraycopy(data, to * width, data, (to + 1) * width, used - to * width);
    write(to, value);
    size++;
    return true;
  }

  /** Removes a value. Returns whether it was present. */
  boolean remove(long value) {
    int index = search(value);
    if (index < 0) {
      return false;
    }
    int after = (index + 1) * width;
    System.arraycopy(data, after, data, index * width, size * width - after);
    size--;
    if (data.length > 64 && size * width < data.length / 4) {
      data = Arrays.copyOf(data, data.length / 2);
    }
    return true;
  }

  IntegerSet copy() {
    IntegerSet result = new IntegerSet();
    result.data = Arrays.copyOf(data, Math.max(INITIAL_BYTES, size * width));
    result.width = width;
    result.size = size;
    return result;
  }

  /** Returns the index of a value, or {@code -(insertion point) - 1} if it is not present. */
  private int search(long value) {
    int low = 0;
    int high = size - 1;
    while (low <= high) {
      int middle = (low + high) >>> 1;
      long found = get(middle);
      if (found == value) {
        return middle;
      }
      if (found < value) {
        low = middle + 1;
      } else {
        high = middle - 1;
      }
    }
    return -low - 1;
  }

  private static int widthOf(long value) {
    return value == (short) value ? Short.BYTES : value == (int) value ? Integer.BYTES : Long.BYTES;
  }

  private void widen(int to) {
    long[] values = new long[size];
    for (int i = 0; i < size; i++) {
      values[i] = get(i);
    }
    width = to;
    data = new byte[Math.max(INITIAL_BYTES, (size + 1) * to)];
    for (int i = 0; i < size; i++) {
      write(i, values[i]);
    }
  }

  private void write(int index, long value) {
    int at = index * width;
    for (int i = 0; i < width; i++) {
      data[at + i] = (byte) (value >>> (8 * i));
    }
  }
}
