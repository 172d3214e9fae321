package dev.trimaran.cache.cluster.model;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.cache.core.commands.dump.EntryRequests;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.LittleEndian;
import java.util.Arrays;

/** A reusable buffer in which messages are encoded. Fixed-width numbers are little-endian. */
public final class Wire implements EntryRequests.Sink {

  private static final int FIRST_BYTES = 256;
  private static final int KEPT_BYTES = 1 << 20;

  private byte[] array = new byte[FIRST_BYTES];
  private int length;

  public byte[] array() {
    return array;
  }

  public int length() {
    return length;
  }

  public byte[] copy() {
    return Arrays.copyOf(array, length);
  }

  /** Empties the buffer, and releases its array if that is large. */
  public Wire clear() {
    length = 0;
    if (array.length > KEPT_BYTES) {
      array = new byte[FIRST_BYTES];
    }
    return this;
  }

  public Wire flag(boolean is) {
    return number(is ? 1 : 0);
  }

  /** Writes a varint: seven bits in each byte, least significant first. */
  public Wire number(long value) {
    reserve(10);
    long rest = value;
    while ((rest & ~0x7FL) != 0) {
      array[length++] = (byte) (rest | 0x80);
      rest >>>= 7;
    }
    array[length++] = (byte) rest;
    return this;
  }

  public Wire fixed(long value) {
    reserve(Long.BYTES);
    LittleEndian.putLong(array, length, value);
    length += Long.BYTES;
    return this;
  }

  /** Writes bytes without a length prefix. */
  public Wire raw(byte[] bytes, int offset, int size) {
    reserve(size);
    System.arraycopy(bytes, offset, array, length, size);
    length += size;
    return this;
  }

  public Wire bytes(byte[] bytes, int offset, int size) {
    return number(size).raw(bytes, offset, size);
  }

  public Wire bytes(byte[] bytes) {
    return bytes(bytes, 0, bytes.length);
  }

  public Wire text(String text) {
    return bytes(text.getBytes(UTF_8));
  }

  public Wire request(int database, Arguments request) {
    begin(database, request.count());
    for (int i = 0; i < request.count(); i++) {
      bytes(request.array(), request.offset(i), request.length(i));
    }
    return this;
  }

  @Override
  public void begin(int database, int arguments) {
    number(database).number(arguments);
  }

  @Override
  public void argument(byte[] bytes, int offset, int size) {
    bytes(bytes, offset, size);
  }

  /** Reserves a length prefix. Returns the position to pass to {@link #endMessage}. */
  public int beginMessage() {
    reserve(Integer.BYTES);
    length += Integer.BYTES;
    return length;
  }

  public void endMessage(int begin) {
    LittleEndian.putInt(array, begin - Integer.BYTES, length - begin);
  }

  /** Removes bytes from the start of the buffer. */
  public void drop(int size) {
    if (size == length) {
      clear();
    } else if (size > 0) {
      length -= size;
      System.arraycopy(array, size, array, 0, length);
    }
  }

  private void reserve(int more) {
    if (array.length - length < more) {
      long wanted = Math.max(2L * array.length, Math.addExact(length, more));
      array = Arrays.copyOf(array, (int) Math.min(wanted, Integer.MAX_VALUE - 8));
    }
  }
}
