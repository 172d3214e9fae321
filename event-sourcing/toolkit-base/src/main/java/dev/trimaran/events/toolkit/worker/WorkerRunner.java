package dev.trimaran.events.toolkit.worker;

import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.core.WorkerCore;
import dev.trimaran.events.toolkit.worker.core.WorkerInput;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Runs a worker's jobs: on the threads that wait for it, or after {@link #start} in the background.
 * The runner uses platform threads, because virtual threads are not preempted: an application that
 * keeps all carrier threads busy would delay the renewals of the lease.
 */
public final class WorkerRunner {
  private static final long MAX_TICK_MS = 50;

  /**
   * How long closing waits for the threads. It is short, because a call may ignore its interrupt.
   */
  private static final Duration EXIT_TIMEOUT = Duration.ofSeconds(2);

  private final Worker worker;
  private final Set<Thread> threads = ConcurrentHashMap.newKeySet();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();

  /** Held by the caller that runs the jobs of a worker without threads. */
  private final Lock callerLock = new ReentrantLock();

  private volatile @Nullable ExecutorService pool;

  public WorkerRunner(Worker worker) {
    this.worker = worker;
  }

  public Worker worker() {
    return worker;
  }

  /** Continues in the background until the worker is closed. */
  public void start() {
    ClassLoader loader = Thread.currentThread().getContextClassLoader();
    ThreadFactory factory =
        Thread.ofPlatform()
            .daemon()
            .inheritInheritableThreadLocals(false)
            .name(worker.adapter().label().replace(' ', '-') + "-", 0)
            .factory();
    ExecutorService started =
        Executors.newCachedThreadPool(work -> {
          Thread thread = factory.newThread(work);
          thread.setContextClassLoader(loader);
          threads.removeIf(old -> old.getState() == Thread.State.TERMINATED);
          threads.add(thread);
          return thread;
        });
    pool = started;
    started.execute(() -> tickUntilClosed(started));
  }

  private void tickUntilClosed(ExecutorService started) {
    long tickMs = Math.clamp(worker.adapter().settings().leaseMs() / 12, 1, MAX_TICK_MS);
    while (!ended.isDone()) {
      worker.tick();
      dispatch(false);
      try {
        ended.get(tickMs, TimeUnit.MILLISECONDS);
      } catch (InterruptedException | ExecutionException | TimeoutException e) {
        // It is time for the next tick.
      }
    }
    started.shutdown();
  }

  /**
   * Hands the ready jobs to threads. If asked, it returns the first job, which saves a hand-off.
   */
  private Worker.@Nullable Job dispatch(boolean keepsOne) {
    ExecutorService started = pool;
    Worker.Job kept = keepsOne ? worker.take(true) : null;
    Worker.Job job = started == null ? null : worker.take(true);
    for (; started != null && job != null; job = worker.take(true)) {
      Worker.Job first = job;
      try {
        started.execute(() -> runAll(first));
      } catch (RejectedExecutionException e) {
        first.run(0); // The worker is closed, so this is a last report or cleanup.
      }
    }
    if (kept == null && worker.query(WorkerCore::isClosed)) {
      ended.complete(true);
    }
    return kept;
  }

  private void runAll(Worker.Job first) {
    for (Worker.Job job = first; job != null; job = dispatch(true)) {
      job.run(Settings.NEVER);
      var _ = Thread.interrupted();
    }
  }

  /** Passes an input to the worker. */
  public void accept(WorkerInput input) {
    worker.accept(input);
    dispatch(false);
  }

  /**
   * Waits until a condition holds, and returns false after the timeout. Without threads, the caller
   * runs the jobs, and this method also returns if the worker has failed or is a standby.
   */
  public boolean await(Predicate<WorkerCore> condition, Duration timeout)
      throws InterruptedException {
    if (pool != null) {
      return worker.await(condition, timeout);
    }
    long deadline = System.nanoTime() + Timeouts.clamp(timeout).toNanos();
    callerLock.lockInterruptibly();
    try {
      worker.accept(new WorkerInput.Wake());
      long pages = worker.query(WorkerCore::pages);
      do {
        runPending();
      } while (!worker.query(condition::test) && followLog(pages, deadline));
      worker.accept(new WorkerInput.Flush());
      runPending();
      return worker.query(condition::test);
    } finally {
      callerLock.unlock();
    }
  }

  /** Runs one read or wait. The first page is read even without time to wait. */
  private boolean followLog(long firstPage, long deadline) throws InterruptedException {
    if (Thread.interrupted()) {
      throw new InterruptedException("interrupted while waiting for events");
    }
    boolean hasRead = worker.query(WorkerCore::pages) > firstPage;
    long remainingMs = Math.ceilDiv(deadline - System.nanoTime(), 1_000_000);
    Worker.Job job = hasRead && remainingMs <= 0 ? null : worker.take(true);
    if (job != null) {
      job.run(hasRead ? remainingMs : 0);
    }
    return job != null;
  }

  /** The caller's interrupt is put aside, so that it cannot fail a call or a checkpoint. */
  private void runPending() {
    boolean isInterrupted = false;
    for (Worker.Job job = worker.take(false); job != null; job = worker.take(false)) {
      isInterrupted |= Thread.interrupted();
      job.run(0);
    }
    if (isInterrupted) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Waits until the lease holder knows of this instance's event types, or an attempt has failed.
   */
  public void awaitJoined(Duration timeout) {
    try {
      await(core -> core.hasJoined() || core.failure().isPresent() || core.isClosed(), timeout);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  public boolean isClosed() {
    return worker.query(WorkerCore::isClosed);
  }

  /** Closes the worker. It waits for that even if interrupted, unless the worker closes itself. */
  public void close(boolean isGraceful) {
    accept(new WorkerInput.Close(isGraceful));
    if (pool == null) {
      callerLock.lock();
      try {
        runPending();
      } finally {
        callerLock.unlock();
      }
    } else if (!threads.contains(Thread.currentThread())) {
      ended.join();
      long deadline = System.nanoTime() + EXIT_TIMEOUT.toNanos();
      try {
        worker.await(WorkerCore::isClosed, EXIT_TIMEOUT);
        for (Thread thread : threads) {
          TimeUnit.NANOSECONDS.timedJoin(thread, deadline - System.nanoTime());
        }
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
      }
    }
  }
}
