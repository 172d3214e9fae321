package dev.trimaran.events.toolkit.status;

import org.jspecify.annotations.Nullable;

/**
 * A scope that a listener keeps open while a worker's thread does one piece of work, such as a
 * span.
 */
@FunctionalInterface
public interface WorkScope {

  /** A scope that does nothing. */
  WorkScope NONE = failure -> {};

  /**
   * Called once, on the thread that began the work.
   *
   * @param failure null if the work has succeeded
   */
  void end(@Nullable Throwable failure);
}
