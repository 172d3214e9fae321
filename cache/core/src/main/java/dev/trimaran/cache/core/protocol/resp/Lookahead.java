package dev.trimaran.cache.core.protocol.resp;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.LittleEndian;

/**
 * Finds the keys of the pipelined requests in an input buffer, so that the store can prefetch those
 * keys into the CPU cache together. If all requests use the same key, this class instead finds the
 * members (hash fields or set elements) that the requests access.
 *
 * <p>Requests are parsed only partially, and scanning stops at the first request that does not have
 * the expected simple form. Misidentifying a key affects only speed, because {@link RequestParser}
 * parses each request again before it runs.
 */
public final class Lookahead {

  private static final byte[] NO_INPUT = new byte[0];

  private static final int MAX_REQUESTS = 32;
  private static final int MAX_DIGITS = 6;
  private static final int MAX_KEY_BYTES = 256;
  private static final int LOWERCASE_BIT = 0x20;
  private static final char SORTED_SET_INITIAL = 'z';

  private final Arguments keys = new Arguments();
  private final Arguments members = new Arguments();
  private byte[] array = NO_INPUT;
  private int at;
  private int end;
  private int kind;

  /**
   * Returns the first argument after the command name in each scanned request. That argument is
   * usually a key.
   */
  public Arguments keys() {
    return keys;
  }

  /**
   * Returns the arguments that are probably members of a collection. The result is empty unless all
   * requests use the same key; {@link #keys} then contains only that key.
   */
  public Arguments members() {
    return members;
  }

  /** Drops the references to the scanned input, which may be large. */
  public void release() {
    array = NO_INPUT;
    keys.begin(NO_INPUT);
    members.begin(NO_INPUT);
  }

  /**
   * Scans the complete requests at the start of the input.
   *
   * @return the number of requests to run before scanning again, at least 1
   */
  public int scan(Input input) {
    array = input.array();
    at = input.start();
    end = input.end();
    keys.begin(array);
    members.begin(array);
    while (keys.count() < MAX_REQUESTS && scanRequest()) {
      if (keys.count() == 2 && repeatsKey(1) && !isCollectionCommand()) {
        keys.begin(array);
        return MAX_REQUESTS;
      }
    }
    int requests = Math.max(1, keys.count());
    if (repeatsKey(1)) {
      keepFirstKey();
    } else {
      members.begin(array);
    }
    return requests;
  }

  /**
   * Guesses whether the most recently scanned command operates on a hash, set or sorted set. The
   * guess is based on the first letter of the command name.
   */
  private boolean isCollectionCommand() {
    return kind == 'h' || kind == 's' || kind == SORTED_SET_INITIAL;
  }

  /** Keeps only the first key. */
  private void keepFirstKey() {
    int offset = keys.offset(0);
    int length = keys.length(0);
    keys.begin(array);
    keys.add(offset, length);
  }

  /**
   * Scans the next request and records its key and member. Returns false if the request is
   * incomplete or does not have the expected form.
   */
  private boolean scanRequest() {
    int count = number('*');
    int name = number('$');
    if (count < 2 || name < 1 || end - at < name) {
      return false;
    }
    kind = array[at] | LOWERCASE_BIT;
    if (!skip(name)) {
      return false;
    }
    int length = number('$');
    int key = at;
    if (length > MAX_KEY_BYTES || !skip(length)) {
      return false;
    }
    int member = kind == SORTED_SET_INITIAL ? count - 1 : 2;
    for (int i = 2; i < count; i++) {
      int size = number('$');
      int from = at;
      if (!skip(size)) {
        return false;
      }
      if (i == member && size <= MAX_KEY_BYTES) {
        members.add(from, size);
      }
    }
    keys.add(key, length);
    return true;
  }

  /**
   * Skips a bulk string of the given length. Returns false if the length is invalid or the string
   * is incomplete.
   */
  private boolean skip(int length) {
    if (length < 0 || end - at < length + 2) {
      return false;
    }
    at += length + 2;
    return true;
  }

  /**
   * Parses a header line that consists of the character {@code kind} and a number of up to six
   * digits. Returns the number, or -1 if the line has a different form.
   */
  private int number(char kind) {
    if (at >= end || array[at] != kind) {
      return -1;
    }
    int to = at + 1;
    int max = Math.min(end, to + MAX_DIGITS);
    int number = 0;
    while (to < max && array[to] >= '0' && array[to] <= '9') {
      number = number * 10 + array[to++] - '0';
    }
    if (to == at + 1 || to >= end || array[to] != '\r') {
      return -1;
    }
    at = to + 2;
    return number;
  }

  /**
   * Returns whether the key at {@code index} equals the previous key. Equal keys suggest repeated
   * access to one collection.
   */
  private boolean repeatsKey(int index) {
    if (index >= keys.count()) {
      return false;
    }
    int one = keys.offset(index);
    int other = keys.offset(index - 1);
    int length = keys.length(index);
    return length == keys.length(index - 1)
        && LittleEndian.rangeEquals(array, one, array, other, length);
  }
}
