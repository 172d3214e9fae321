package dev.trimaran.io.loop;

/**
 * A thread that can run another thread's event loop. When an inline executor hands work to an idle
 * event loop, it can poll that loop itself as soon as its own current work is done. This is faster
 * than waking the loop's own thread.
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
