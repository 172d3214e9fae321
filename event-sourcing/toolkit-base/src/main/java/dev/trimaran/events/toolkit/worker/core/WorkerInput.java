package dev.trimaran.events.toolkit.worker.core;

import java.util.List;
import java.util.Set;

/** An input of the {@link WorkerCore}. */
public sealed interface WorkerInput {

  /**
   * Time has passed.
   *
   * @param abandoned the keys of calls that have timed out, but have not returned yet
   */
  record Tick(List<Activity> running, Set<String> abandoned) implements WorkerInput {}

  /**
   * Replaces the ticks of a worker without threads: polls and repeats failed tasks at once. It also
   * reports that a test's clock has moved.
   */
  record Wake() implements WorkerInput {}

  /** Requests that any unsaved progress be saved now. */
  record Flush() implements WorkerInput {}

  /** An operator's request. It names the failed input, so executing it twice is harmless. */
  record Retry(String key, long position, String input, boolean skip) implements WorkerInput {}

  /** Stops the worker. Unless that is graceful, nothing more is written. */
  record Close(boolean isGraceful) implements WorkerInput {}

  /** A task has ended. */
  record Done(long task, Result result) implements WorkerInput {}
}
