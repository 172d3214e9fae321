package dev.trimaran.base.memory;

/**
 * A client's hold on memory, which the {@link Reclaimer} can end. The guard calls these methods on
 * its own thread, so they must not block, and must tolerate concurrent changes.
 */
public interface Holder {

  /** Returns about how much an eviction would free. With 0, the holder is no longer watched. */
  long heldBytes();

  /** Returns the number of bytes transferred so far. */
  default long progress() {
    return 0;
  }

  /** Returns how many bytes must be transferred to count as progress. */
  default long minProgress() {
    return 1;
  }

  /** Ends the call or the connection. */
  void evict();
}
