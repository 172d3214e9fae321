package dev.trimaran.events.toolkit.process;

/**
 * Observes scheduled jobs, for metrics and tracing. The inherited methods receive the job's name,
 * and treat a run that is due as an overdue deadline.
 */
public interface JobListener extends ProcessListener {

  /** Called on the active instance when it has taken over, and when the job's state has changed. */
  default void statusChanged(JobStatus status) {}

  /** Called when a run has succeeded. A run that throws is reported to {@link #failed}. */
  default void succeeded(JobCall call) {}
}
