package dev.trimaran.client.api;

/** A running watch of a map. */
public interface MapWatch extends AutoCloseable {
  /**
   * Stops the watch. A call of the listener that is in progress on another thread is interrupted.
   */
  @Override
  void close();
}
