package dev.trimaran.server.admission;

import dev.trimaran.base.memory.MemoryAccount;
import dev.trimaran.base.memory.MemoryPool;
import dev.trimaran.base.memory.Purpose;
import io.netty.util.concurrent.EventExecutor;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.SequencedSet;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/**
 * Grants the memory of one pool to messages, in their order of arrival. A small message that fits
 * bypasses the queue. This class is thread-safe.
 */
final class MemoryQueue {

  static final long MAX_WAIT_MS = 5_000;

  /** The first waiter polls, because any purpose of the account can free the memory it needs. */
  private static final long POLL_MS = 2;

  enum State {
    WAITING,
    GRANTED,
    DENIED,
    CLOSED
  }

  final MemoryPool pool;
  private final MemoryAccount memory;
  private final Purpose.Kind kind;

  /** The sum of the granted claims that were large when they were made. */
  private final AtomicLong largeBytes = new AtomicLong();

  /** Guarded by this. */
  private final SequencedSet<Claim> waiters = new LinkedHashSet<>();

  MemoryQueue(MemoryAccount memory, Purpose purpose) {
    this.memory = memory;
    this.pool = memory.pool(purpose);
    this.kind = purpose.kind();
  }

  private void addLarge(long change) {
    largeBytes.addAndGet(change);
    pool.markLarge(change);
  }

  synchronized boolean hasWaiters() {
    return !waiters.isEmpty();
  }

  /** Asks for memory. If the claim has to wait, {@code onDecided} later runs on the event loop. */
  Claim claim(long bytes, boolean isEssential, EventExecutor loop, Runnable onDecided) {
    var claim = new Claim(bytes, isEssential, loop, onDecided);
    if ((claim.isLarge && hasWaiters()) || !claim.tryGrant(false)) {
      pool.countDenial();
      if (bytes > maxClaimBytes()) {
        claim.state = State.DENIED;
      } else {
        claim.enqueue();
      }
    }
    return claim;
  }

  /**
   * Returns the size beyond which waiting cannot help: what would fit if nothing else were held.
   */
  private long maxClaimBytes() {
    return Math.min(
        memory.limitBytes(kind),
        pool.availableBytes()
            + memory.usedBytes(kind)
            + memory.usedBytes(Purpose.Kind.RECLAIMABLE));
  }

  private synchronized void add(Claim claim) {
    waiters.add(claim);
    if (waiters.size() == 1) {
      claim.pollAfter(POLL_MS);
    }
  }

  private synchronized void remove(Claim claim) {
    boolean wasFirst = waiters.getFirst() == claim;
    waiters.remove(claim);
    if (wasFirst && !waiters.isEmpty()) {
      waiters.getFirst().pollAfter(0);
    }
  }

  /** Only its event loop uses a waiting claim. Any thread may shrink or close a granted claim. */
  final class Claim {
    private final boolean isLarge;
    private final boolean isEssential;
    private final EventExecutor loop;
    private final Runnable onDecided;
    private long bytes;
    private State state = State.WAITING;
    private @Nullable Future<?> timeout;

    private Claim(long bytes, boolean isEssential, EventExecutor loop, Runnable onDecided) {
      this.bytes = bytes;
      this.isLarge = bytes > MemoryPool.SMALL_BYTES;
      this.isEssential = isEssential && !isLarge;
      this.loop = loop;
      this.onDecided = onDecided;
    }

    State state() {
      return state;
    }

    /**
     * Large messages together leave as much free as they hold, because their services need memory
     * to execute them. A single message may take more, and so may one whose wait is over.
     */
    private boolean tryGrant(boolean isLastAttempt) {
      if (isLarge) {
        long others = largeBytes.get();
        long spare = others == 0 || isLastAttempt ? 0 : others + bytes;
        if (pool.availableBytes() < bytes + spare) {
          return false;
        }
      }
      if (!(isEssential ? pool.tryReserveEssential(bytes) : pool.tryReserve(bytes))) {
        return false;
      }
      if (isLarge) {
        addLarge(bytes);
      }
      state = State.GRANTED;
      return true;
    }

    private void enqueue() {
      timeout = loop.schedule(() -> poll(true), MAX_WAIT_MS, TimeUnit.MILLISECONDS);
      add(this);
    }

    private void pollAfter(long delayMs) {
      if (!loop.isShuttingDown()) {
        var unused = loop.schedule(() -> poll(false), delayMs, TimeUnit.MILLISECONDS);
      }
    }

    private void poll(boolean isLastAttempt) {
      if (state != State.WAITING) {
        return;
      }
      if (!tryGrant(isLastAttempt)) {
        if (!isLastAttempt) {
          pollAfter(POLL_MS);
          return;
        }
        state = State.DENIED;
      }
      dequeue();
      onDecided.run();
    }

    private void dequeue() {
      Objects.requireNonNull(timeout).cancel(false);
      remove(this);
    }

    synchronized void shrinkTo(long keptBytes) {
      if (state == State.GRANTED && keptBytes < bytes) {
        pool.release(bytes - keptBytes);
        if (isLarge) {
          addLarge(keptBytes - bytes);
        }
        bytes = keptBytes;
      }
    }

    synchronized void close() {
      if (state == State.WAITING) {
        dequeue();
      }
      shrinkTo(0);
      state = State.CLOSED;
    }
  }
}
