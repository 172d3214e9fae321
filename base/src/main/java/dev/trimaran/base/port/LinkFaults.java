package dev.trimaran.base.port;

/**
 * Delay and loss injected into the network frames (messages) that a node sends, for testing a live
 * cluster. Implementations are thread-safe.
 */
@FunctionalInterface
public interface LinkFaults {

  /** The result of {@link #delayMs} for a frame that should be dropped. */
  long LOST = -1;

  /** Injects no faults. */
  LinkFaults NONE = _ -> 0;

  /** Returns the delay of the next frame to the peer in milliseconds, or {@link #LOST}. */
  long delayMs(String peer);
}
