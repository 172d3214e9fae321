package dev.trimaran.events.toolkit.worker;

import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.status.WorkerException;
import dev.trimaran.events.toolkit.worker.contention.ParallelCall;
import dev.trimaran.events.toolkit.worker.core.Activity;
import dev.trimaran.events.toolkit.worker.core.Notice;
import dev.trimaran.events.toolkit.worker.core.Result;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.core.Task;
import dev.trimaran.events.toolkit.worker.core.WorkerCore;
import dev.trimaran.events.toolkit.worker.core.WorkerEffect;
import dev.trimaran.events.toolkit.worker.core.WorkerInput;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Connects a {@link WorkerCore} to an {@link Adapter}. It is thread-safe, but has no thread: the
 * caller takes its jobs and runs them, in any order and on any thread.
 */
public final class Worker {
  private static final long MAX_WAIT_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

  /** Work that may block, and never throws. */
  public interface Job {
    /** Runs the job. If it waits for new events, it waits at most for the given time. */
    void run(long maxWaitMs);

    /** Returns whether the job reads new events or waits for them. A worker always has one more. */
    default boolean followsLog() {
      return false;
    }
  }

  private record Waiter(BooleanSupplier condition, Condition signal) {}

  private final Adapter adapter;
  private final Settings settings;
  private final WorkerClock clock;
  private final Set<String> abandonedKeys;
  private final Reports reports;
  private final PersonalData personalData;

  /** Guards the following fields. */
  private final Lock lock = new ReentrantLock();

  private final List<Waiter> waiters = new ArrayList<>();
  private final WorkerCore core;
  private final Deque<Job> jobs = new ArrayDeque<>();
  private final Map<Long, TaskJob> tasks = new LinkedHashMap<>();

  /**
   * The notices that have not been delivered completely. While there is one, a job delivers them.
   */
  private final Deque<Notice> notices = new ArrayDeque<>();

  private long deliveredNotices;
  private @Nullable Thread notifier;
  private volatile Adapter.@Nullable Session session;

  /** Creates a worker, which begins with its first input. See {@link CallMonitor} for the keys. */
  public Worker(Adapter adapter, WorkerClock clock, Set<String> abandonedKeys) {
    this.adapter = adapter;
    this.settings = adapter.settings();
    this.clock = clock;
    this.abandonedKeys = abandonedKeys;
    this.reports = new Reports(adapter, clock);
    this.personalData =
        new PersonalData(adapter.log(), settings.types(), adapter.declaresSubjects(), clock);
    this.core = new WorkerCore(settings);
  }

  public Adapter adapter() {
    return adapter;
  }

  WorkerClock clock() {
    return clock;
  }

  /** Reads the core's state. */
  public <T extends @Nullable Object> T query(Function<WorkerCore, T> query) {
    lock.lock();
    try {
      return query.apply(core);
    } finally {
      lock.unlock();
    }
  }

  /** Returns why the worker has stopped, hangs, or cannot use the log or the database. */
  public Optional<Throwable> failure() {
    return query(state -> reports.hangFailure(state.hung()).or(state::failure));
  }

  /** Removes a job that is ready to run. Unless {@code followsLog} is set, such jobs are left. */
  public @Nullable Job take(boolean followsLog) {
    lock.lock();
    try {
      for (Iterator<Job> each = jobs.iterator(); each.hasNext(); ) {
        Job job = each.next();
        if (followsLog || !job.followsLog()) {
          each.remove();
          return job;
        }
      }
      return null;
    } finally {
      lock.unlock();
    }
  }

  /** Reports that time has passed. */
  public void tick() {
    lock.lock();
    try {
      List<Activity> running =
          tasks.values().stream()
              .map(job -> job.monitor.activity(job.id))
              .filter(Objects::nonNull)
              .toList();
      accept(new WorkerInput.Tick(running, Set.copyOf(abandonedKeys)));
    } finally {
      lock.unlock();
    }
  }

  /** Passes an input to the core. */
  public void accept(WorkerInput input) {
    lock.lock();
    try {
      if (input instanceof WorkerInput.Done done) {
        tasks.remove(done.task());
      }
      for (WorkerEffect effect : core.step(input, clock.nowMs(), clock.wallUs())) {
        switch (effect) {
          case WorkerEffect.Start(long id, Task task) ->
              start(new TaskJob(id, task, new CallMonitor(clock, abandonedKeys, personalData)));
          case WorkerEffect.Cancel(long id) -> cancel(id);
          case WorkerEffect.TimeOut(Activity call) -> timeOut(call);
          case Notice notice -> enqueue(notice);
        }
      }
      // Waking a waiting thread after each call would cost more than the call.
      if (!(input instanceof WorkerInput.Done done && done.result() instanceof Result.Called)) {
        signalWaiters();
      }
    } finally {
      lock.unlock();
    }
  }

  /** Runs a call's report to the listeners later, because listeners may wait for the worker. */
  public void post(Runnable report) {
    lock.lock();
    try {
      enqueue(new Notice.FromCall(report));
    } finally {
      lock.unlock();
    }
  }

  private void start(TaskJob job) {
    tasks.put(job.id, job);
    jobs.add(job);
  }

  private void cancel(long id) {
    TaskJob job = Objects.requireNonNull(tasks.remove(id));
    Runnable abort = job.monitor.abandon();
    if (!jobs.remove(job)) {
      jobs.add(_ -> reports.guard(abort::run));
    }
  }

