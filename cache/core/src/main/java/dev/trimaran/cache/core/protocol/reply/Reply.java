package dev.trimaran.cache.core.protocol.reply;

import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.text.Numbers;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.LongPredicate;

/**
 * The output buffer of one connection: a growable byte array of replies in the connection's
 * protocol, RESP2 or RESP3 (redis.io/docs/reference/protocol-spec). On a RESP2 connection, types
 * that exist only in RESP3 are converted as in Redis: a map is written as a flat array, a set as an
 * array, a double as a bulk string, and null as a null bulk string.
 *
 * <p>A command that has modified data must not fail while writing its reply, so the buffer does not
 * throw an exception when the output exceeds the size limit. Instead, the buffer <i>overflows</i>:
 * it discards its contents and all further output. The code that sends the replies detects an
 * overflow with {@link #hasOverflowed}.
 */
public final class Reply {

  private static final int INITIAL_BYTES = 1024;
  private static final int MAX_RETAINED_BYTES = 256 * 1024;
  private static final int MAX_ARRAY_BYTES = Integer.MAX_VALUE - 8;
  private static final double MAX_PLAIN_INTEGER = 1e17;
  private static final byte[] OK = ascii("+OK\r\n");
  private static final byte[] QUEUED = ascii("+QUEUED\r\n");
  private static final byte[] NULL = ascii("_\r\n");
  private static final byte[] NULL_BULK = ascii("$-1\r\n");
  private static final byte[] NULL_ARRAY = ascii("*-1\r\n");
  private static final byte[] TRUE = ascii("#t\r\n");
  private static final byte[] FALSE = ascii("#f\r\n");

  private final int maxBytes;
  private final LongPredicate hasRoom;
  private byte[] array = new byte[INITIAL_BYTES];
  private int length;
  private boolean overflowed;
  private int peakLength;
  private boolean resp3;

  /** Creates a buffer limited only by the maximum array size. */
  public Reply() {
    this(MAX_ARRAY_BYTES);
  }

  /** Creates a buffer that overflows beyond the given size. */
  public Reply(long maxBytes) {
    this(maxBytes, unused -> true);
  }

