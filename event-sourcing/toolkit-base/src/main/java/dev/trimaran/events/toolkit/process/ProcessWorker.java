package dev.trimaran.events.toolkit.process;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.decider.CommandHandler;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.process.checkpoint.StartingPoint;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.status.WorkerException;
import dev.trimaran.events.toolkit.worker.RunningWorker;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.WorkerRunner;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.core.StoredBacklog;
import dev.trimaran.events.toolkit.worker.core.WorkerCore;
import dev.trimaran.events.toolkit.worker.core.WorkerInput;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Runs the processes of one {@link ProcessDefinition}. A process is one instance of a process
 * manager. Any number of workers can run, in any number of application instances. The worker that
 * holds a lease is active, and the others are on standby.
 *
 * <p>Expired deadlines and events are delivered in time order, even if the worker was down or busy.
 * A deadline can overtake an event only if the application's clock is ahead of the log's clock, or
 * if the event was stamped before the deadline but committed after it. While an event cannot be
 * read or routed, all deadlines after it wait, and so do the later inputs of their processes.
 *
 * <p>A command can store its events twice if the log loses acknowledged events, and another worker
 * takes over, while that command is running.
 */
public final class ProcessWorker<S, E> implements AutoCloseable {

  /**
   * How long starting waits for an unavailable log, and a test cluster's reset for the recovery.
   */
  private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(10);

  private final ProcessAdapter.Setup<S, E> setup;
  private final AtomicBoolean hasThreads = new AtomicBoolean();
  private final InstantSource clock;
  private final RunningWorker running;
  private volatile Consumer<? super Stuck> onStuck = _ -> {};

  /**
   * Creates a worker, which does nothing until it is started.
   *
   * @param clock the clock used for deadlines and the lease
   * @throws IllegalStateException if the definition lacks a {@linkplain ProcessDefinition#subject
   *     subject} that it must declare
   */
  public ProcessWorker(
      ProcessDefinition<S, E> definition,
      EventLog log,
      EventSerializer events,
      CommandHandler handler,
      InstantSource clock) {
    Checks.argument(
        !definition.events().isEmpty(),
        "the process definition must follow at least one event class: call"
            + " ProcessDefinition.follows");
    setup =
        new ProcessAdapter.Setup<>(
            definition,
            log,
            events,
            handler,
            new CopyOnWriteArrayList<>(),
            stuck -> onStuck.accept(stuck));
    this.clock = clock;
    WorkerClock clocks = WorkerClock.following(clock, hasThreads::get);
    running =
        new RunningWorker(
            log,
            restored -> new ProcessAdapter<>(setup, clocks, restored).newWorker(),
            this::failure);
  }

  /**
   * Starts the worker on daemon threads, where it runs until it is closed.
   *
   * @throws EventLogException if the definition starts {@linkplain ProcessDefinition#fromNow from
   *     now}, and that position cannot be stored
   * @throws WorkerException if the process manager is new, and needs {@link
   *     ProcessDefinition#fromNow} or {@link ProcessDefinition#fromStart}
   */
  public ProcessWorker<S, E> start() {
    if (setup.definition().startingPoint() == StartingPoint.NOW) {
      new ProcessAdapter<>(setup, WorkerClock.SYSTEM, 0).lease.prepare();
    }
    hasThreads.set(true);
    running.start(restored -> awaitRecovery());
    running.runner().awaitJoined(JOIN_TIMEOUT);
    if (running.runner().worker().query(WorkerCore::failure).orElse(null)
        instanceof WorkerException stopped) {
      close();
      throw stopped;
    }
    return this;
  }

