package dev.trimaran.cache.core.protocol.resp;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ClientMemoryErrors;
import dev.trimaran.cache.core.protocol.text.Numbers;

/**
 * Parses the requests of one connection incrementally. A request is either an array of bulk
 * strings, such as {@code *2\r\n$4\r\nECHO\r\n$2\r\nhi\r\n}, or an inline command, such as {@code
 * ECHO hi\r\n}. The parsed arguments refer to the input buffer and are not copied. Parsing of an
 * incomplete request resumes where it stopped, so a request that arrives in pieces costs no more
 * than one that arrives whole. The parser skips over the contents of bulk strings without examining
 * them.
 *
 * <p>As in Redis 7.0, the two bytes after a bulk string (normally CR LF) are skipped without being
 * checked, and an empty array is ignored. If the parser returns {@link Outcome#BROKEN}, it can no
 * longer tell where the next request starts, so the caller must send {@link #error} to the client
 * and close the connection.
 */
public final class RequestParser {

  /** The result of a parsing step. */
  public enum Outcome {
    /** A complete request was parsed. Its arguments are valid until the next step. */
    REQUEST,
    /** More bytes are needed. */
    INCOMPLETE,
    /** The input violates the protocol or exceeds a limit. */
    BROKEN
  }

  private static final int UNKNOWN = -1;
  private static final int MANY_ARGUMENTS = 1024;

  /** The number of arguments for which an idle parser keeps room. */
  private static final int MAX_IDLE_ARGUMENTS = 32;

  private static final int BYTES_PER_ARGUMENT = 2 * Integer.BYTES;
  private static final byte[] NO_INPUT = new byte[0];

  /** The length of a line such as {@code $1234\r\n}. */
  private static final int SHORT_LINE_BYTES = 7;

  private final RequestLimits limits;
  private Arguments arguments = new Arguments();
  private boolean unauthenticated;
  private String error = "";

  // State of an incomplete request. Offsets are relative to the start of the input.
  private int position;
  private int searched;
  private int remainingArgs;
  private int bulk = UNKNOWN;
  private int origin;

  /** Whether the incomplete request is being skipped. {@link #bulk} then counts what remains. */
  private boolean discards;

  public RequestParser(RequestLimits limits) {
    this.limits = limits;
  }

  /** Sets whether the client still has to authenticate, in which case stricter limits apply. */
  public void unauthenticated(boolean value) {
    unauthenticated = value;
  }

  /** Returns the arguments of the last parsed request. */
  public Arguments arguments() {
    return arguments;
  }

  /** Returns Redis's error reply for the protocol violation, including the error code. */
  public String error() {
    return "ERR Protocol error: " + error;
  }

  /**
   * Returns the total number of input bytes needed to complete the argument that is being received,
   * so that the caller can size the input buffer exactly. Returns {@link Integer#MAX_VALUE} unless
   * that argument is longer than everything that precedes it in the request.
   */
  public int expectedBytes() {
    boolean isLong = !discards && remainingArgs > 0 && bulk != UNKNOWN && bulk > position;
    return isLong
        ? (int) Math.min(Integer.MAX_VALUE, (long) position + bulk + 2)
        : Integer.MAX_VALUE;
  }

  /** Returns the memory that the positions of an incomplete request's arguments use. */
  public long heldBytes() {
    return arguments.capacity() > MAX_IDLE_ARGUMENTS
        ? (long) BYTES_PER_ARGUMENT * arguments.capacity()
        : 0;
  }

  /** Returns the size of the next allocation for the incomplete request's arguments, or 0. */
  public long nextGrowthBytes() {
    return arguments.count() + remainingArgs > arguments.capacity() ? 2 * heldBytes() : 0;
  }

  /** Returns how many bytes the incomplete request is known to need, or 0 if there is none. */
  public long incompleteBytes() {
    return remainingArgs > 0 ? (long) position + Math.max(0, bulk) : 0;
  }

  /** Invalidates the last complete request, and drops all references to earlier input arrays. */
  public void release(Input input) {
    if (remainingArgs > 0 && !discards && !input.isEmpty()) {
      resume(input);
      return;
    }
    arguments.begin(NO_INPUT);
    if (arguments.capacity() > MAX_IDLE_ARGUMENTS) {
      arguments = new Arguments();
    }
  }

  /**
   * Skips the incomplete request, if there is one, without buffering it. Once all of it has
   * arrived, the parser returns a {@linkplain ClientMemoryErrors#discardedRequest substitute}.
   */
  public void discard(Input input) {
    if (remainingArgs > 0) {
      discards = true;
      skip(input);
    }
  }

