package dev.trimaran.base.port;

/** Starts the event loops of a node. */
public interface Loops {

  /** A running event loop. */
  interface Loop {

    /**
     * Requests a poll as soon as possible. Any thread may call this, and repeated calls may result
     * in a single poll.
     */
    void wake();

    /**
     * Stops the loop and waits for a running poll to finish. Returns immediately if called from the
     * poller itself.
     */
    void stop();
  }

  /**
   * Starts an event loop for {@code poller}. The loop polls once as soon as possible, then at the
   * times that the poller returns and whenever the loop is woken. Polls of one loop never overlap.
   * If the poller throws, the loop stops and {@code onFailure} receives the exception.
   */
  Loop start(String name, Poller poller, FailureHandler onFailure);

  /** Receives the exception that stopped a loop. */
  @FunctionalInterface
  interface FailureHandler {
    void failed(Throwable cause);
  }
}
