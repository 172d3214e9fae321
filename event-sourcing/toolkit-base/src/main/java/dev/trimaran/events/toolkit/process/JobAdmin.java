package dev.trimaran.events.toolkit.process;

import java.time.Instant;

/**
 * Inspects and controls the scheduled jobs of a log. It needs neither their code nor a running
 * instance. In the inherited methods, the key of a stuck run is the job's name.
 *
 * <pre>{@code
 * JobAdmin jobs = WorkerAdmin.jobs(store.log());
 * Optional<Instant> next = jobs.job("invoices").nextRun();
 * jobs.runNow("invoices");
 * }</pre>
 */
public interface JobAdmin extends WorkerAdmin {

  /** Returns a job's schedule, its last run and its next run. */
  JobStatus job(String name);

  /**
   * Requests an additional run, which has its own idempotency key and does not replace a planned
   * run. The request is stored, and the run begins after any unfinished run. A second request
   * before that has no effect.
   */
  void runNow(String name);

  /**
   * Skips the unfinished run, or a planned run that has not begun. A call in progress is not
   * interrupted, but it is not repeated if it fails.
   *
   * @throws IllegalArgumentException if the job has no such period
   */
  void skipRun(String name, Instant period);

  /**
   * A job has no events to repeat.
   *
   * @throws UnsupportedOperationException always
   */
  @Override
  default void reset(String name) {
    throw new UnsupportedOperationException(
        "a job cannot be reset: use runNow for another run, or delete it");
  }
}
