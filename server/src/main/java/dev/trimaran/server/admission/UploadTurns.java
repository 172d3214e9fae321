package dev.trimaran.server.admission;

import dev.trimaran.base.memory.MemoryPool;
import java.util.concurrent.TimeUnit;

/**
 * Limits how many calls at once send a large request as a stream of messages, such as the events of
 * an append. Their sizes are unknown, and together they could fill the memory before any of them is
 * complete. This class is thread-safe.
 */
final class UploadTurns {

  /** A further call gets a turn after this time, so that slow clients cannot stop the others. */
  private static final long OVERTAKE_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final MemoryPool pool;
  private int uploads;
  private long takenNanos;

  UploadTurns(MemoryPool pool) {
    this.pool = pool;
  }

  synchronized boolean tryTake(int maxBytes, long nowNanos) {
    if ((long) uploads * maxBytes > pool.availableBytes()
        && nowNanos - takenNanos < OVERTAKE_NANOS) {
      return false;
    }
    uploads++;
    takenNanos = nowNanos;
    return true;
  }

  synchronized void release() {
    uploads--;
  }
}
