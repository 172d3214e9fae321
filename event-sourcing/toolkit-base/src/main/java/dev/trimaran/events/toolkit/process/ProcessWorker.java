package dev.trimaran.events.toolkit.process;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.decider.CommandHandler;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.reset.EventStoreResets;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.subscription.Subscription;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Runs the processes of one {@link ProcessDefinition}. A process is one instance of a process
 * manager. Any number of workers can run, in any number of application instances. The worker that
 * holds a lease is active, and the others are on standby.
 *
 * <p>Expired deadlines and events are delivered in time order, even after the worker has been down.
 * If a deadline was due before an event was recorded, the deadline is delivered first.
 */
public final class ProcessWorker<S, E> implements AutoCloseable {

  /** How long a started worker waits for events before it checks the deadlines. */
  private static final Duration POLL_TIMEOUT = Duration.ofMillis(250);

  private static final System.Logger LOG = System.getLogger(ProcessWorker.class.getName());

  private final ProcessDefinition<S, E> definition;
  private final Lock lock = new ReentrantLock();
  private final EventLog log;
  private final InstantSource clock;
  private final Dispatcher<S, E> dispatcher;
  private final WorkerLease lease;
  private final EventQuery query;
  private long position;

  /** The position after the last event in the log, as of the last page read. */
  private long end;

  private final List<ProcessListener> listeners = new CopyOnWriteArrayList<>();
  private boolean hasReported;

  /**
   * Whether this worker's in-memory state is valid. It is false if the last iteration did not
   * complete. The next iteration then restores the state from the saved progress.
   */
  private boolean upToDate;

  private volatile @Nullable RuntimeException failure;
  private volatile @Nullable Thread thread;
  private volatile boolean closed;

  private final Suspension suspension = new Suspension();
  private volatile boolean suspended;
  private long resetNumber = EventStoreResets.count();

  /**
   * Creates a worker, which does nothing until it is started.
   *
   * @param clock the clock used for deadlines and the lease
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
    this.definition = definition;
    this.log = log;
    this.clock = clock;
    this.dispatcher =
        new Dispatcher<>(definition, events, new ProcessRunner<>(definition, log, handler));
    this.lease =
        new WorkerLease(log, "process:" + definition.name(), definition.lease(), clock, () -> 0);
    this.query =
        new EventQuery(
            List.of(
                new EventQuery.Item(
                    definition.events().stream()
                        .flatMap(type -> events.typesOf(type).stream())
                        .distinct()
                        .toList(),
                    List.of())));
  }

  // ---- background thread

  /** Starts the worker on a virtual thread, where it runs until it is closed. */
  public ProcessWorker<S, E> start() {
    lock.lock();
    try {
      Checks.argument(thread == null, "this worker has already been started");
      Checks.argument(!closed, "this worker is closed: create another with EventStore.worker");
      startThread();
      EventStoreResets.register(suspension);
      return this;
    } finally {
      lock.unlock();
    }
  }

  private void startThread() {
    thread = Thread.ofVirtual().name("process " + definition.name()).start(this::run);
  }

  private boolean isStopping() {
    return closed || suspended;
  }

  /** Returns whether {@link #start} has been called. */
  public boolean isStarted() {
    return thread != null;
  }

  /** Returns the name of this worker's {@link ProcessDefinition}. */
  public String name() {
    return definition.name();
  }

  private void run() {
    int failed = 0;
    while (!isStopping()) {
      try {
        if (!runOnce(POLL_TIMEOUT) && !isAtWork()) {
          // Try to acquire the lease often even if the lease duration is long, because the active
          // worker can release the lease at any time.
          Thread.sleep(
              Collections.min(List.of(definition.lease(), ProcessDefinition.LEASE)).dividedBy(4));
        }
        failed = 0;
        failure = null;
      } catch (InterruptedException e) {
        return;
      } catch (RuntimeException e) {
        failure = e;
        if (!isStopping()) { // stopThread() interrupts the current iteration
          failed(e);
        }
        if (isStopping() || !pause(Backoff.FOREVER.pause(++failed))) {
          return;
        }
      } catch (Error e) {
        try {
          release();
        } finally {
          failure =
              new IllegalStateException(
                  "the worker has stopped after a fatal error and must be replaced: " + e, e);
          failed(e);
        }
        throw e;
      }
    }
  }

