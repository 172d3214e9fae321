package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ProjectionReport;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.worker.RunningWorker;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.WorkerRunner;
import dev.trimaran.events.toolkit.worker.core.WorkerCore;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import java.util.function.Predicate;

/** A projection's worker as the application sees it. */
final class ProjectionRun implements RunningProjection {

  /** The interval at which {@link #await} polls the progress made by another instance. */
  private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** How long starting waits for the tables, and a test cluster's reset for the kept events. */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

  /** A single failure may only mean that two instances tried to start concurrently. */
  static final int START_ATTEMPTS = 3;

  /** The time that {@link #await} allows for its first read, even with a shorter timeout. */
  private static final long FIRST_READ_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

  private final RunningWorker running;
  private final SharedPosition stored = new SharedPosition(() -> adapter().storedPosition());

  /** See {@link RunningWorker} for the factory's argument. */
  ProjectionRun(EventLog log, LongFunction<ProjectionAdapter> factory) {
    running =
        new RunningWorker(
            log, restored -> factory.apply(restored).newWorker(WorkerClock.SYSTEM), this::failure);
  }

  private ProjectionAdapter adapter() {
    return (ProjectionAdapter) running.runner().worker().adapter();
  }

  /**
   * Starts the threads, and waits until the tables exist.
   *
   * @throws ProjectionException if the schema is invalid, in which case the run has been closed
   */
  ProjectionRun start() {
    running.start(this::catchUp);
    ProjectionAdapter adapter = adapter();
    try {
      if (!running
          .runner()
          .await(
              core ->
                  (core.hasJoined() && adapter.isReadable())
                      || adapter.failures >= START_ATTEMPTS
                      || core.failure().filter(Projector::isPermanent).isPresent(),
              START_TIMEOUT)) {
        adapter.lastFailure =
            new SQLTransientException(
                "the tables were not created within " + START_TIMEOUT.toSeconds() + " s");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    if (failure().orElse(null) instanceof ProjectionException reason && reason.isSchemaError()) {
      close();
      throw reason;
    }
    return this;
  }

  /** Creates the tables without starting a thread. If that fails, {@link #await} tries again. */
  ProjectionRun startInline() {
    running.followResets(this::catchUp);
    var adapter = (OwnedProjection) adapter();
    try {
      adapter.prepare();
      adapter.generations.current(adapter.projection);
    } catch (SQLException | ProjectionException e) {
      adapter.logger().log(Level.WARNING, adapter.label() + " failed and will be retried", e);
    }
    return this;
  }

  private void catchUp(long events) {
    long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
    try {
      while (!await(events - 1, Duration.ofMillis(100)) && failure().isEmpty()) {
        if (System.nanoTime() - deadline > 0) {
          throw new ProjectionException(
              "%s did not catch up within %s s after a reset; write fewer events before the tests"
                  .formatted(adapter().label(), START_TIMEOUT.toSeconds()));
        }
      }
    } catch (RuntimeException e) {
      adapter().lastFailure = e;
      adapter().logger().log(Level.WARNING, adapter().label() + " is not ready after a reset", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  @Override
  public boolean await(long position, Duration timeout) throws InterruptedException {
    adapter().log().checkCanAwait(position);
    long deadline = System.nanoTime() + Timeouts.clamp(timeout).toNanos();
    if (!running.isStarted()) {
      return applyInline(position, deadline);
    }
    ProjectionAdapter adapter = adapter();
    Predicate<WorkerCore> isReached =
        core -> core.handledBefore() > position && !adapter.hasLostHistory;
    Reached reached = positionWithin(Math.max(FIRST_READ_NANOS, deadline - System.nanoTime()));
    while (reached.position() <= position) {
      long remainingNanos = deadline - System.nanoTime();
      if (remainingNanos <= 0) {
        return false;
      }
      running.runner().await(isReached, Duration.ofNanos(Math.min(remainingNanos, POLL_NANOS)));
      reached = positionWithin(deadline - System.nanoTime());
    }
    try {
      return awaitRetry(position, reached, deadline);
    } catch (EventLogException e) {
      return false; // Only the log knows whether the event belongs to a quarantined stream.
    }
  }

  /** Waits while an event that the checkpoint has passed is in quarantine. */
  private boolean awaitRetry(long position, Reached passed, long deadline)
      throws InterruptedException {
    String stream =
        passed.obstacle(position, adapter().log()).map(Quarantined::stream).orElse(null);
    for (Reached now = passed; stream != null && !now.reflects(stream, position); ) {
      long remainingNanos = deadline - System.nanoTime();
      if (remainingNanos <= 0) {
        return false;
      }
      TimeUnit.NANOSECONDS.sleep(Math.min(remainingNanos, POLL_NANOS));
      now = positionWithin(deadline - System.nanoTime());
    }
    return true;
  }

  private Reached positionWithin(long timeoutNanos) throws InterruptedException {
    OptionalLong own = ownPosition();
    return own.isPresent()
        ? new Reached(own.getAsLong(), adapter().quarantined())
        : stored.read(timeoutNanos);
  }

  /** Returns the position if this instance has loaded the checkpoint. */
  private OptionalLong ownPosition() {
    long own = running.runner().worker().query(WorkerCore::handledBefore);
    return own < 0 ? OptionalLong.empty() : OptionalLong.of(adapter().hasLostHistory ? -1 : own);
  }

  private boolean applyInline(long position, long deadline) throws InterruptedException {
    for (int failures = 0; ; ) {
      WorkerRunner runner = running.runner();
      runner.await(
          core -> core.handledBefore() > position && !adapter().hasLostHistory,
          Duration.ofNanos(deadline - System.nanoTime()));
      if (position() > position) {
        var reached = new Reached(position(), adapter().quarantined());
        return reached.obstacle(position, adapter().log()).isEmpty();
      }
      boolean isLate = deadline - System.nanoTime() <= 0;
      Throwable failure = runner.worker().query(WorkerCore::failure).orElse(null);
      switch (failure) {
        case EventLogException e when e.kind() == EventLogException.Kind.UNAVAILABLE -> {}
        case RuntimeException e -> throw e;
        case Error e -> throw e;
        case SQLException e when isLate ->
            throw new ProjectionException(
                adapter().label() + " cannot continue: " + e.getMessage(), e);
        case null, default -> {}
      }
      if (isLate || (failure == null && hasStopped())) {
        return false;
      }
      adapter().waits.sleep(failure == null ? Duration.ZERO : Backoff.FOREVER.pause(++failures));
    }
  }

  /** A stop that was only loaded, and that this tenure has yet to try, has another class. */
  private boolean hasStopped() {
    return position() >= 0
        && adapter().stops.values().stream().anyMatch(ProjectionException.class::isInstance);
  }

  /**
   * Without a loaded checkpoint, returns the stored position, or -1 if that is unknown or invalid.
   */
  @Override
  public long position() {
    return ownPosition()
        .orElseGet(() -> running.isStarted() ? adapter().storedPosition().position() : -1);
  }

  @Override
  public Optional<Lag> lag() {
    return adapter().lag();
  }

  @Override
  public Optional<Throwable> failure() {
    ProjectionAdapter adapter = adapter();
    return running
        .runner()
        .worker()
        .failure()
        .or(() -> Optional.ofNullable(adapter.lastFailure))
        .or(adapter::superseded)
        .or(() -> adapter.defect(ownPosition().isPresent()));
  }

  /** Returns the report for the event store, which only the owner sends. */
  Optional<ProjectionReport> status() {
    ProjectionAdapter adapter = adapter();
    boolean isFailing = running.runner().worker().failure().isPresent() || !adapter.stops.isEmpty();
    long position =
        Math.max(
            adapter.reportedPosition, running.runner().worker().query(WorkerCore::handledBefore));
    return adapter.isStandby() || (position < 0 && !isFailing)
        ? Optional.empty()
        : Optional.of(
            new ProjectionReport(
                adapter.projection.name(),
                isFailing ? ProjectionReport.State.FAILING : ProjectionReport.State.RUNNING,
                position,
                adapter.quarantined().size()));
  }

  @Override
  public void close() {
    running.beginClose();
    adapter().waits.close();
    running.close();
  }
}
