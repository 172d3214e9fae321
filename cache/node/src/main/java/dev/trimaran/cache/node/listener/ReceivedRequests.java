package dev.trimaran.cache.node.listener;

import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ClientMemoryErrors;
import dev.trimaran.cache.core.protocol.reply.ClientBudget;
import dev.trimaran.cache.core.protocol.resp.Input;
import dev.trimaran.cache.core.protocol.resp.RequestParser;
import io.netty.buffer.ByteBuf;
import org.jspecify.annotations.Nullable;

/**
 * The requests that one connection has received but not executed. A request for which there is no
 * memory is skipped as it arrives, and is answered with an error.
 */
final class ReceivedRequests {

  /** A buffer of this size is checked only after its complete requests have run. */
  private static final int MAX_UNCHECKED_BYTES = 256 << 10;

  /** The input that every connection may hold. */
  static final int MIN_BYTES = 1 << 10;

  private final InputPool pool;
  private final HeapShare heap;
  private final RequestParser parser;
  private @Nullable Input input;

  /** A potentially long-running request that waits until all ready sockets have been read. */
  private @Nullable Arguments postponed;

  private long heldBytes;

  /**
   * Stored because {@link ReadSizes} reads it outside an exclusive section, while a caller of an
   * embedded cache may disconnect this client to free memory. A stale value is harmless.
   */
  private int awaitedBytes;

  ReceivedRequests(InputPool pool, HeapShare heap, RequestParser parser) {
    this.pool = pool;
    this.heap = heap;
    this.parser = parser;
  }

  @Nullable Input input() {
    return input;
  }

  @Nullable Arguments postponed() {
    return postponed;
  }

  boolean isEmpty() {
    return input == null && postponed == null;
  }

  int length() {
    return input == null ? 0 : input.length();
  }

  /** Returns how many bytes of the incomplete request are missing and already have room. */
  int awaitedBytes() {
    return awaitedBytes;
  }

  long heldBytes() {
    return heldBytes;
  }

  void add(ByteBuf read) {
    Input into = input == null ? pool.borrow() : input;
    input = into;
    int length = read.readableBytes();
    if (length > into.capacity() - into.length() && parser.expectedBytes() > into.capacity()) {
      pool.enlarge(into, parser.expectedBytes());
    }
    int capacity = into.capacityWith(length, parser.expectedBytes());
    long growth =
        parser.nextGrowthBytes()
            + (capacity > into.capacity() ? ClientBudget.arrayBytes(capacity) : 0);
    if (growth > MAX_UNCHECKED_BYTES && !heap.hasRoom(growth)) {
      discard(into);
    }
    into.reserve(length, parser.expectedBytes());
    read.readBytes(into.array(), into.end(), length);
    into.added(length);
    count();
  }

  void postpone(Arguments request) {
    long bytes = request.span() + parser.heldBytes();
    boolean fits = bytes <= ClientBudget.SMALL_BYTES || heap.hasRoom(bytes);
    postponed = fits ? request.detached() : ClientMemoryErrors.discardedRequest();
  }

  /** Removes the postponed request. Its memory counts until the next {@link #settle}. */
  void removePostponed() {
    postponed = null;
  }

  /** Frees the memory that the remaining input does not need. No request may be running. */
  void settle() {
    Input rest = input;
    if (rest != null) {
      if (!fits(rest.length())) {
        discard(rest);
      } else if (!rest.isEmpty() && rest.length() < rest.capacity() / 3 && pool.isCrowded()) {
        rest.shrink();
      }
      parser.release(rest);
      if (rest.isEmpty()) {
        input = null;
        pool.release(rest);
      }
    }
    count();
  }

  /** Discards everything. No request may be running. */
  void clear() {
    postponed = null;
    if (input != null) {
      input.consume(input.length());
    }
    settle();
  }

  /** The bytes are already counted, so they fit if any memory remains. */
  private boolean fits(int length) {
    if (length <= MIN_BYTES || length > MAX_UNCHECKED_BYTES || heap.availableBytes() > 0) {
      return true;
    }
    return length <= ClientBudget.SMALL_BYTES ? heap.hasRoomForSmall(1) : heap.hasRoom(1);
  }

  /**
   * The input of a paused client may start with a short request such as {@code SELECT} or {@code
   * MULTI}. Skipping it would free nothing, and would change the meaning of the following requests.
   */
  private void discard(Input from) {
    if (parser.incompleteBytes() > MIN_BYTES / 2) {
      parser.discard(from);
    }
    from.shrink();
  }

  private void count() {
    long now = input == null ? 0 : ClientBudget.arrayBytes(input.capacity()) + parser.heldBytes();
    if (postponed != null) {
      now += ClientBudget.arrayBytes(postponed.span()) + (long) Long.BYTES * postponed.count();
    }
    pool.count(now - heldBytes);
    heldBytes = now;
    awaitedBytes =
        input == null
            ? 0
            : Math.clamp(parser.incompleteBytes(), input.length(), input.capacity())
                - input.length();
  }
}