  private void skip(Input input) {
    int skipped = bulk == UNKNOWN ? 0 : Math.min(bulk, input.length() - position);
    input.consume(position + skipped);
    bulk -= skipped;
    position = 0;
    searched = 0;
    arguments.begin(NO_INPUT);
  }

  private Outcome skipBulks(Input input) {
    Outcome outcome = readBulks(input);
    if (outcome == Outcome.INCOMPLETE) {
      skip(input);
    } else if (outcome == Outcome.REQUEST) {
      discards = false;
      arguments = ClientMemoryErrors.discardedRequest();
    }
    return outcome;
  }

  /** Returns whether the parser is between two requests, and the ordinary limits apply. */
  boolean mayPeek() {
    return remainingArgs == 0 && searched == 0 && !unauthenticated;
  }

  /**
   * Adds the arguments of the request at an offset of the input's array, and returns its end.
   * Returns -1, perhaps after adding some arguments, unless the request is complete, and has few
   * and short arguments.
   */
  int peek(Input input, int from, Arguments into) {
    byte[] array = input.array();
    int end = input.end();
    int count = mayPeek() ? shortNumber(array, from, end, '*') : UNKNOWN;
    if (count <= 0 || count > Math.min(MAX_IDLE_ARGUMENTS, limits.arguments())) {
      return UNKNOWN;
    }
    int at = from + lineSize(count);
    for (int i = 0; i < count; i++) {
      int length = shortNumber(array, at, end, '$');
      at += lineSize(length);
      if (length == UNKNOWN || length > limits.bulkBytes() || end - at < length + 2) {
        return UNKNOWN;
      }
      into.add(at, length);
      at += length + 2;
    }
    return at;
  }

  /** Parses the next request. A complete request is consumed from the input. */
  public Outcome next(Input input) {
    while (true) {
      if (remainingArgs > 0) {
        resume(input);
        return discards ? skipBulks(input) : readBulks(input);
      }
      if (input.isEmpty()) {
        return Outcome.INCOMPLETE;
      }
      Outcome outcome = input.array()[input.start()] == '*' ? readHeader(input) : readInline(input);
      if (outcome != Outcome.REQUEST) {
        return outcome;
      }
      if (remainingArgs == 0 && arguments.count() > 0) {
        return Outcome.REQUEST;
      }
    }
  }

  /**
   * Reads the header line that gives the number of arguments, and stores that number in {@link
   * #remainingArgs}.
   */
  private Outcome readHeader(Input input) {
    int shortCount = shortNumber(input.array(), input.start(), input.end(), '*');
    if (shortCount > 0 && !unauthenticated && shortCount <= limits.arguments()) {
      return expect(shortCount, lineSize(shortCount), input);
    }
    int end = lineEnd(input, 0);
    if (end < 0) {
      return incomplete(input, 0, "too big mbulk count string");
    }
    byte[] array = input.array();
    int digits = input.start() + 1;
    if (!Numbers.isInteger(array, digits, end - digits)) {
      return fail("invalid multibulk length");
    }
    long count = Numbers.parse(array, digits, end - digits);
    if (count > limits.arguments()) {
      return fail("invalid multibulk length");
    }
    if (unauthenticated && count > limits.unauthenticatedArguments()) {
      return fail("unauthenticated multibulk length");
    }
    if (count <= 0) {
      begin(array);
      searched = 0;
      input.consume(end + 2 - input.start());
      return Outcome.REQUEST;
    }
    return expect((int) count, end + 2 - input.start(), input);
  }

  /**
   * Starts a request with {@code count} arguments, which follow a header line of the given size.
   */
  private Outcome expect(int count, int lineSize, Input input) {
    begin(input.array());
    searched = 0;
    remainingArgs = count;
    origin = input.start();
    position = lineSize;
    return Outcome.REQUEST;
  }

  private void begin(byte[] array) {
    if (arguments.count() > MANY_ARGUMENTS) {
      arguments.begin(NO_INPUT);
      arguments = new Arguments();
    }
    arguments.begin(array);
  }

  /** Updates the offsets of the parsed arguments if the input was moved since the last call. */
  private void resume(Input input) {
    if (arguments.array() != input.array() || origin != input.start()) {
      arguments.rebase(input.array(), input.start() - origin);
      origin = input.start();
    }
  }