  /**
   * Creates a buffer that overflows beyond the given size, or when memory is short.
   *
   * @param maxBytes the maximum size of the buffer
   * @param hasRoom tests whether there is enough memory for an array of the given size; called only
   *     for large arrays
   */
  public Reply(long maxBytes, LongPredicate hasRoom) {
    this.maxBytes = (int) Math.min(maxBytes, MAX_ARRAY_BYTES);
    this.hasRoom = hasRoom;
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /** Selects RESP3 or RESP2 for subsequent replies. */
  public void resp3(boolean on) {
    resp3 = on;
  }

  public boolean resp3() {
    return resp3;
  }

  /**
   * Returns the backing array. Its first {@link #length} bytes are the output written since the
   * last {@link #clear}.
   */
  public byte[] array() {
    return array;
  }

  public int length() {
    return length;
  }

  /**
   * Returns whether the buffer has overflowed. If so, all output is discarded until {@link #clear}.
   */
  public boolean hasOverflowed() {
    return overflowed;
  }

  /** Removes all replies, and frees the array if it has grown large. */
  public void clear() {
    peakLength = Math.max(peakLength, length);
    length = 0;
    overflowed = false;
    if (array.length > MAX_RETAINED_BYTES) {
      array = new byte[INITIAL_BYTES];
    }
  }

  /** Shrinks the array if most of it has been unused since the previous call to this method. */
  public void trim() {
    if (array.length > INITIAL_BYTES && Math.max(peakLength, length) < array.length / 8) {
      array = Arrays.copyOf(array, Math.max(INITIAL_BYTES, 2 * length));
    }
    peakLength = 0;
  }

  /**
   * Discards everything written after {@code mark}, which must be a value previously returned by
   * {@link #length}.
   */
  public void rewind(int mark) {
    length = overflowed ? 0 : mark;
  }

  public void ok() {
    raw(OK);
  }

  public void queued() {
    raw(QUEUED);
  }

  /** Writes a simple string, which must be ASCII without line breaks. */
  public void simple(String text) {
    line((byte) '+', text);
  }

  /**
   * Writes an error. The text must include the error code. Line breaks are replaced with spaces.
   */
  public void error(String text) {
    line((byte) '-', text.replace('\r', ' ').replace('\n', ' '));
  }

  public void refused(CommandException refused) {
    error(refused.text());
  }

  public void integer(long value) {
    header((byte) ':', value);
  }

  /** Writes null in place of a bulk string. */
  public void nil() {
    raw(resp3 ? NULL : NULL_BULK);
  }

  /** Writes null in place of an array. */
  public void nilArray() {
    raw(resp3 ? NULL : NULL_ARRAY);
  }

  public void bulk(byte[] bytes) {
    bulk(bytes, 0, bytes.length);
  }

  public void bulk(byte[] bytes, int offset, int size) {
    header((byte) '$', size);
    raw(bytes, offset, size);
    end();
  }

  /** Writes text as a UTF-8 bulk string. */
  public void bulk(String text) {
    bulk(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Writes the decimal digits of a number as a bulk string. */
  public void bulkInteger(long value) {
    header((byte) '$', Numbers.digits(value));
    reserve(Numbers.MAX_DIGITS + 2);
    length += Numbers.write(value, array, length);
    end();
  }

  /** Writes a double with 17 significant digits, like Redis 7.0. In RESP2 it is a bulk string. */
  public void number(double value) {
    if (!resp3 && value == (long) value && value != 0 && Math.abs(value) < MAX_PLAIN_INTEGER) {
      bulkInteger((long) value);
      return;
    }
    byte[] text = Numbers.format(value);
    if (resp3) {
      reserve(1);
      array[length++] = ',';
      raw(text);
      end();
    } else {
      bulk(text);
    }
  }

  /** Writes a boolean. In RESP2 it is the integer 1 or 0. */
  public void bool(boolean value) {
    if (resp3) {
      raw(value ? TRUE : FALSE);
    } else {
      integer(value ? 1 : 0);
    }
  }

  /** Writes plain text as a verbatim string. In RESP2 it is a bulk string. */
  public void verbatim(String text) {
    if (!resp3) {
      bulk(text);
      return;
    }
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    header((byte) '=', bytes.length + 4L);
    raw(ascii("txt:"));
    raw(bytes);
    end();
  }

  /** Writes an array header. The caller then writes the elements. */
  public void array(int elements) {
    header((byte) '*', elements);
  }

  /** Writes a map header. The caller then writes alternating keys and values. */
  public void map(int entries) {
    header((byte) (resp3 ? '%' : '*'), resp3 ? entries : 2L * entries);
  }

  /** Inserts an array header before the elements written since {@code mark}. */
  public void arrayFrom(int mark, int elements) {
    int end = length;
    array(elements);
    moveHead(mark, end);
  }

  /** Inserts a map header before the keys and values written since {@code mark}. */
  public void mapFrom(int mark, int entries) {
    int end = length;
    map(entries);
    moveHead(mark, end);
  }

  private void moveHead(int mark, int headAt) {
    if (!overflowed) {
      byte[] head = Arrays.copyOfRange(array, headAt, length);
      System.arraycopy(array, mark, array, mark + head.length, headAt - mark);
      System.arraycopy(head, 0, array, mark, head.length);
    }
  }

  /** Writes a set header. The caller then writes the members. */
  public void set(int members) {
    header((byte) (resp3 ? '~' : '*'), members);
  }

  /** Writes the header of a push message. In RESP2 it is an array header. */
  public void push(int elements) {
    header((byte) (resp3 ? '>' : '*'), elements);
  }

  /** Writes bytes that are already encoded as RESP. */
  public void raw(byte[] bytes) {
    raw(bytes, 0, bytes.length);
  }

  public void raw(byte[] bytes, int offset, int size) {
    if (ensureCapacity(size)) {
      System.arraycopy(bytes, offset, array, length, size);
      length += size;
    }
  }

  /**
   * Appends the contents of another buffer. If that buffer has overflowed, this one overflows too.
   */
  public void append(Reply other) {
    if (other.overflowed) {
      overflow();
    }
    raw(other.array, 0, other.length);
  }

  private void line(byte kind, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    reserve(1);
    array[length++] = kind;
    raw(bytes);
    end();
  }

  private void header(byte kind, long value) {
    reserve(Numbers.MAX_DIGITS + 3);
    array[length++] = kind;
    length += Numbers.write(value, array, length);
    array[length++] = '\r';
    array[length++] = '\n';
  }

  private void end() {
    reserve(2);
    array[length++] = '\r';
    array[length++] = '\n';
  }

  /**
   * Makes room for a few bytes. If the buffer has overflowed, this method resets the write position
   * to 0 instead. The caller can therefore always write the bytes without checking for an overflow.
   * Bytes written after an overflow are never sent.
   */
  private void reserve(int extraBytes) {
    if (!ensureCapacity(extraBytes)) {
      length = 0;
    }
  }

  /** Makes room for {@code extraBytes} bytes. Returns false if the buffer has overflowed. */
  private boolean ensureCapacity(int extraBytes) {
    if (overflowed || extraBytes > maxBytes - length) {
      overflow();
      return false;
    }
    if (array.length - length < extraBytes) {
      long wanted = Math.max(2L * array.length, (long) length + extraBytes);
      int size = (int) Math.min(wanted, maxBytes);
      if (size > MAX_RETAINED_BYTES && !hasRoom.test(size)) {
        overflow();
        return false;
      }
      array = Arrays.copyOf(array, size);
    }
    return true;
  }

  private void overflow() {
    if (!overflowed) {
      overflowed = true;
      length = 0;
      array = new byte[INITIAL_BYTES];
    }
  }
}
