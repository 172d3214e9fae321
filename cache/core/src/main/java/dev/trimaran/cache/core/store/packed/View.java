package dev.trimaran.cache.core.store.packed;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.text.Numbers;
import java.util.Arrays;

/**
 * A reusable reference to a range of a byte array. The view does not copy the bytes, so its
 * contents are valid only until the array's owner modifies the array. A view keeps the whole array
 * alive, so a long-lived object must not keep a view of a request or of a stored value.
 */
public final class View {

  private static final byte[] NONE = new byte[0];

  private byte[] array = NONE;
  private byte[] digits = NONE;
  private int offset;
  private int length;

  public View of(byte[] array, int offset, int length) {
    // Skip an unnecessary assignment, because with the G1 garbage collector each write to a
    // reference field costs a memory fence.
    if (this.array != array) {
      this.array = array;
    }
    this.offset = offset;
    this.length = length;
    return this;
  }

  public View of(byte[] bytes) {
    return of(bytes, 0, bytes.length);
  }

  public View of(View other) {
    return of(other.array, other.offset, other.length);
  }

  /** Points this view at the decimal digits of an integer, stored in the view's own buffer. */
  public View ofInteger(long value) {
    if (digits.length == 0) {
      digits = new byte[Numbers.MAX_DIGITS];
    }
    return of(digits, 0, Numbers.write(value, digits, 0));
  }

  /** Points this view at one argument of a request. */
  public View of(Arguments arguments, int index) {
    return of(arguments.array(), arguments.offset(index), arguments.length(index));
  }

  public byte[] array() {
    return array;
  }

  public int offset() {
    return offset;
  }

  public int length() {
    return length;
  }

  public byte[] copy() {
    return Arrays.copyOfRange(array, offset, offset + length);
  }

  public boolean contentEquals(View other) {
    return Bytes.rangeEquals(array, offset, length, other);
  }

  /** Returns whether the bytes are an integer that {@link Numbers#parse} accepts. */
  public boolean isInteger() {
    return Numbers.isInteger(array, offset, length);
  }

  /** Parses the bytes as an integer. {@link #isInteger} must be true. */
  public long integer() {
    return Numbers.parse(array, offset, length);
  }
}