  private Outcome readBulks(Input input) {
    byte[] array = input.array();
    int start = input.start();
    int end = input.end();
    while (remainingArgs > 0) {
      if (bulk == UNKNOWN) {
        bulk = shortBulkLength(array, start + position, end);
      }
      if (bulk == UNKNOWN) {
        int lineEnd = lineEnd(input, position);
        if (lineEnd < 0) {
          return incomplete(input, position, "too big bulk count string");
        }
        Outcome outcome = bulkLength(array, start + position, lineEnd);
        if (outcome != Outcome.REQUEST) {
          return outcome;
        }
        position = lineEnd + 2 - start;
        searched = position;
      }
      if (end - start - position < bulk + 2) {
        return Outcome.INCOMPLETE;
      }
      arguments.add(start + position, bulk);
      position += bulk + 2;
      searched = position;
      bulk = UNKNOWN;
      remainingArgs--;
    }
    input.consume(position);
    position = 0;
    searched = 0;
    return Outcome.REQUEST;
  }

  /**
   * Parses the header line of a bulk string on the fast path, which handles lengths of up to 9,999
   * bytes. Consumes the line and returns the length, or returns {@code UNKNOWN} if the fast path
   * does not apply or the line is incomplete.
   */
  private int shortBulkLength(byte[] array, int at, int end) {
    int length = shortNumber(array, at, end, '$');
    if (length == UNKNOWN || unauthenticated || length > limits.bulkBytes()) {
      return UNKNOWN;
    }
    position += lineSize(length);
    searched = position;
    return length;
  }

  private static int lineSize(int shortNumber) {
    return shortNumber < 10 ? 4 : shortNumber < 100 ? 5 : shortNumber < 1000 ? 6 : 7;
  }

  /**
   * Parses a complete header line with up to four digits and no leading zero, such as {@code $64}.
   * Returns {@code UNKNOWN} for any other line, which the caller then parses on the slow path.
   */
  private static int shortNumber(byte[] array, int at, int end, char kind) {
    if (end - at < SHORT_LINE_BYTES || array[at] != kind) {
      return UNKNOWN;
    }
    int number = array[at + 1] - '0';
    if (number < 0 || number > 9) {
      return UNKNOWN;
    }
    for (int i = 2; i < SHORT_LINE_BYTES - 1; i++) {
      int letter = array[at + i];
      if (letter == '\r') {
        return number;
      }
      if (number == 0 || letter < '0' || letter > '9') {
        return UNKNOWN;
      }
      number = number * 10 + letter - '0';
    }
    return UNKNOWN;
  }

  private Outcome bulkLength(byte[] array, int at, int lineEnd) {
    if (array[at] != '$') {
      return fail("expected '$', got '" + (char) (array[at] & 0xff) + "'");
    }
    int digits = lineEnd - at - 1;
    if (!Numbers.isInteger(array, at + 1, digits)) {
      return fail("invalid bulk length");
    }
    long length = Numbers.parse(array, at + 1, digits);
    if (length < 0 || length > limits.bulkBytes()) {
      return fail("invalid bulk length");
    }
    if (unauthenticated && length > limits.unauthenticatedBulkBytes()) {
      return fail("unauthenticated bulk length");
    }
    bulk = (int) length;
    return Outcome.REQUEST;
  }

  /**
   * Returns the offset of the {@code \r} that ends the line starting at {@code from}. Returns -1 if
   * the {@code \r} or the byte after it has not arrived yet.
   */
  private int lineEnd(Input input, int from) {
    byte[] array = input.array();
    int at = input.start() + Math.max(searched, from);
    int end = input.end();
    while (at < end && array[at] != '\r') {
      at++;
    }
    searched = at - input.start();
    return at + 1 < end ? at : -1;
  }

  private Outcome incomplete(Input input, int from, String tooBigMessage) {
    if (input.length() - from > limits.lineBytes()) {
      return fail(tooBigMessage);
    }
    return Outcome.INCOMPLETE;
  }

  /** Parses an inline command. A blank line is consumed and yields no arguments. */
  private Outcome readInline(Input input) {
    byte[] array = input.array();
    int start = input.start();
    int at = start + searched;
    while (at < input.end() && array[at] != '\n') {
      at++;
    }
    if (at == input.end()) {
      searched = at - start;
      return incomplete(input, 0, "too big inline request");
    }
    searched = 0;
    if (at - start > limits.lineBytes()) {
      return fail("too big inline request");
    }
    int end = at > start && array[at - 1] == '\r' ? at - 1 : at;
    begin(array);
    if (!InlineCommand.split(array, start, end, arguments)) {
      return fail("unbalanced quotes in request");
    }
    if (unauthenticated && arguments.count() > limits.unauthenticatedArguments()) {
      return fail("unauthenticated multibulk length");
    }
    input.consume(at + 1 - start);
    return Outcome.REQUEST;
  }

  private Outcome fail(String description) {
    error = description;
    return Outcome.BROKEN;
  }
}
