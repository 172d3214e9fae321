package dev.trimaran.client.api;

import java.time.Duration;

/** A running watch of a map. */
public interface MapWatch extends AutoCloseable {
  /**
   * Waits until the listener has received the entries that existed at the start. Returns false if
   * the timeout expires or the watch is closed first.
   */
  boolean awaitReady(Duration timeout) throws InterruptedException;

  /**
   * Stops the watch. A call of the listener that is in progress on another thread is interrupted.
   */
  @Override
  void close();
}
