package dev.trimaran.io.loop;

/**
 * A thread that works in rounds and can poll an event loop on behalf of the loop's own thread. If
 * such a thread hands work to an idle loop and has nothing else to do, it polls the loop itself,
 * which saves a thread handoff.
 */
public interface InlineExecutor {

  /**
   * Schedules {@code task} to run on this thread at the end of the current round. Must be called on
   * this thread.
   *
   * @return false if the thread cannot accept a task now
   */
  boolean defer(Runnable task);
}
