package dev.trimaran.base.port;

/**
 * Starts the event loops of a node. An event loop repeatedly calls {@link Poller#poll}; each such
 * call is referred to as a poll.
 */
public interface Loops {

  /** A running event loop. */
  interface Loop {

    /**
     * Requests a poll as soon as possible. Any thread may call this method. Several calls may
     * result in a single poll.
     */
    void wake();

    /**
     * Stops the loop and waits for a running poll to finish. Returns immediately if called from the
     * poller itself.
     */
    void stop();
  }

  /**
   * Starts an event loop for {@code poller}. The first poll happens as soon as possible. After
   * that, the loop polls at the time returned by the previous poll, and whenever the loop is woken.
   * Polls of one loop never overlap. If the poller throws, the loop stops and {@code onFailure}
   * receives the exception.
   */
  Loop start(String name, Poller poller, FailureHandler onFailure);

  /**
   * Runs a task that reads from disk, so that the caller does not have to wait for it. Several
   * tasks run concurrently, in any order. They share a bounded number of threads, so a task must
   * not wait for another task. The default implementation runs the task on the calling thread.
   */
  default void offload(Runnable read) {
    read.run();
  }

  /** Receives the exception that stopped a loop. */
  @FunctionalInterface
  interface FailureHandler {
    void failed(Throwable cause);
  }
}
