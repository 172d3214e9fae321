package dev.trimaran.cache.core.protocol.reply;

import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Loan;
import dev.trimaran.cache.core.protocol.text.Numbers;
import java.nio.charset.StandardCharsets;
import java.util.function.LongPredicate;

/**
 * The output buffer of one connection: replies in the connection's protocol, RESP2 or RESP3
 * (redis.io/docs/reference/protocol-spec). On a RESP2 connection, types that exist only in RESP3
 * are converted as in Redis: a map is written as a flat array, a set as an array, a double as a
 * bulk string, and null as a null bulk string.
 */
public final class Reply extends ReplyBuffer {

  private static final double MAX_PLAIN_INTEGER = 1e17;
  private static final int MAX_HEADER_BYTES = Numbers.MAX_DIGITS + 3;
  private static final byte[] OK = ascii("+OK\r\n");
  private static final byte[] QUEUED = ascii("+QUEUED\r\n");
  private static final byte[] NULL = ascii("_\r\n");
  private static final byte[] NULL_BULK = ascii("$-1\r\n");
  private static final byte[] NULL_ARRAY = ascii("*-1\r\n");
  private static final byte[] TRUE = ascii("#t\r\n");
  private static final byte[] FALSE = ascii("#f\r\n");

  private boolean resp3;

  /** Creates a buffer limited only by the maximum array size. */
  public Reply() {
    this(MAX_ARRAY_BYTES);
  }

  /** Creates a buffer that overflows beyond the given size. */
  public Reply(long maxBytes) {
    this(maxBytes, _ -> true);
  }

  /**
   * Creates a buffer that overflows beyond the given size, or when memory is short.
   *
   * @param maxBytes the maximum size of the buffer
   * @param hasRoom tests whether there is enough memory for an array of the given size; called only
   *     for large arrays
   */
  public Reply(long maxBytes, LongPredicate hasRoom) {
    super(maxBytes, hasRoom, null);
  }

  /** Creates a client's buffer, which must be closed. */
  public Reply(long maxBytes, Chunks store) {
    super(maxBytes, store.budget()::hasRoom, store);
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
    if (fitsInTail((long) size + MAX_HEADER_BYTES + 2)) {
      int at = putHeader((byte) '$', size);
      System.arraycopy(bytes, offset, tail, at, size);
      tailLength = putEnd(at + size);
      return;
    }
    header((byte) '$', size);
    raw(bytes, offset, size);
    end();
  }

  /** Writes a range of a stored string, without copying it if possible. */
  public void bulk(Loan loan, int offset, int size) {
    header((byte) '$', size);
    raw(loan, offset, size);
    end();
  }

  /** Writes text as a UTF-8 bulk string. */
  public void bulk(String text) {
    bulk(text.getBytes(StandardCharsets.UTF_8));
  }

  /** Writes the decimal digits of a number as a bulk string. */
  public void bulkInteger(long value) {
    header((byte) '$', Numbers.digits(value));
    if (reserve(Numbers.MAX_DIGITS)) {
      tailLength += Numbers.write(value, tail, tailLength);
    }
    end();
  }

  /** Writes a double with 17 significant digits, like Redis 7.0. In RESP2 it is a bulk string. */
  public void number(double value) {
    if (!resp3 && value == (long) value && value != 0 && Math.abs(value) < MAX_PLAIN_INTEGER) {
      bulkInteger((long) value);
      return;
    }
    number(Numbers.format(value));
  }

  /** Writes a floating-point number that is already formatted. */
  public void number(byte[] text) {
    if (resp3) {
      type((byte) ',');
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
    int end = length();
    array(elements);
    moveHead(mark, end);
  }

  /** Inserts a map header before the keys and values written since {@code mark}. */
  public void mapFrom(int mark, int entries) {
    int end = length();
    map(entries);
    moveHead(mark, end);
  }

  /**
   * Makes the text that was written since {@code mark} a {@linkplain #verbatim verbatim} string.
   */
  public void verbatimFrom(int mark) {
    int end = length();
    if (resp3) {
      header((byte) '=', end - mark + 4L);
      raw(ascii("txt:"));
    } else {
      header((byte) '$', (long) end - mark);
    }
    moveHead(mark, end);
    end();
  }

  /** Writes a set header. The caller then writes the members. */
  public void set(int members) {
    header((byte) (resp3 ? '~' : '*'), members);
  }

  /** Writes the header of a push message. In RESP2 it is an array header. */
  public void push(int elements) {
    header((byte) (resp3 ? '>' : '*'), elements);
  }

  private void line(byte kind, String text) {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    type(kind);
    raw(bytes);
    end();
  }

  private void type(byte kind) {
    if (reserve(1)) {
      tail[tailLength++] = kind;
    }
  }

  private void header(byte kind, long value) {
    if (reserve(MAX_HEADER_BYTES)) {
      tailLength = putHeader(kind, value);
    }
  }

  /** Writes a header after the contents of the tail, and returns the position after the header. */
  private int putHeader(byte kind, long value) {
    int at = tailLength;
    tail[at] = kind;
    return putEnd(at + 1 + Numbers.write(value, tail, at + 1));
  }

  private int putEnd(int at) {
    tail[at] = '\r';
    tail[at + 1] = '\n';
    return at + 2;
  }

  private void end() {
    if (reserve(2)) {
      tailLength = putEnd(tailLength);
    }
  }
}
