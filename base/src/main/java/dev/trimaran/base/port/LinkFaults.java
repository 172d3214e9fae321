package dev.trimaran.base.port;

/** What somebody who tests a live cluster does to the frames that a node sends. For any thread. */
@FunctionalInterface
public interface LinkFaults {

  /** The frame is lost. */
  long LOST = -1;

  /** Every frame leaves at once. */
  LinkFaults NONE = _ -> 0;

  /** For how many milliseconds the next frame to that peer is held back, or {@link #LOST}. */
  long delayMs(String peer);
}
