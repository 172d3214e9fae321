package dev.trimaran.cache.core.reply;

import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.text.Numbers;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.function.LongPredicate;

/**
 * The replies on one connection: a growing array of bytes, written in the protocol the connection
 * speaks (RESP2 or RESP3, redis.io/docs/reference/protocol-spec). A reply that RESP2 has no form
 * for is written in the form Redis falls back to: a map as a flat array, a set as an array, a
 * double as a bulk string, null as a null bulk string.
 *
 * <p>A command that has changed something must not fail while it writes its reply. So where there
 * is more to write than fits, all is dropped, and what comes after it: its sender finds out by
 * {@link #isSpilled}.
 */
public final class Reply {

  private static final int FIRST_BYTES = 1024;
  private static final int KEPT_BYTES = 256 * 1024;
  private static final int LARGEST_ARRAY = Integer.MAX_VALUE - 8;
  private static final double MOST_WHOLE = 1e17;
  private static final byte[] OK = ascii("+OK\r\n");
  private static final byte[] QUEUED = ascii("+QUEUED\r\n");
  private static final byte[] NULL = ascii("_\r\n");
  private static final byte[] NULL_BULK = ascii("$-1\r\n");
  private static final byte[] NULL_ARRAY = ascii("*-1\r\n");
  private static final byte[] TRUE = ascii("#t\r\n");
  private static final byte[] FALSE = ascii("#f\r\n");

  private final int mostBytes;
  private final LongPredicate hasRoom;
  private byte[] array = new byte[FIRST_BYTES];
  private int length;
  private boolean spilled;
  private int longest;
  private boolean resp3;

  /** As long as an array can be. */
  public Reply() {
    this(LARGEST_ARRAY);
  }

  /** So long at most; what is more spills. */
  public Reply(long mostBytes) {
    this(mostBytes, _ -> true);
  }

  /**
   * @param mostBytes that it holds; what is more spills
   * @param hasRoom whether there is memory for an array of so many bytes, else it spills; only
   *     large ones are asked for
   */
  public Reply(long mostBytes, LongPredicate hasRoom) {
    this.mostBytes = (int) Math.min(mostBytes, LARGEST_ARRAY);
    this.hasRoom = hasRoom;
  }

  private static byte[] ascii(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /** From now on RESP3, or RESP2 again. */
  public void resp3(boolean on) {
    resp3 = on;
  }

  public boolean resp3() {
    return resp3;
  }

  /** The bytes written since {@link #clear}, from 0 to {@link #length}. */
  public byte[] array() {
    return array;
  }

  public int length() {
    return length;
  }

  /** Whether more was written than fits, and all is lost until {@link #clear}. */
  public boolean isSpilled() {
    return spilled;
  }

  /** Removes all replies, and frees the array of a large one. */
  public void clear() {
    longest = Math.max(longest, length);
    length = 0;
    spilled = false;
    if (array.length > KEPT_BYTES) {
      array = new byte[FIRST_BYTES];
    }
  }

  /** Frees memory that was not needed since the last call. */
  public void trim() {
    if (array.length > FIRST_BYTES && Math.max(longest, length) < array.length / 8) {
      array = Arrays.copyOf(array, Math.max(FIRST_BYTES, 2 * length));
    }
    longest = 0;
  }

  /** Forgets what was written after {@code mark}, a {@link #length} of before. */
  public void rewind(int mark) {
    length = spilled ? 0 : mark;
  }

  public void ok() {
    raw(OK);
  }

  public void queued() {
    raw(QUEUED);
  }

  /** A simple string of ASCII without line ends. */
  public void simple(String text) {
    line((byte) '+', text);
  }

  /** An error: its prefix and text; a line end in it becomes a space. */
  public void error(String text) {
    line((byte) '-', text.replace('\r', ' ').replace('\n', ' '));
  }

  public void refused(CommandException refused) {
    error(refused.text());
  }

  public void integer(long value) {
    header((byte) ':', value);
  }

  /** Null where a bulk string was asked for. */
  public void nil() {
    raw(resp3 ? NULL : NULL_BULK);
  }

  /** Null where an array was asked for. */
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

  /** A bulk string of a text in UTF-8. */
  public void bulk(String text) {
    bulk(text.getBytes(StandardCharsets.UTF_8));
  }

  /** A bulk string of a number's digits. */
  public void bulkInteger(long value) {
    header((byte) '$', Numbers.digits(value));
    reserve(Numbers.MAX_DIGITS + 2);
    length += Numbers.write(value, array, length);
    end();
  }

  /**
   * A double: a RESP3 double, or a bulk string; 17 significant digits, as Redis 7.0 writes them.
   */
  public void number(double value) {
    if (!resp3 && value == (long) value && value != 0 && Math.abs(value) < MOST_WHOLE) {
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

  /** A boolean, or the integer 1 or 0. */
  public void bool(boolean value) {
    if (resp3) {
      raw(value ? TRUE : FALSE);
    } else {
      integer(value ? 1 : 0);
    }
  }

  /** A verbatim string of plain text, or a bulk string. */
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

  /** The head of an array; its elements follow. */
  public void array(int elements) {
    header((byte) '*', elements);
  }

  /** The head of a map; keys and values follow in turn. */
  public void map(int entries) {
    header((byte) (resp3 ? '%' : '*'), resp3 ? entries : 2L * entries);
  }

  /** Puts the head of an array before the elements that were written since {@code mark}. */
  public void arrayFrom(int mark, int elements) {
    int end = length;
    array(elements);
    moveHead(mark, end);
  }

  /** Puts the head of a map before the keys and values that were written since {@code mark}. */
  public void mapFrom(int mark, int entries) {
    int end = length;
    map(entries);
    moveHead(mark, end);
  }

  private void moveHead(int mark, int headAt) {
    if (!spilled) {
      byte[] head = Arrays.copyOfRange(array, headAt, length);
      System.arraycopy(array, mark, array, mark + head.length, headAt - mark);
      System.arraycopy(head, 0, array, mark, head.length);
    }
  }

  /** The head of a set; its members follow. */
  public void set(int members) {
    header((byte) (resp3 ? '~' : '*'), members);
  }

  /** The head of a message the client did not ask for, or of an array in RESP2. */
  public void push(int elements) {
    header((byte) (resp3 ? '>' : '*'), elements);
  }

  /** Bytes that are a reply already. */
  public void raw(byte[] bytes) {
    raw(bytes, 0, bytes.length);
  }

  public void raw(byte[] bytes, int offset, int size) {
    if (fits(size)) {
      System.arraycopy(bytes, offset, array, length, size);
      length += size;
    }
  }

  /** Appends the content of another; if that has spilled, this spills too. */
  public void append(Reply other) {
    if (other.spilled) {
      spill();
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

  /** Room for a few bytes; where all is dropped they are written over those before. */
  private void reserve(int more) {
    if (!fits(more)) {
      length = 0;
    }
  }

  /** Makes room for so many bytes more, unless all is dropped. */
  private boolean fits(int more) {
    if (spilled || more > mostBytes - length) {
      spill();
      return false;
    }
    if (array.length - length < more) {
      long wanted = Math.max(2L * array.length, (long) length + more);
      int size = (int) Math.min(wanted, mostBytes);
      if (size > KEPT_BYTES && !hasRoom.test(size)) {
        spill();
        return false;
      }
      array = Arrays.copyOf(array, size);
    }
    return true;
  }

  private void spill() {
    if (!spilled) {
      spilled = true;
      length = 0;
      array = new byte[FIRST_BYTES];
    }
  }
}
