package dev.trimaran.cache.core.protocol.resp;

import dev.trimaran.base.Checks;
import java.util.Arrays;

/**
 * The input buffer of one connection. The unconsumed bytes are {@code array[start, end)}. Bytes are
 * appended at the end and consumed from the start. When the array runs out of room, the unconsumed
 * bytes are moved to the front or copied to an array twice as large. Each byte is therefore moved
 * only a constant number of times on average.
 */
public final class Input {

  private static final int INITIAL_BYTES = 16 * 1024;

  /** The maximum size of an array that {@link #reset} keeps. */
  public static final int MAX_RETAINED_BYTES = 256 * 1024;

  private static final int MAX_BYTES = Integer.MAX_VALUE - 8;

  private byte[] array = new byte[INITIAL_BYTES];
  private int start;
  private int end;

  public byte[] array() {
    return array;
  }

  /** Returns the offset of the first unconsumed byte. */
  public int start() {
    return start;
  }

  /** Returns the offset after the last byte. */
  public int end() {
    return end;
  }

  /** Returns the number of unconsumed bytes. */
  public int length() {
    return end - start;
  }

  public boolean isEmpty() {
    return start == end;
  }

  /** Returns the size of the array, including unused space. */
  public int capacity() {
    return array.length;
  }

  /**
   * Makes room to append {@code bytes} bytes. Existing bytes may move, so only offsets relative to
   * {@link #start} remain valid.
   */
  public void reserve(int bytes) {
    reserve(bytes, MAX_BYTES);
  }

  /**
   * Makes room to append {@code bytes} bytes, with a limit on how far the array grows. The limit
   * avoids wasting memory on a request that consists mostly of one long argument, whose size is
   * known in advance.
   *
   * @param finalSize the buffer size needed to complete the long argument; doubling the array stops
   *     at this size
   */
  public void reserve(int bytes, int finalSize) {
    if (array.length - end >= bytes) {
      return;
    }
    long needed = (long) length() + bytes;
    Checks.that(needed <= MAX_BYTES, "the input of a connection must fit in an array");
    int capacity = capacityWith(bytes, finalSize);
    moveTo(capacity == array.length ? array : new byte[capacity]);
  }

  /** Moves the unconsumed bytes to the start of an array, which becomes the buffer. */
  public void moveTo(byte[] target) {
    int length = length();
    System.arraycopy(array, start, target, 0, length);
    array = target;
    start = 0;
    end = length;
  }

  /**
   * Returns the capacity that the array would have after making room for {@code bytes} more bytes.
   */
  public int capacityWith(int bytes, int finalSize) {
    long needed = (long) length() + bytes;
    return needed <= array.length
        ? array.length
        : (int) Math.min(MAX_BYTES, Math.max(needed, Math.min(finalSize, 2L * array.length)));
  }

  /** Records that {@code bytes} bytes were written into the reserved space at the end. */
  public void added(int bytes) {
    Checks.that(
        bytes >= 0 && bytes <= array.length - end, "the added bytes exceed the reserved space");
    end += bytes;
  }

  /** Appends a copy of the given bytes. */
  public void add(byte[] bytes, int offset, int length) {
    reserve(length);
    System.arraycopy(bytes, offset, array, end, length);
    end += length;
  }

  /** Discards {@code bytes} bytes from the start. */
  public void consume(int bytes) {
    Checks.that(bytes >= 0 && bytes <= end - start, "cannot consume more bytes than are buffered");
    start += bytes;
    if (start == end) {
      start = 0;
      end = 0;
    }
  }

  /** Frees the unused part of the array. */
  public void shrink() {
    array = Arrays.copyOfRange(array, start, end);
    end -= start;
    start = 0;
  }

  /** Discards all bytes, and frees the array if a large request has grown it. */
  public void reset() {
    start = 0;
    end = 0;
    if (array.length > MAX_RETAINED_BYTES) {
      array = new byte[INITIAL_BYTES];
    }
  }
}