  private void timeOut(Activity call) {
    TaskJob job = Objects.requireNonNull(tasks.get(call.task()));
    CallMonitor next = job.monitor.timeOut(call, settings.callTimeoutMs());
    if (next != null) {
      cancel(job.id);
      start(new TaskJob(job.id, job.task, next));
    }
  }

  private void enqueue(Notice notice) {
    if (notice instanceof Notice.Ended) {
      Adapter.Session ended = Objects.requireNonNull(session);
      jobs.add(_ -> reports.guard(ended::close));
    }
    if (notices.isEmpty()) {
      jobs.add(_ -> deliverNotices());
    }
    notices.add(notice);
  }

  /** Listeners run without the lock, so that they can be slow, and can call the worker. */
  private void deliverNotices() {
    lock.lock();
    try {
      notifier = Thread.currentThread();
      while (!notices.isEmpty()) {
        Notice notice = notices.element();
        lock.unlock();
        try {
          reports.deliver(notice);
        } finally {
          lock.lock();
        }
        notices.remove();
        deliveredNotices++;
        signalWaiters();
      }
      notifier = null;
    } finally {
      lock.unlock();
    }
  }

  /** Waits until a condition holds, and then until the listeners know of everything before that. */
  boolean await(Predicate<WorkerCore> condition, Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + Timeouts.clamp(timeout).toNanos();
    lock.lock();
    try {
      if (!awaitUntil(() -> condition.test(core), deadline)) {
        return false;
      }
      long count = deliveredNotices + notices.size();
      awaitUntil(
          () -> deliveredNotices >= count || Thread.currentThread().equals(notifier), deadline);
      return true;
    } finally {
      lock.unlock();
    }
  }

  private boolean awaitUntil(BooleanSupplier condition, long deadline) throws InterruptedException {
    var waiter = new Waiter(condition, lock.newCondition());
    waiters.add(waiter);
    try {
      while (!condition.getAsBoolean()) {
        long remaining = deadline - System.nanoTime();
        if (remaining <= 0) {
          return false;
        }
        var _ = waiter.signal.awaitNanos(Math.min(remaining, MAX_WAIT_NANOS));
      }
      return true;
    } finally {
      waiters.remove(waiter);
    }
  }

  /** Testing a condition here costs far less than waking its thread in vain. */
  private void signalWaiters() {
    for (Waiter waiter : waiters) {
      if (waiter.condition.getAsBoolean()) {
        waiter.signal.signal();
      }
    }
  }

  private final class TaskJob implements Job {
    final long id;
    final Task task;
    final CallMonitor monitor;
    private final Adapter.@Nullable Session own = session;

    TaskJob(long id, Task task, CallMonitor monitor) {
      this.id = id;
      this.task = task;
      this.monitor = monitor;
    }

    @Override
    public boolean followsLog() {
      return task instanceof Task.Fetch || task instanceof Task.Await;
    }

    @Override
    public void run(long maxWaitMs) {
      Result result;
      try {
        result =
            monitor.attach(followsLog() || !settings.isTransactional())
                ? execute(maxWaitMs)
                : Result.REJECTED;
      } catch (WorkerException e) {
        result = new Result.Failed(e, Result.Recovery.STOP);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        result = interrupted(e);
      } catch (Exception e) {
        result = new Result.Failed(e, Result.Recovery.REPEAT);
      } catch (Error e) {
        result = new Result.Failed(e, Result.Recovery.RESIGN);
      }
      if (monitor.detach()) {
        accept(new WorkerInput.Done(id, result));
      }
    }

    /**
     * A stop interrupts the tasks that wait, and the core repeats them if they return no value. For
     * a claim or a save, {@code OK} would mean that the lease was written.
     */
    private Result interrupted(InterruptedException cause) {
      boolean waits = followsLog() || task instanceof Task.Load || task instanceof Task.Commit;
      return waits ? Result.OK : new Result.Failed(cause, Result.Recovery.REPEAT);
    }

    private Result execute(long maxWaitMs) throws Exception {
      return switch (task) {
        case Task.Observe() -> adapter.observe();
        case Task.Announce() -> {
          adapter.announce();
          yield Result.OK;
        }
        case Task.Claim() -> {
          session = adapter.claim();
          yield session == null ? Result.REJECTED : Result.OK;
        }
        case Task.Release() -> {
          adapter.release();
          yield Result.OK;
        }
        case Task.Await(long position, long timeoutMs) -> {
          long waitMs = Math.min(timeoutMs, maxWaitMs);
          if (waitMs > 0) {
            adapter.await(position, Duration.ofMillis(waitMs));
          }
          yield Result.OK;
        }
        case Task.Poll(boolean readsRequests) -> session().poll(readsRequests);
        case Task.Save save -> session().save(save, reports.describe(save.hung()));
        case Task.Load() -> session().load(monitor);
        case Task.Fetch fetch -> session().fetch(fetch, monitor);
        // Only a thread of its own lets a call wait for other calls.
        case Task.Call call when settings.concurrency() > 1 && maxWaitMs == Settings.NEVER ->
            ParallelCall.run(monitor, () -> session().deliver(call, monitor));
        case Task.Delivery delivery -> session().deliver(delivery, monitor);
      };
    }

    private Adapter.Session session() {
      return Objects.requireNonNull(own, "the task needs the lease");
    }
  }
}
