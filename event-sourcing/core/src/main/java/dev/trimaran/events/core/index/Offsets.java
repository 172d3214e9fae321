package dev.trimaran.events.core.index;

import java.util.Arrays;

/** A growable array of ascending 16-bit event offsets within a segment. */
final class Offsets {

  private final int number;
  private char[] values;
  private int size;

  /**
   * Creates an empty array.
   *
   * @param number the number that identifies the indexed term within its segment
   */
  Offsets(int number) {
    this.number = number;
    this.values = new char[2];
  }

  int number() {
    return number;
  }

  void add(int offset) {
    if (size == values.length) {
      values = Arrays.copyOf(values, size * 2);
    }
    values[size++] = (char) offset;
  }

  int size() {
    return size;
  }

  int get(int index) {
    return values[index];
  }

  /** Returns the number of offsets that are less than {@code offset}. */
  int rank(long offset) {
    int low = 0;
    int high = size;
    while (low < high) {
      int middle = (low + high) >>> 1;
      if (values[middle] < offset) {
        low = middle + 1;
      } else {
        high = middle;
      }
    }
    return low;
  }
}