  private static boolean pause(Duration time) {
    try {
      Thread.sleep(time);
      return true;
    } catch (InterruptedException e) {
      return false;
    }
  }

  /**
   * Returns the reason why a started worker currently cannot make progress, or why one of its
   * processes is stuck. Returns an empty value if there is no failure.
   *
   * <p>If the worker itself fails, it retries automatically. The exception is an {@link Error},
   * which stops the worker and lets another worker take over immediately. A {@linkplain #stuck
   * stuck} process is not retried automatically; call {@link #retry}.
   */
  public Optional<RuntimeException> failure() {
    RuntimeException workerFailure = failure;
    Stuck firstStuck = dispatcher.stuckProcesses().first();
    return workerFailure != null || firstStuck == null
        ? Optional.ofNullable(workerFailure)
        : Optional.of(
            new IllegalStateException(
                "process %s of %s is stuck; fix the cause and retry the process: %s"
                    .formatted(firstStuck.key(), definition.name(), firstStuck.reason())));
  }

  /**
   * Sets a listener that is called on the worker's thread whenever a process gets {@linkplain
   * #stuck stuck}. The worker also logs stuck processes.
   */
  public ProcessWorker<S, E> onStuck(Consumer<? super Stuck> listener) {
    dispatcher.stuckProcesses().listener(listener);
    return this;
  }

  /** Adds a listener that is notified of this worker's progress and failures. */
  public ProcessWorker<S, E> reportingTo(ProcessListener listener) {
    listeners.add(listener);
    dispatcher.stuckProcesses().failureListener(this::failed);
    return this;
  }

  private void failed(Throwable reason) {
    report(listeners, listener -> listener.failed(definition.name(), reason));
  }

  private void reportProgress(int events) {
    hasReported = true;
    int stuck = dispatcher.stuckProcesses().all().size();
    long behind = Math.max(0, end - position);
    report(listeners, listener -> listener.progressed(definition.name(), events, behind, stuck));
  }

  private void reportEnded() {
    if (hasReported) {
      hasReported = false;
      report(listeners, listener -> listener.ended(definition.name()));
    }
  }

  static void report(List<? extends ProcessListener> listeners, Consumer<ProcessListener> call) {
    for (ProcessListener listener : listeners) {
      try {
        call.accept(listener);
      } catch (RuntimeException e) {
        LOG.log(System.Logger.Level.WARNING, "a process or handler listener threw an exception", e);
      }
    }
  }

  /**
   * Stops the worker's thread, if it was started, and releases the lease so that another worker can
   * take over immediately.
   */
  @Override
  public void close() {
    closed = true;
    EventStoreResets.unregister(suspension);
    stopThread();
    release();
  }

  private void stopThread() {
    Thread running = thread;
    if (running != null) {
      running.interrupt();
      boolean interrupted = false;
      while (running.isAlive()) {
        try {
          running.join();
        } catch (InterruptedException e) {
          interrupted = true;
        }
      }
      if (interrupted) {
        Thread.currentThread().interrupt();
      }
    }
  }

  private void release() {
    lock.lock();
    try {
      clearAfterReset();
      reportEnded();
      try {
        lease.release();
      } catch (EventLogException e) {
        failure = e; // Another worker takes over when the lease expires.
      }
    } finally {
      lock.unlock();
    }
  }

  // ---- resets by a test cluster

  private void clearAfterReset() {
    long latest = EventStoreResets.latest(log::endpoints).number();
    if (latest > resetNumber) {
      resetNumber = latest;
      lease.clear();
      dispatcher.clear();
      end = 0;
      failure = null;
    }
  }

  /** Keeps the commands of one test's processes out of the next test's store. */
  private final class Suspension implements EventStoreResets.Worker {

    @Override
    public List<String> endpoints() {
      return log.endpoints();
    }

    @Override
    public void suspend() {
      suspended = true;
      stopThread();
    }

    @Override
    public void resume() {
      lock.lock();
      try {
        if (!closed) {
          // The worker recovers now, so that its requests do not race with those of the test.
          runOnce(Duration.ZERO);
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      } catch (RuntimeException e) {
        failure = e;
      } finally {
        suspended = false;
        startThread();
        lock.unlock();
      }
    }
  }

  // ---- a single iteration

