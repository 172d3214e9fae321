package dev.trimaran.events.toolkit.worker.core;

import java.util.List;

/** A report for the application's log and listeners. */
public sealed interface Notice extends WorkerEffect {

  /**
   * The worker has finished a page, or is still working on it.
   *
   * @param events the number of events handled since the last report
   * @param behind the number of log positions that are known to remain
   * @param isCaughtUp whether a recent read has reached the end, and its events are handled
   */
  record Progressed(
      int events, long position, long behind, boolean isCaughtUp, int stuck, Remaining remaining)
      implements Notice {}

  /** A notice that listeners receive as a failure. */
  sealed interface Failure extends Notice {
    Throwable cause();
  }

  /** A call has failed, and its key is stuck. */
  record KeyStuck(StoredBacklog backlog, Throwable cause, int attempt, boolean isRetried)
      implements Failure {}

  /** A task has failed {@code count} times in a row, and will be repeated. */
  record Failed(Throwable cause, int count) implements Failure {}

  /** The worker has stopped permanently. */
  record Stopped(Throwable cause) implements Failure {}

  /** The calls that have run for longer than the lease have changed. */
  record Hanging(List<Activity> calls) implements Notice {}

  /** {@link Settings#MAX_STUCK} keys are stuck, so new events wait. */
  record Paused() implements Notice {}

  /** The worker passes over events of types that another definition follows. */
  record PassingOver(List<String> types) implements Notice {}

  /** A call has exceeded the close timeout, and the next lease holder will repeat it. */
  record Interrupted() implements Notice {}

  /** A call has something to report, which the adapter passes on in turn with the other notices. */
  record FromCall(Runnable report) implements Notice {}

  /** This instance has released or lost the lease. */
  record Ended() implements Notice {}
}
