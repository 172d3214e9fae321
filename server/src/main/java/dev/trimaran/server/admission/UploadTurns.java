package dev.trimaran.server.admission;

import dev.trimaran.base.memory.MemoryGuard;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.MemoryQueue;
import dev.trimaran.base.memory.Policy;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/**
 * Limits how many calls at once send a large request as a stream of messages, such as the events of
 * an append. Their sizes are unknown, and together they could fill the memory before any of them is
 * complete. This class is thread-safe.
 */
final class UploadTurns {

  private final MemoryPool pool;
  private final MemoryGuard guard;
  private final MemoryQueue.Line line;
  private final AtomicInteger uploads = new AtomicInteger();

  UploadTurns(MemoryPool pool, MemoryGuard guard) {
    this.pool = pool;
    this.guard = guard;
    this.line = new MemoryQueue.Line(pool);
  }

  /**
   * The turn of one call. It is closed when the call ends, before the call's memory is released.
   */
  final class Turn implements MemoryQueue.Request {
    private final int maxBytes;
    private final Runnable onGranted;
    private MemoryQueue.@Nullable Waiter waiter;
    private boolean isHeld;
    private boolean isClosed;

    Turn(int maxBytes, Runnable onGranted) {
      this.maxBytes = maxBytes;
      this.onGranted = onGranted;
    }

    /** Takes the turn, or returns false and runs {@code onGranted} later on another thread. */
    boolean tryTake() {
      if (line.isEmpty() && tryGrant(false)) {
        return true;
      }
      waiter = guard.await(line, 0, Policy.UPLOAD_WAIT, this);
      return false;
    }

    @Override
    public synchronized boolean tryGrant(boolean isLastAttempt) {
      if (!isClosed
          && (isLastAttempt || (long) uploads.get() * maxBytes <= pool.availableBytes())) {
        uploads.incrementAndGet();
        isHeld = true;
      }
      return isHeld;
    }

    @Override
    public void decided(boolean isGranted) {
      onGranted.run();
    }

    synchronized void close() {
      isClosed = true;
      if (isHeld) {
        isHeld = false;
        uploads.decrementAndGet();
      } else if (waiter != null) {
        waiter.cancel();
      }
    }
  }
}
