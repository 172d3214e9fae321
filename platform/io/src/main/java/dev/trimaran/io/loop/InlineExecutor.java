package dev.trimaran.io.loop;

/**
 * A thread that can poll an event loop in place of the loop's own thread. When such a thread
 * submits work to an idle event loop, it can poll that loop as soon as it has finished its current
 * task. This is faster than waking the loop's own thread.
 */
public interface InlineExecutor {

  /**
   * Schedules {@code task} to run on this thread after the thread has finished its current work.
   * Must be called on this thread.
   *
   * @return false if the thread cannot accept a task now
   */
  boolean defer(Runnable task);
}
