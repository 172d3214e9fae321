package dev.trimaran.io.loop;

import org.jspecify.annotations.Nullable;

/**
 * The thread of an event loop. During a poll, the loop's code can defer one task, which runs after
 * the poll and before the thread parks. The thread can thus perform an operation such as a disk
 * write itself, instead of waiting for another thread to do so.
 */
public final class LoopThread extends Thread {

  private @Nullable Runnable deferred;

  LoopThread(String name, Runnable loop) {
    super(null, loop, name, 0, false);
  }

  /**
   * Schedules {@code task} to run on the calling thread after the current poll.
   *
   * @return false if the caller is not polling an event loop or has already deferred a task
   */
  public static boolean defer(Runnable task) {
    Thread caller = Thread.currentThread();
    if (caller instanceof LoopThread loop && loop.deferred == null) {
      loop.deferred = task;
      return true;
    }
    return caller instanceof InlineExecutor other && other.defer(task);
  }

  /**
   * Runs the deferred task, if any. This method is called after each poll. It does nothing if the
   * current thread is an {@link InlineExecutor}, because such a thread runs its own deferred tasks.
   */
  static void runDeferred() {
    if (Thread.currentThread() instanceof LoopThread loop && loop.deferred != null) {
      Runnable task = loop.deferred;
      loop.deferred = null;
      task.run();
    }
  }
}
