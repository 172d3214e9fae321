package dev.trimaran.client.session;

import dev.trimaran.client.api.Election;
import dev.trimaran.client.api.LockHandle;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.kv.Store;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A thread that repeats a step, survives its failures, and runs the user's code under a lock. */
public final class Worker implements AutoCloseable {
  private static final Logger LOG = LoggerFactory.getLogger(Worker.class);
  private static final Duration RETRY_PAUSE = Duration.ofSeconds(1);

  /** One round of a worker. */
  @FunctionalInterface
  public interface Step {
    void run(Worker worker) throws InterruptedException;
  }

  final Thread thread;
  private final String name;
  private final Duration timeout;
  private final CompletableFuture<Boolean> stopped = new CompletableFuture<>();
  private volatile @Nullable Throwable failure;

  /**
   * The lock of the running task. Guarded by this, so that a late loss cannot interrupt the next
   * task.
   */
  private @Nullable LockHandle held;

  Worker(String name, Step step, Duration timeout) {
    this.name = name;
    this.timeout = timeout;
    this.thread =
        Thread.ofPlatform().daemon().name("trimaran-" + name).unstarted(() -> repeat(step));
  }

  private void repeat(Step step) {
    Duration delay = Duration.ZERO;
    while (!isStopped()) {
      try {
        if (pause(delay)) {
          delay = Duration.ZERO;
          step.run(this);
        }
      } catch (InterruptedException _) {
        // Only close stops a worker, because the user's code can set or clear an interrupt.
      } catch (RuntimeException | Error e) {
        Throwable previous = failure;
        if (!isStopped() && (previous == null || previous.getClass() != e.getClass())) {
          LOG.warn("The {} cannot proceed, and keeps trying", name, e);
        }
        failure = e;
        delay = RETRY_PAUSE;
      }
    }
  }

  /** Records that the last failure is over. */
  public void recovered() {
    failure = null;
  }

  Optional<String> problem() {
    return Optional.ofNullable(failure)
        .filter(e -> !isStopped() && !(e instanceof TrimaranException known && known.isTransient()))
        .map(e -> "the " + name + " cannot proceed: " + e.getMessage());
  }

  /** Sleeps, and returns false as soon as the worker is closed. */
  public boolean pause(Duration duration) throws InterruptedException {
    return !Store.completes(stopped, duration.toNanos());
  }

  /**
   * Waits for a future, but not after the worker is closed. Returns whether the future is complete.
   */
  public boolean await(CompletableFuture<?> future, Duration wait) throws InterruptedException {
    var first = CompletableFuture.anyOf(future, stopped);
    try {
      Store.completes(first, TimeUnit.NANOSECONDS.convert(wait));
    } finally {
      first.complete(true);
    }
    return future.isDone();
  }

  public boolean isStopped() {
    return stopped.isDone();
  }

  /** Runs a task on the worker's own thread, and interrupts it if the lock is lost. */
  public void runHolding(LockHandle lock, Election.Task task) {
    hold(lock);
    try {
      lock.onLost(() -> interruptHolder(lock));
      if (lock.isHeld() && !isStopped()) {
        task.run(lock);
      }
    } catch (Exception | Error e) {
      boolean isInterrupt = e instanceof InterruptedException || thread.isInterrupted();
      if (!isInterrupt || lock.isHeld() && !isStopped()) {
        LOG.error("The task of the {} failed", name, e);
      }
    } finally {
      hold(null);
      var _ = Thread.interrupted();
    }
  }

  /** Returns whether a task is running and still holds its lock. */
  public synchronized boolean isHolding() {
    return held != null && held.isHeld();
  }

  private synchronized void hold(@Nullable LockHandle lock) {
    held = lock;
  }

  private synchronized void interruptHolder(LockHandle lock) {
    if (lock.equals(held)) {
      thread.interrupt();
    }
  }

  void stop() {
    if (!isStopped()) {
      stopped.complete(true);
      // A task that closes its own worker may finish its work.
      if (!thread.equals(Thread.currentThread())) {
        thread.interrupt();
      }
    }
  }

  @Override
  public void close() {
    stop();
    Workers.join(List.of(thread), timeout);
  }
}
