package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.status.WorkerException;
import dev.trimaran.events.toolkit.worker.RunningWorker;
import dev.trimaran.events.toolkit.worker.Worker;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.WorkerCore;
import java.time.InstantSource;
import java.util.Optional;

/**
 * A running scheduled job. Among the application instances that run a job with the same name, the
 * one that holds a lease is active, and the others are on standby.
 *
 * <p>A run that throws, or whose instance stops, is repeated with the same period and idempotency
 * key. Later periods wait for it, and then count as missed. An instance that was paused may finish
 * its run while its successor repeats it.
 *
 * <p>The schedule of the active instance applies. A changed schedule starts when its instance takes
 * over, after any period that the previous schedule has missed.
 */
public final class JobWorker implements AutoCloseable {

  private final WorkerLog streams;
  private final RunningWorker running;

  JobWorker(JobAdapter.Definition definition, InstantSource clock) {
    this.streams = definition.streams();
    WorkerClock clocks = WorkerClock.following(clock, () -> true);
    this.running =
        new RunningWorker(
            streams.log(),
            restored -> new JobAdapter(definition, clocks, restored).newWorker(),
            this::failure);
  }

  JobWorker start(HandlerGroup group) {
    group.start(
        streams,
        running,
        () -> {
          prepare();
          running.start(_ -> prepare());
        });
    return this;
  }

  private void prepare() {
    ((JobAdapter) running.runner().worker().adapter()).prepare();
  }

  /** Returns the job's name. */
  public String name() {
    return streams.name();
  }

  /** Returns whether this instance holds the lease, rather than being a standby. */
  public boolean isActive() {
    return running.runner().worker().query(WorkerCore::isActive);
  }

  /**
   * Reads the job's state, whichever instance is active.
   *
   * @throws EventLogException if the log is unavailable
   */
  public JobStatus status() {
    return WorkerAdmin.jobs(streams.log()).job(name());
  }

  /**
   * Measures how long a run has been due, whichever instance is active. The result is empty if the
   * job has been deleted.
   *
   * @throws EventLogException if the log is unavailable
   */
  public Optional<Lag> lag() {
    return LogAdapter.lagOf(running.runner().worker());
  }

  /**
   * Returns why this instance currently cannot use the log or, if it is active, why the run is
   * stuck. A {@link WorkerException} means that the job has stopped.
   */
  public Optional<Throwable> failure() {
    Worker worker = running.runner().worker();
    return worker
        .failure()
        .or(() ->
            Stuck.explained(worker.query(WorkerCore::savedBacklogs)).stream()
                .findFirst()
                .map(stuck ->
                    new IllegalStateException(
                        streams.label()
                            + " has a stuck run, which failed with "
                            + stuck.reason())));
  }

  /**
   * Waits for a run in progress, and releases the lease. If the job closes itself, this method does
   * not wait.
   */
  @Override
  public void close() {
    running.close();
  }
}