  /**
   * Runs one iteration: processes new events and due deadlines, or waits for them.
   *
   * @param timeout the maximum time to wait
   * @return whether the worker advanced in the log or delivered a deadline; always false while
   *     another worker is active
   * @throws EventLogException if the store is unavailable; the next call resumes the work
   */
  public boolean runOnce(Duration timeout) throws InterruptedException {
    lock.lock();
    try {
      clearAfterReset();
      if (!lease.isHeld()) {
        upToDate = false;
        if (!lease.claim()) {
          reportEnded();
          return false;
        }
      }
      recover();
      upToDate = false;
      Page page = new Subscription(log, query, position).next(untilDue(timeout));
      for (RecordedEvent event : page.events()) {
        dispatcher.deliverExpiredDeadlines(event.created(), position);
        dispatcher.deliver(event, null);
      }
      boolean advanced = page.next() > position;
      position = page.next();
      end = Math.max(end, page.last() + 1);
      boolean expired = page.end() && dispatcher.deliverExpiredDeadlines(clock.instant(), position);
      if (expired || !page.events().isEmpty() || lease.isRenewalDue()) {
        save();
      }
      upToDate = true;
      reportProgress(page.events().size());
      return advanced || expired;
    } finally {
      lock.unlock();
    }
  }

  /** Returns whether this worker is the active worker rather than a standby. */
  public boolean isActive() {
    lock.lock();
    try {
      return lease.isHeld();
    } finally {
      lock.unlock();
    }
  }

  /** Same as {@link #isActive}. */
  public boolean isAtWork() {
    return isActive();
  }

  private Duration untilDue(Duration timeout) {
    Instant first = dispatcher.timers().earliestDueTime();
    if (first == null) {
      return timeout;
    }
    Duration remaining = Duration.between(clock.instant(), first);
    return remaining.isNegative()
        ? Duration.ZERO
        : remaining.compareTo(timeout) < 0 ? remaining : timeout;
  }

  /** Recovers from the saved progress, unless this worker's in-memory state is up to date. */
  private void recover() {
    if (upToDate) {
      return;
    }
    ProcessProgress progress = lease.progress();
    position = progress.position();
    dispatcher.recover(progress);
    upToDate = true;
  }

  /**
   * Saves the progress. Call this method only after all commands that the processes have sent so
   * far have been executed.
   */
  private void save() {
    lease.write(dispatcher.progress(lease.progress(), position));
  }

  // ---- stuck processes

  /**
   * Returns the stuck processes. A process is stuck when it has failed to handle an input, such as
   * an event or an expired deadline. It then receives no further inputs until it is {@linkplain
   * #retry retried}.
   *
   * <p>A process is also stuck if it exceeds its {@link ProcessLimits}, or if it reacts to rejected
   * commands 100 times with commands that are also rejected. The worker makes no progress once more
   * than 1,000 processes would be stuck.
   */
  public List<Stuck> stuck() {
    lock.lock();
    try {
      clearAfterReset();
      return dispatcher.stuckProcesses().all();
    } finally {
      lock.unlock();
    }
  }

  /**
   * Retries a stuck process by delivering, in order, all inputs that it has missed. Call this
   * method on the {@linkplain #isAtWork active} worker.
   *
   * @param key the {@link Stuck#key} of the process
   * @return whether the process is running again
   * @throws EventLogException if the store is unavailable; the process then remains stuck
   */
  public boolean retry(String key) {
    lock.lock();
    try {
      clearAfterReset();
      if (!lease.isHeld()) {
        return false;
      }
      recover();
      StuckProcesses stuckProcesses = dispatcher.stuckProcesses();
      Stuck stuck = stuckProcesses.remove(key);
      if (stuck == null) {
        return false;
      }
      upToDate = false;
      try {
        deliverMissed(stuck);
        save();
        upToDate = true;
      } finally {
        if (!upToDate) {
          stuckProcesses.restore(stuck);
        }
      }
      return !stuckProcesses.contains(key);
    } finally {
      lock.unlock();
    }
  }

  private void deliverMissed(Stuck stuck) {
    String key = stuck.key();
    long from = stuck.position();
    if (!key.startsWith("stream:")) {
      dispatcher.resume(key, from, from);
    }
    while (from < position) {
      Page page = log.read(Read.matching(query).upToDate().from(from));
      for (RecordedEvent event : page.events()) {
        if (event.position() < position) {
          dispatcher.deliverExpiredDeadlines(event.created(), position);
          dispatcher.deliver(event, key);
        }
      }
      from = page.end() ? position : page.next();
    }
  }
}
