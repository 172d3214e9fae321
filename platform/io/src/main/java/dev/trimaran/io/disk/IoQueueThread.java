package dev.trimaran.io.disk;

import dev.trimaran.base.Quickness;
import dev.trimaran.io.loop.InlineExecutor;
import dev.trimaran.io.loop.LoopThread;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * The thread that executes the operations of one I/O queue in order. Operations that arrive during
 * a sync form the next batch, so they share one sync (group commit).
 *
 * <p>As an optimization, the event loop that submitted the operations may execute them on its own
 * thread, right after its current poll. This is called inline execution and avoids a thread
 * handoff. It happens only if {@link #allowInline} has enabled it and recent batches were fast.
 */
final class IoQueueThread implements Runnable {

  private final ReentrantLock lock = new ReentrantLock();
  private final Condition arrived = lock.newCondition();
  private final BatchRunner work = new BatchRunner();
  private final Worker thread;
  private Deque<Operation> queue = new ArrayDeque<>();
  private Deque<Operation> spare = new ArrayDeque<>();

  /**
   * The thread that is currently executing a batch, or null if no batch is running. It is either
   * the queue's own thread or, during inline execution, an event loop's thread.
   */
  private @Nullable Thread worker;

  /** Whether an event loop will execute the queued operations after its current poll. */
  private boolean inlinePending;

  private boolean inlineAllowed;

  /**
   * The average batch duration. While the average is high, batches are not executed inline, because
   * they would delay the event loop.
   */
  private final Quickness quickness = new Quickness();

  private boolean closed;

  IoQueueThread(String name) {
    this.thread = new Worker(this, name);
  }

  /**
   * The queue's own thread. The last completion callback of a batch may wake an idle event loop. In
   * that case, this thread can poll the loop after the batch, which avoids waking the loop's
   * thread.
   */
  private static final class Worker extends Thread implements InlineExecutor {

    private static final Deque<Operation> NO_OPERATIONS = new ArrayDeque<>();

    private final Deque<Runnable> deferred = new ArrayDeque<>();

    /**
     * The operations of the current batch that have not run yet. {@link #defer} accepts a task only
     * when this queue is empty.
     */
    private Deque<Operation> remaining = NO_OPERATIONS;

    Worker(Runnable loop, String name) {
      super(null, loop, name, 0, false);
    }

    @Override
    public boolean defer(Runnable task) {
      return remaining.isEmpty() && deferred.add(task);
    }

    void runDeferred() {
      while (!deferred.isEmpty()) {
        deferred.remove().run();
      }
    }
  }

  void start() {
    thread.start();
  }

  /** Sets whether event loops may execute fast operations inline. */
  void allowInline(boolean allowed) {
    lock.lock();
    inlineAllowed = allowed;
    lock.unlock();
  }

  void submit(Operation operation) {
    lock.lock();
    boolean accepted = !closed;
    try {
      if (accepted) {
        queue.add(operation);
        if (worker == null && !inlinePending) {
          inlinePending = inlineAllowed && quickness.isQuick() && LoopThread.defer(this::runInline);
          if (!inlinePending) {
            arrived.signal();
          }
        }
      }
    } finally {
      lock.unlock();
    }
    if (!accepted) {
      operation.completion().done(new IOException("the disk is closed"));
    }
  }

  /** Stops the thread after all submitted operations have completed, and waits for it to exit. */
  void close() {
    lock.lock();
    boolean calledFromWorker;
    try {
      closed = true;
      calledFromWorker = Thread.currentThread() == thread || Thread.currentThread() == worker;
      arrived.signal();
    } finally {
      lock.unlock();
    }
    boolean interrupted = false;
    while (thread.isAlive() && !calledFromWorker) {
      try {
        thread.join();
      } catch (InterruptedException e) {
        interrupted = true;
      }
    }
    if (interrupted) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public void run() {
    boolean open = true;
    while (open) {
      open = work(true);
      thread.runDeferred();
    }
  }

  /** Executes the queued operations on an event loop's thread. */
  private void runInline() {
    work(false);
  }

  /**
   * Executes all queued operations.
   *
   * @param mayWait whether to block until an operation is available
   * @return false if there was nothing to execute
   */
  private boolean work(boolean mayWait) {
    Deque<Operation> batch;
    lock.lock();
    try {
      inlinePending &= mayWait;
      while (mayWait && (worker != null || (queue.isEmpty() && !closed))) {
        arrived.awaitUninterruptibly();
      }
      if (worker != null || queue.isEmpty()) {
        return false;
      }
      worker = Thread.currentThread();
      batch = queue;
      queue = spare;
    } finally {
      lock.unlock();
    }
    long started = System.nanoTime();
    try {
      if (mayWait) {
        thread.remaining = batch;
      }
      work.run(batch);
    } finally {
      if (mayWait) {
        thread.remaining = Worker.NO_OPERATIONS;
      }
      finish(batch, System.nanoTime() - started);
    }
    return true;
  }

  private void finish(Deque<Operation> batch, long nanos) {
    lock.lock();
    try {
      spare = batch;
      worker = null;
      quickness.took(nanos);
      if (closed || !queue.isEmpty()) {
        arrived.signal();
      }
    } finally {
      lock.unlock();
    }
  }
}