  private void awaitRecovery() {
    WorkerRunner runner = running.runner();
    try {
      runner.await(core -> core.pages() > 0 || isBlocked(core), JOIN_TIMEOUT);
      flush(runner, JOIN_TIMEOUT);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private static boolean isBlocked(WorkerCore core) {
    return !core.isWorking() || core.failure().isPresent();
  }

  /** Waits until the progress so far is saved. A worker without threads has already done that. */
  private void flush(WorkerRunner runner, Duration timeout) throws InterruptedException {
    if (isStarted()) {
      long version = runner.worker().query(WorkerCore::version);
      runner.accept(new WorkerInput.Flush());
      runner.await(core -> core.isSaved(version) || isBlocked(core), timeout);
    }
  }

  /** Returns whether {@link #start} has been called. */
  public boolean isStarted() {
    return running.isStarted();
  }

  /** Returns the name of this worker's {@link ProcessDefinition}. */
  public String name() {
    return setup.definition().name();
  }

  /**
   * Returns why the worker currently cannot make progress, or why one of its processes is stuck.
   * The worker recovers from an outage automatically. A {@link WorkerException} means that it has
   * stopped or hangs. A {@linkplain #stuck stuck} process waits for {@link #retry}.
   */
  public Optional<RuntimeException> failure() {
    List<Stuck> stuck = stuck();
    String limit =
        stuck.size() < Settings.MAX_STUCK
            ? ""
            : stuck.size() + " processes are stuck, so the worker is paused and all others wait; ";
    return running
        .runner()
        .worker()
        .failure()
        .map(ProcessWorker::unchecked)
        .or(() ->
            stuck.stream()
                .findFirst()
                .map(first ->
                    new IllegalStateException(
                        "%sprocess %s of %s is stuck; fix the cause and retry the process: %s"
                            .formatted(limit, first.key(), name(), first.reason()))));
  }

  private static RuntimeException unchecked(Throwable failure) {
    return failure instanceof RuntimeException e ? e : new IllegalStateException(failure);
  }

  /**
   * Sets a listener that is called on one of the worker's threads whenever a process gets
   * {@linkplain #stuck stuck}. The worker also logs stuck processes.
   */
  public ProcessWorker<S, E> onStuck(Consumer<? super Stuck> listener) {
    onStuck = listener;
    return this;
  }

  /** Adds a listener that is notified of this worker's progress and failures. */
  public ProcessWorker<S, E> reportingTo(ProcessListener listener) {
    setup.listeners().add(listener);
    return this;
  }

  /** Stops the worker, and releases the lease so that another worker can take over immediately. */
  @Override
  public void close() {
    running.close();
  }

  /**
   * Runs one iteration on the calling thread: processes new events and due deadlines, or waits for
   * them. On a started worker, this method only waits for such an iteration.
   *
   * @param timeout the maximum time to wait
   * @return whether the worker advanced in the log or delivered a deadline; always false while
   *     another worker is active
   * @throws EventLogException if the store is unavailable; the next call resumes the work
   * @throws WorkerException if the worker has stopped
   */
  public boolean runOnce(Duration timeout) throws InterruptedException {
    setup.log().checkCanAwait(Long.MAX_VALUE);
    WorkerRunner runner = running.runner();
    long advances = runner.worker().query(WorkerCore::advances);
    long pages = runner.worker().query(WorkerCore::pages);
    if (isStarted()) {
      long nowUs = WorkerClock.micros(clock.instant());
      runner.await(
          core ->
              (core.pages() > pages + 1 && !core.isBusy())
                  || core.hasFinished(pages + 2, nowUs)
                  || isBlocked(core),
          JOIN_TIMEOUT);
    }
    runner.await(
        core -> (core.pages() > pages && core.advances() > advances) || isBlocked(core), timeout);
    throwFailure(runner);
    return runner.worker().query(WorkerCore::advances) > advances;
  }

  private static void throwFailure(WorkerRunner runner) {
    Optional<Throwable> failure = runner.worker().query(WorkerCore::failure);
    if (failure.isPresent()) {
      throw unchecked(failure.get());
    }
  }

  /** Returns whether this worker is the active worker rather than a standby. */
  public boolean isActive() {
    return running.runner().worker().query(WorkerCore::isActive);
  }

  /**
   * Measures the lag now, whichever instance is active. The result is empty if there is no
   * checkpoint, or if {@link WorkerAdmin#lag} is empty.
   *
   * @throws EventLogException if the log is unavailable
   */
  public Optional<Lag> lag() {
    return LogAdapter.lagOf(running.runner().worker());
  }

  /**
   * Returns the stuck processes if this worker is active. A process is stuck when it has failed to
   * handle an input, such as an event or an expired deadline. It then receives no further inputs
   * until it is {@linkplain #retry retried}. {@link WorkerAdmin} lists them on any instance.
   *
   * <p>A process is also stuck if it exceeds its {@link ProcessLimits}, or if it reacts to rejected
   * commands 100 times with commands that are also rejected. The worker pauses while 1,000
   * processes are stuck.
   */
  public List<Stuck> stuck() {
    return Stuck.explained(running.runner().worker().query(WorkerCore::backlogs));
  }

  /**
   * Retries a stuck process by delivering, in order, all inputs that it has missed. Call this
   * method on the {@linkplain #isActive active} worker, or use {@link WorkerAdmin} on any instance.
   *
   * @param key the {@link Stuck#key} of the process
   * @return whether the process is running again
   * @throws EventLogException if the store is unavailable; the worker later continues the retry
   */
  public boolean retry(String key) {
    WorkerRunner runner = running.runner();
    Predicate<StoredBacklog> isOwn = backlog -> backlog.key().equals(key);
    boolean wasStuck = retryMatching(runner, isOwn);
    return wasStuck
        && runner
            .worker()
            .query(core -> core.isWorking() && core.backlogs().stream().noneMatch(isOwn));
  }

  /**
   * Like {@link #retry}, but for all stuck processes together.
   *
   * @return the processes that are stuck afterward
   * @throws IllegalStateException if this worker is not active. {@link WorkerAdmin#retryAll} works
   *     on any instance
   */
  public List<Stuck> retryAll() {
    WorkerRunner runner = running.runner();
    retryMatching(runner, backlog -> true);
    throwFailure(runner);
    List<Stuck> stuck = stuck();
    if (!runner.worker().query(WorkerCore::isWorking)) {
      throw new IllegalStateException(
          "cannot retry the processes of "
              + name()
              + ", because this worker is not active: use WorkerAdmin.retryAll");
    }
    return stuck;
  }

  /** Retries the selected backlogs, and waits for the outcome. Returns false if there are none. */
  private boolean retryMatching(WorkerRunner runner, Predicate<StoredBacklog> isSelected) {
    setup.log().checkCanAwait(Long.MAX_VALUE);
    try {
      if (isStarted()) {
        runner.await(core -> core.handledBefore() >= 0 || isBlocked(core), Timeouts.MAX);
      }
      List<StoredBacklog> selected =
          runner.worker().query(WorkerCore::backlogs).stream().filter(isSelected).toList();
      if (selected.isEmpty()) {
        return false;
      }
      for (StoredBacklog each : selected) {
        runner.accept(new WorkerInput.Retry(each.key(), each.position(), each.input(), false));
      }
      runner.await(
          core ->
              isBlocked(core) || selected.stream().noneMatch(each -> core.isRetrying(each.key())),
          Timeouts.MAX);
      flush(runner, Timeouts.MAX);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    throwFailure(runner);
    return true;
  }
}
