package dev.trimaran.cache.core.model;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/**
 * The arguments of one request, with the command name at index 0. The arguments are views into the
 * connection's input buffer and are valid only until the command returns. The instance is reused
 * for each request. To keep data longer, use {@link #copy} for one argument or {@link #detached}
 * for all of them.
 */
public final class Arguments {

  private static final byte[] EMPTY = new byte[0];

  private static final int MAX_SHORT_TEXT_BYTES = 4096;

  private byte[] array;
  private int[] offsets;
  private int[] lengths;
  private int count;

  /** Creates an empty instance for a parser to fill. */
  public Arguments() {
    this(EMPTY, 8);
  }

  private Arguments(byte[] array, int capacity) {
    this.array = array;
    offsets = new int[capacity];
    lengths = new int[capacity];
  }

  /** Creates arguments from strings, encoded as UTF-8. */
  public static Arguments of(String... texts) {
    byte[][] parts = new byte[texts.length][];
    for (int i = 0; i < texts.length; i++) {
      parts[i] = texts[i].getBytes(StandardCharsets.UTF_8);
    }
    return of(parts);
  }

  /** Creates arguments from copies of {@code parts}. */
  public static Arguments of(byte[]... parts) {
    int total = 0;
    for (byte[] part : parts) {
      total += part.length;
    }
    Arguments result = new Arguments(new byte[total], Math.max(1, parts.length));
    int at = 0;
    for (int i = 0; i < parts.length; i++) {
      int length = parts[i].length;
      System.arraycopy(parts[i], 0, result.array, at, length);
      result.offsets[i] = at;
      result.lengths[i] = length;
      at += length;
    }
    result.count = parts.length;
    return result;
  }

  /** Clears the arguments and sets the array that subsequent arguments refer to. */
  public void begin(byte[] array) {
    if (this.array != array) { // An unnecessary store costs a memory fence with G1.
      this.array = array;
    }
    count = 0;
  }

  /** Adds the argument at {@code offset} of the array. */
  public void add(int offset, int length) {
    if (count == offsets.length) {
      offsets = Arrays.copyOf(offsets, 2 * count);
      lengths = Arrays.copyOf(lengths, 2 * count);
    }
    offsets[count] = offset;
    lengths[count] = length;
    count++;
  }

  /**
   * Updates the arguments of a partially parsed request after its bytes were moved in memory.
   * {@code newArray} is the array that contains the bytes after the move, and {@code delta} is the
   * amount by which their offsets changed.
   */
  public void rebase(byte[] newArray, int delta) {
    array = newArray;
    for (int i = 0; i < count; i++) {
      offsets[i] += delta;
    }
  }

  /** Returns the number of bytes from the start of the first argument to the end of the last. */
  public int span() {
    int last = count - 1;
    return last < 0 ? 0 : Math.max(0, offsets[last] + lengths[last] - offsets[0]);
  }

  /** Returns the number of arguments, including the command name. */
  public int count() {
    return count;
  }

  /** Returns the number of arguments that fit without growing the tables of their positions. */
  public int capacity() {
    return offsets.length;
  }

  public byte[] array() {
    return array;
  }

  public int offset(int index) {
    return offsets[index];
  }

  public int length(int index) {
    return lengths[index];
  }

  /** Returns whether argument {@code index} equals {@code word}, ignoring case. */
  public boolean is(int index, Word word) {
    return word.matches(array, offsets[index], lengths[index]);
  }

  /** Returns a copy of one argument. */
  public byte[] copy(int index) {
    return Arrays.copyOfRange(array, offsets[index], offsets[index] + lengths[index]);
  }

  /** Decodes one argument as UTF-8, replacing malformed bytes. Avoid this on hot paths. */
  public String text(int index) {
    return new String(array, offsets[index], lengths[index], StandardCharsets.UTF_8);
  }

  /** Like {@link #text}, but truncates a long argument. This is for options and error messages. */
  public String shortText(int index) {
    return new String(
        array,
        offsets[index],
        Math.min(lengths[index], MAX_SHORT_TEXT_BYTES),
        StandardCharsets.UTF_8);
  }

  /** Returns a copy that remains valid after the request. */
  public Arguments detached() {
    int total = 0;
    for (int i = 0; i < count; i++) {
      total += lengths[i];
    }
    Arguments copy = new Arguments(new byte[total], Math.max(1, count));
    for (int i = 0, at = 0; i < count; at += lengths[i++]) {
      System.arraycopy(array, offsets[i], copy.array, at, lengths[i]);
      copy.add(at, lengths[i]);
    }
    return copy;
  }
}
