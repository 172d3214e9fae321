package dev.trimaran.cache.node.lua;

import dev.trimaran.cache.core.protocol.text.Numbers;
import java.util.Arrays;

/**
 * A growable byte buffer for Lua library functions that are implemented in Java. Each time the
 * buffer grows, the new size is charged to the running script's memory and time limits.
 */
final class ByteSink {

  private static final int INITIAL_BYTES = 256;
  private static final int MAX_RETAINED_BYTES = 64 << 10;

  private final Lua lua;
  private byte[] array = new byte[INITIAL_BYTES];
  private int length;
  private boolean isReleaseScheduled;

  ByteSink(Lua lua) {
    this.lua = lua;
  }

  byte[] array() {
    return array;
  }

  int length() {
    return length;
  }

  /** Empties the buffer, and releases the array if it is large. */
  ByteSink clear() {
    length = 0;
    if (array.length > MAX_RETAINED_BYTES) {
      array = new byte[INITIAL_BYTES];
    }
    return this;
  }

  void add(int value) {
    reserve(1);
    array[length++] = (byte) value;
  }

  void add(String ascii) {
    reserve(ascii.length());
    for (int i = 0; i < ascii.length(); i++) {
      array[length++] = (byte) ascii.charAt(i);
    }
  }

  void add(byte[] bytes, int offset, int size) {
    reserve(size);
    System.arraycopy(bytes, offset, array, length, size);
    length += size;
  }

  /** Appends the low {@code size} bytes of a number in big-endian order. */
  void addBigEndian(long value, int size) {
    for (int shift = 8 * (size - 1); shift >= 0; shift -= 8) {
      add((int) (value >>> shift));
    }
  }

  void addDecimal(long value) {
    reserve(Numbers.MAX_DIGITS);
    length += Numbers.write(value, array, length);
  }

  /** Appends the string at the given stack index. */
  void addString(int index) {
    long address = lua.stringAt(index);
    long size = lua.length();
    reserve(size);
    NativeMemory.read(address, array, length, (int) size);
    length += (int) size;
  }

  /** Pushes the bytes as a Lua string and empties the buffer. */
  void push() {
    lua.push(array, 0, length);
    clear();
  }

  private void reserve(long more) {
    if (array.length - length < more) {
      long size = Math.max(2L * array.length, length + more);
      lua.addWork(size);
      array = Arrays.copyOf(array, lua.checkArraySize(size, 2));
      if (size > MAX_RETAINED_BYTES && !isReleaseScheduled) {
        isReleaseScheduled = true;
        lua.memory().releaseLater(this::release);
      }
    }
  }

  private void release() {
    isReleaseScheduled = false;
    clear();
  }
}
