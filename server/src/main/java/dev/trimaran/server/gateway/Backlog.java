package dev.trimaran.server.gateway;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryGuard;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The responses that the gateway's clients have not read yet. This class is thread-safe.
 *
 * <p>The services reserve memory for their messages, and this class counts the text. The less
 * memory is free, the smaller are the pieces of text.
 */
final class Backlog {

  /** Sending frees memory, so a few clients get pieces of an efficient size even on a full node. */
  private static final int MIN_ROOM_BYTES = 1 << 20;

  private static final int MIN_PIECE_BYTES = 2 << 10;

  private final MemoryPool heap;
  private final MemoryPool direct;
  private final AtomicLong unsentBytes = new AtomicLong();
  final MemoryGuard guard;

  Backlog(MemoryAccount memory, MemoryGuard guard) {
    this.heap = memory.pool(Purpose.HTTP);
    this.direct = memory.pool(Purpose.SEND_BUFFERS);
    this.guard = guard;
  }

  /** Returns the length for the next piece. Printing a piece briefly takes four times as much. */
  int pieceBytes(int maxBytes) {
    long free = Math.min(heap.availableBytes(), direct.availableBytes());
    long room = Math.max(free, MIN_ROOM_BYTES) - unsentBytes.get();
    return Math.clamp(room / 16, MIN_PIECE_BYTES, maxBytes);
  }

  /** Counts queued messages, or releases them if the number is negative. */
  void addMessages(long bytes) {
    heap.add(bytes);
    unsentBytes.addAndGet(bytes);
  }

  /** The same for text, which waits on the heap with HTTP/2, and in direct memory with HTTP/1.1. */
  void addText(long bytes) {
    addMessages(bytes);
    direct.add(bytes);
  }
}
