package dev.trimaran.operations.importer.model;

import java.time.Duration;

/** The signal that the source's writers have stopped. */
@FunctionalInterface
public interface Cutover {

  /**
   * Waits for the signal up to the timeout, and returns whether it has been given. The first call
   * follows the initial copy. Once the result is true, it must remain true: the import copies the
   * changes that the source has at that moment, and then compares both sides.
   */
  boolean await(Duration timeout) throws InterruptedException;
}
