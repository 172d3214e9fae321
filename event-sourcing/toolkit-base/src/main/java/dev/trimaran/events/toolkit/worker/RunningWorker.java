package dev.trimaran.events.toolkit.worker;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.reset.EventStoreResets;
import dev.trimaran.events.toolkit.worker.core.WorkerInput;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.LongConsumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A worker as the application holds it. When a test resets the event store, this class replaces the
 * worker, so that nothing of one test reaches the next test's store.
 */
public final class RunningWorker {
  private static final Duration JOIN_TIMEOUT = Duration.ofSeconds(30);

  /** The workers that have not been closed, for {@link TimeLapse}. Guarded by itself. */
  private static final Set<RunningWorker> OPEN = Collections.newSetFromMap(new WeakHashMap<>());

  private final EventLog log;
  private final Supplier<Optional<? extends Throwable>> failure;
  private final LongFunction<Worker> factory;
  private final Lock lock = new ReentrantLock();
  private volatile long resetNumber = EventStoreResets.count();
  private volatile WorkerRunner runner;
  private volatile boolean isStarted;
  private volatile boolean isClosed;
  private volatile @Nullable Suspension suspension;

  /**
   * Creates a worker without threads.
   *
   * @param factory creates the worker, given the number of events that the latest reset has kept
   * @param failure returns the failure as the application sees it
   */
  public RunningWorker(
      EventLog log, LongFunction<Worker> factory, Supplier<Optional<? extends Throwable>> failure) {
    this.failure = failure;
    this.log = log;
    this.factory = factory;
    this.runner = new WorkerRunner(factory.apply(latestReset().awaitEvents()));
    synchronized (OPEN) {
      OPEN.add(this);
    }
  }

  static List<RunningWorker> of(EventLog log) {
    synchronized (OPEN) {
      return OPEN.stream().filter(each -> each.log.equals(log)).toList();
    }
  }

  Optional<? extends Throwable> failure() {
    return failure.get();
  }

  private EventStoreResets.Reset latestReset() {
    return EventStoreResets.latest(log::endpoints);
  }

  /** Returns a number that increases whenever a test cluster resets the given log. */
  public static long resetNumber(EventLog log) {
    return EventStoreResets.latest(log::endpoints).number();
  }

  private boolean wasReset() {
    return latestReset().number() > resetNumber;
  }

  /** Returns the current runner. */
  public WorkerRunner runner() {
    if (suspension == null && wasReset()) {
      replace(isStarted);
    }
    return runner;
  }

  /**
   * Replaces the worker during each reset instead of at its next use.
   *
   * @param afterReset runs before the reset ends, with the number of events that were kept
   */
  public void followResets(LongConsumer afterReset) {
    var registered = new Suspension(afterReset);
    suspension = registered;
    EventStoreResets.register(registered);
  }

  /** Continues in the background. */
  public void start(LongConsumer afterReset) {
    lock.lock();
    try {
      Checks.argument(!isStarted, "this worker has already been started");
      Checks.argument(!isClosed, "this worker is closed: create another with EventStore.worker");
      WorkerRunner current = runner();
      isStarted = true;
      current.start();
      followResets(afterReset);
    } finally {
      lock.unlock();
    }
  }

  public boolean isStarted() {
    return isStarted;
  }

  private void replace(boolean starts) {
    lock.lock();
    try {
      if (!isClosed && wasReset()) {
        EventStoreResets.Reset reset = latestReset();
        runner.close(false);
        var next = new WorkerRunner(factory.apply(reset.awaitEvents()));
        if (starts) {
          next.start();
        }
        runner = next;
        resetNumber = reset.number();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Prevents further calls, without waiting for the calls that are running. */
  public void beginClose() {
    synchronized (OPEN) {
      OPEN.remove(this);
    }
    lock.lock();
    try {
      isClosed = true;
      Optional.ofNullable(suspension).ifPresent(EventStoreResets::unregister);
      runner.accept(new WorkerInput.Close(!wasReset()));
    } finally {
      lock.unlock();
    }
  }

  /** Lets the running calls finish, saves the checkpoint and releases the lease. */
  public void close() {
    beginClose();
    runner.close(true);
  }

  private final class Suspension implements EventStoreResets.Worker {
    private final LongConsumer afterReset;
    private boolean isReplaced;

    Suspension(LongConsumer afterReset) {
      this.afterReset = afterReset;
    }

    @Override
    public List<String> endpoints() {
      return log.endpoints();
    }

    @Override
    public void suspend() {
      runner.close(false);
    }

    @Override
    public void discardData() {
      isReplaced = wasReset();
      replace(false);
      if (!isClosed) {
        runner.worker().adapter().discardStaleData();
      }
    }

    /** The worker recovers now, so that its requests do not race with those of the test. */
    @Override
    public void resume() {
      lock.lock();
      try {
        if (isReplaced && isStarted && !isClosed) {
          runner.start();
        }
      } finally {
        lock.unlock();
      }
      if (!isClosed) {
        runner.awaitJoined(JOIN_TIMEOUT);
        afterReset.accept(latestReset().awaitEvents());
      }
    }
  }
}
