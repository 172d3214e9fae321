package dev.trimaran.server.gateway;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/**
 * The responses that the gateway's clients have not read yet. This class is thread-safe.
 *
 * <p>The services reserve memory for their messages, and this class counts the text. The less
 * memory is free, the smaller are the pieces of text. A client that has stopped reading is
 * disconnected only when the node has had to deny memory to another request.
 */
final class Backlog {

  static final Duration TICK = Duration.ofMillis(250);

  /** The number of ticks without progress after which a client may be disconnected: 10 seconds. */
  static final int MAX_STALLED_TICKS = 40;

  /** Sending frees memory, so a few clients get pieces of an efficient size even on a full node. */
  private static final int MIN_ROOM_BYTES = 1 << 20;

  private static final int MIN_PIECE_BYTES = 2 << 10;

  private final MemoryPool heap;
  private final MemoryPool direct;
  private final List<MemoryPool> competitors;
  private final Executor timer;
  private final AtomicLong unsentBytes = new AtomicLong();
  private final Set<JsonResponse> writing = ConcurrentHashMap.newKeySet();
  private final AtomicBoolean isTickScheduled = new AtomicBoolean();
  private long lastDenials;

  /**
   * Creates an empty backlog.
   *
   * @param timer runs a task after one {@link #TICK}
   */
  Backlog(MemoryAccount memory, Executor timer) {
    this.heap = memory.pool(Purpose.HTTP);
    this.direct = memory.pool(Purpose.SEND_BUFFERS);
    this.timer = timer;
    this.competitors =
        Stream.of(Purpose.values())
            .filter(each -> each.kind() == Purpose.Kind.WORK || each.kind() == Purpose.Kind.DIRECT)
            .map(memory::pool)
            .toList();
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

  void startedWriting(JsonResponse response) {
    writing.add(response);
    scheduleTick();
  }

  void stoppedWriting(JsonResponse response) {
    writing.remove(response);
  }

  private void scheduleTick() {
    if (!isTickScheduled.get() && isTickScheduled.compareAndSet(false, true)) {
      timer.execute(this::tick);
    }
  }

  private void tick() {
    long denials = competitors.stream().mapToLong(MemoryPool::denials).sum();
    boolean wasDenied = denials > lastDenials;
    lastDenials = denials;
    // Memory beyond the limit must be freed sooner, because replicated data cannot wait for it.
    boolean hasExcess = heap.excessBytes() > 0;
    for (JsonResponse response : writing) {
      int ticks = response.countTick();
      if ((wasDenied && ticks > MAX_STALLED_TICKS)
          || (hasExcess && ticks > MAX_STALLED_TICKS / 5)) {
        response.disconnect();
      }
    }
    isTickScheduled.set(false);
    if (!writing.isEmpty()) {
      scheduleTick();
    }
  }
}
