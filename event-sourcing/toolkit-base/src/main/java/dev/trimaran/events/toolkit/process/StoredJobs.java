package dev.trimaran.events.toolkit.process;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.process.schedule.JobLog;
import dev.trimaran.events.toolkit.process.schedule.JobState;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.UnaryOperator;

/**
 * Controls the jobs of a log. It changes their state itself, and leaves their checkpoints to {@link
 * LogAdmin}.
 */
record StoredJobs(LogAdmin workers) implements JobAdmin {

  private JobLog states(String name) {
    return new JobLog(new WorkerLog(workers.log(), WorkerLog.Kind.JOB, name));
  }

  private static IllegalArgumentException notStarted(String name) {
    return new IllegalArgumentException(
        "job " + name + " has no schedule in the log yet: start the application");
  }

  @Override
  public JobStatus job(String name) {
    List<StoredBacklog> stuck = workers.get(name).stuck();
    return JobStatus.of(name, states(name).read().orElseThrow(() -> notStarted(name)), stuck);
  }

  @Override
  public void runNow(String name) {
    change(name, state -> state.request(UUID.randomUUID()));
  }

  @Override
  public void skipRun(String name, Instant period) {
    change(name, state -> state.skip(period, Instant.now().truncatedTo(ChronoUnit.MILLIS)));
  }

  private void change(String name, UnaryOperator<JobState> change) {
    var _ = workers.get(name);
    states(name)
        .updateAndSignal(
            stored -> change.apply(stored.orElseThrow(() -> notStarted(name)).state()));
    workers.retryAll(name); // A stuck job would otherwise notice only at its next attempt.
  }

  @Override
  public Stuck skip(String name, String key) {
    Checks.argument(
        key.equals(name), "the key of a stuck run is the job's name, " + name + ", not " + key);
    return skipAll(name).stream()
        .findFirst()
        .orElseThrow(() -> new IllegalArgumentException("job " + name + " has no stuck run"));
  }

  @Override
  public List<Stuck> skipAll(String name) {
    List<Stuck> stuck = status(name).stuck();
    Optional<JobStatus.Run> run =
        job(name).lastRun().filter(last -> last.outcome() == JobStatus.Outcome.STUCK);
    run.ifPresent(failed -> skipRun(name, failed.period()));
    return run.isPresent() ? stuck : List.of();
  }

  @Override
  public void delete(String name) {
    workers.delete(name);
    states(name).delete();
  }

  @Override
  public List<WorkerStatus> list() {
    return workers.list();
  }

  @Override
  public WorkerStatus status(String name) {
    return workers.status(name);
  }

  @Override
  public Optional<Lag> lag(String name) {
    return workers.lag(name);
  }

  @Override
  public Stuck retry(String name, String key) {
    return workers.retry(name, key);
  }

  @Override
  public List<Stuck> retryAll(String name) {
    return workers.retryAll(name);
  }
}
