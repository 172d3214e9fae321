package dev.trimaran.cache.core.protocol.resp;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.LittleEndian;
import org.jspecify.annotations.Nullable;

/**
 * Pipelined requests that are parsed before the first of them runs, so that the store can prefetch
 * their keys into the CPU cache together. If all requests use the same key, the store prefetches
 * the members (hash fields or set elements) that they access instead.
 *
 * <p>A request stays in the input until {@link #next} returns it, so the rest of a batch can be
 * dropped at any time.
 */
public final class RequestBatch {

  static final int MAX_REQUESTS = 32;

  private static final byte[] NO_INPUT = new byte[0];
  private static final int MAX_KEY_BYTES = 256;
  private static final int LOWERCASE_BIT = 0x20;

  /** The arguments of all requests. */
  private final Arguments all = new Arguments();

  /** For each request, and for the end of the last one, the index of its name in {@link #all}. */
  private final int[] firsts = new int[MAX_REQUESTS + 1];

  /** For each request, and for the end of the last one, its offset in the input's array. */
  private final int[] starts = new int[MAX_REQUESTS + 1];

  /**
   * All requests use one object, because storing another reference costs a memory fence with G1.
   */
  private final Arguments current = new Arguments();

  private final Arguments keys = new Arguments();
  private final Arguments members = new Arguments();
  private int count;
  private int taken;

  /** Parses the requests at the start of the input, as far as they are complete and short. */
  public void fill(RequestParser parser, Input input) {
    reset(input.array());
    starts[0] = input.start();
    while (count < MAX_REQUESTS) {
      int end = parser.peek(input, starts[count], all);
      if (end < 0) {
        break;
      }
      count++;
      starts[count] = end;
      firsts[count] = all.count();
    }
    if (count > 1) {
      collectKeys();
    }
  }

  /**
   * Consumes and returns the next request. Returns null if there is none, or if an earlier request
   * has moved the input or changed the parser's limits.
   */
  public @Nullable Arguments next(RequestParser parser, Input input) {
    if (taken == count
        || starts[taken] != input.start()
        || all.array() != input.array()
        || !parser.mayPeek()) {
      return null;
    }
    current.begin(all.array());
    for (int i = firsts[taken]; i < firsts[taken + 1]; i++) {
      current.add(all.offset(i), all.length(i));
    }
    input.consume(starts[taken + 1] - starts[taken]);
    taken++;
    return current;
  }

  /** Returns the first argument of each request, which is usually a key. */
  public Arguments keys() {
    return keys;
  }

  /**
   * Returns the arguments that are probably members of a collection. The result is empty unless the
   * requests repeat one key; {@link #keys} then contains only that key.
   */
  public Arguments members() {
    return members;
  }

  /** Drops the remaining requests, and the references to the input, which may be large. */
  public void release() {
    reset(NO_INPUT);
    current.begin(NO_INPUT);
  }

  private void reset(byte[] array) {
    all.begin(array);
    if (keys.count() > 0) {
      keys.begin(NO_INPUT);
      members.begin(NO_INPUT);
    }
    count = 0;
    taken = 0;
  }

  private void collectKeys() {
    boolean repeatsKey = hasKeyOfFirst(1) && hasKeyOfFirst(count - 1);
    for (int i = 0; i < (repeatsKey ? 1 : count); i++) {
      collect(i, 1, keys);
    }
    for (int i = 0; repeatsKey && keys.count() > 0 && i < count; i++) {
      collect(i, memberIndex(i), members);
    }
  }

  private int size(int request) {
    return firsts[request + 1] - firsts[request];
  }

  /** Guesses from the first letter of the command whether it uses a hash, set or sorted set. */
  private int memberIndex(int request) {
    return switch (all.array()[all.offset(firsts[request])] | LOWERCASE_BIT) {
      case 'h', 's' -> 2;
      case 'z' -> Math.max(2, size(request) - 1);
      default -> size(request);
    };
  }

  private void collect(int request, int argument, Arguments into) {
    int index = firsts[request] + argument;
    if (argument < size(request) && all.length(index) <= MAX_KEY_BYTES) {
      if (into.count() == 0) {
        into.begin(all.array());
      }
      into.add(all.offset(index), all.length(index));
    }
  }

  private boolean hasKeyOfFirst(int request) {
    int key = firsts[request] + 1;
    return size(0) > 1
        && size(request) > 1
        && all.length(key) == all.length(1)
        && LittleEndian.rangeEquals(
            all.array(), all.offset(key), all.array(), all.offset(1), all.length(1));
  }
}
