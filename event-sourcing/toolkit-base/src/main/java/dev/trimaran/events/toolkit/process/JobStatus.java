package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.process.schedule.JobState;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The state of a scheduled job.
 *
 * @param schedule the rate, such as {@code every PT1H}, or the cron expression and its zone
 * @param nextRun the first period that has neither begun nor been skipped. It is in the past if the
 *     job is late
 * @param requested whether an operator has requested a run that has not begun
 * @param lastRun the run that began last
 * @param lastSuccess when a run last succeeded
 */
public record JobStatus(
    String name,
    String schedule,
    Optional<Instant> nextRun,
    boolean requested,
    Optional<Run> lastRun,
    Optional<Instant> lastSuccess) {

  /** How a run has ended. */
  public enum Outcome {
    /** The run is in progress, or its instance has stopped and the next instance will repeat it. */
    UNFINISHED,

    /**
     * The last attempt has failed. Later runs wait until a retry succeeds or the run is skipped.
     */
    STUCK,

    SUCCEEDED,
    SKIPPED
  }

  /**
   * One run with all its attempts.
   *
   * @param period see {@link JobCall#period}
   * @param started when the first attempt began
   * @param failure the error of a {@linkplain Outcome#STUCK stuck} run
   */
  public record Run(
      Instant period,
      Outcome outcome,
      Instant started,
      Optional<Instant> finished,
      Optional<String> failure) {}

  static JobStatus of(String name, JobState state, List<StoredBacklog> stuck) {
    return new JobStatus(
        name,
        state.schedule(),
        state.nextRun(),
        state.request() != null,
        Optional.ofNullable(state.run()).map(run -> describe(run, stuck)),
        Optional.ofNullable(state.lastSuccess()));
  }

  private static Run describe(JobState.Run run, List<StoredBacklog> stuck) {
    if (run.finished() != null) {
      Outcome outcome = run.wasSkipped() ? Outcome.SKIPPED : Outcome.SUCCEEDED;
      return new Run(
          run.period(), outcome, run.started(), Optional.of(run.finished()), Optional.empty());
    }
    // The checkpoint follows the state, so it can still have the failure of an earlier run.
    Optional<String> failure =
        stuck.stream()
            .filter(each -> each.input().equals(run.key().toString()))
            .findFirst()
            .map(StoredBacklog::reason);
    Outcome outcome = failure.isPresent() ? Outcome.STUCK : Outcome.UNFINISHED;
    return new Run(run.period(), outcome, run.started(), Optional.empty(), failure);
  }
}
