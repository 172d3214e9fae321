package dev.trimaran.base.port;

/**
 * Injects delay and loss into the network messages (frames) that a node sends. It is used to test a
 * running cluster. Implementations are thread-safe.
 */
@FunctionalInterface
public interface LinkFaults {

  /** The value that {@link #delayMs} returns for a frame that should be dropped. */
  long LOST = -1;

  /** An instance that injects no faults. */
  LinkFaults NONE = peer -> 0;

  /** Returns the delay of the next frame to the peer in milliseconds, or {@link #LOST}. */
  long delayMs(String peer);
}
