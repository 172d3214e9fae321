package dev.trimaran.io.loop;

import dev.trimaran.base.Quickness;
import dev.trimaran.base.port.Loops;
import dev.trimaran.base.port.Poller;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;

/**
 * An event loop and its thread. The loop cycles through three states:
 *
 * <pre>
 *   POLLING --no more work--> PARKED --wake() is called--> WOKEN --poll starts--> POLLING
 * </pre>
 *
 * <p>Normally the loop's own thread performs each poll. However, if an {@link InlineExecutor} wakes
 * a parked loop, the executor may perform the next poll while the loop's thread stays parked.
 */
final class ThreadLoop implements Loops.Loop, Runnable {

  private static final int POLLING = 0;
  private static final int PARKED = 1;
  private static final int WOKEN = 2;

  private final Poller poller;
  private final Loops.FailureHandler onFailure;
  private final LoopThread thread;
  private final AtomicInteger state = new AtomicInteger(POLLING);
  private final Quickness quickness = new Quickness();
  private final Runnable pollInline = this::pollInline;

  /**
   * The lock that is held during a poll. The state may change to POLLING or PARKED only while this
   * lock is held.
   */
  private final ReentrantLock pollLock = new ReentrantLock();

  /** The time of the next poll, unless the loop is woken earlier. */
  private volatile long nextPollNanos = Poller.IDLE;

  private volatile boolean running = true;

  ThreadLoop(String name, Poller poller, Loops.FailureHandler onFailure) {
    this.poller = poller;
    this.onFailure = onFailure;
    this.thread = new LoopThread(name, this);
  }

  void start() {
    thread.start();
  }

  @Override
  public void wake() {
    if (state.get() != WOKEN && state.getAndSet(WOKEN) == PARKED && !tryPollInline()) {
      LockSupport.unpark(thread);
    }
  }

  private boolean tryPollInline() {
    return poller.isShort()
        && quickness.isQuick()
        && Thread.currentThread() instanceof InlineExecutor other
        && other.defer(pollInline);
  }

  @Override
  public void stop() {
    running = false;
    wakeThread();
    if (Thread.currentThread() != thread && !pollLock.isHeldByCurrentThread()) {
      joinUninterruptibly();
      pollLock.lock(); // another thread may still poll inline
      pollLock.unlock();
    }
  }

  private void wakeThread() {
    state.set(WOKEN);
    LockSupport.unpark(thread);
  }

  @Override
  public void run() {
    while (running) {
      pollLock.lock();
      if (pollAndUnlock()) {
        park();
      }
    }
  }

  /**
   * Polls on the thread of an {@link InlineExecutor}. The loop's own thread may be polling at the
   * same time, if a scheduled poll became due.
   */
  private void pollInline() {
    if (!pollLock.tryLock()) {
      wakeThread(); // the running poll may have missed the new work
      return;
    }
    if (state.get() != WOKEN) {
      pollLock.unlock();
      return;
    }
    long previousDue = nextPollNanos;
    if (!pollAndUnlock()) {
      wakeThread(); // more work arrived; leave it to the loop's own thread
    } else if (isBefore(nextPollNanos, previousDue)) {
      LockSupport.unpark(thread); // the next poll is due earlier than the thread expects
    }
  }

  private static boolean isBefore(long time, long other) {
    return time != Poller.IDLE && (other == Poller.IDLE || time - other < 0);
  }

  /**
   * Polls once and releases the lock {@code pollLock}, which the caller must hold.
   *
   * @return true if the loop can sleep until {@code nextPollNanos} or the next wakeup
   */
  @SuppressWarnings("CatchingUnchecked") // any exception from a poller stops its loop
  private boolean pollAndUnlock() {
    Throwable failure;
    try {
      return running && poll();
    } catch (RuntimeException | Error cause) {
      running = false;
      failure = cause;
    } finally {
      pollLock.unlock();
    }
    try {
      onFailure.failed(failure);
    } finally {
      LoopThread.runDeferred(); // other threads are waiting for the deferred task
    }
    return false;
  }

  private boolean poll() {
    state.set(POLLING);
    long now = System.nanoTime();
    long next;
    try {
      next = poller.poll(now);
      quickness.took(System.nanoTime() - now);
    } finally {
      LoopThread.runDeferred();
    }
    nextPollNanos = next;
    return (next == Poller.IDLE || next - now > 0) && state.compareAndSet(POLLING, PARKED);
  }

  private void park() {
    // A poll that starts during stop() overwrites WOKEN, so the state alone can hide a stop.
    while (running && state.get() == PARKED) {
      long until = nextPollNanos;
      if (until == Poller.IDLE) {
        LockSupport.park(this);
      } else {
        long remainingNanos = until - System.nanoTime();
        if (remainingNanos <= 0) {
          return;
        }
        LockSupport.parkNanos(this, remainingNanos);
      }
      // Clear the interrupt flag, because the thread cannot park while the flag is set. An
      // interrupt does not trigger a poll.
      Thread.interrupted();
    }
  }

  private void joinUninterruptibly() {
    boolean interrupted = false;
    while (true) {
      try {
        thread.join();
        break;
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }
}
