package dev.trimaran.base.memory;

import dev.trimaran.base.memory.MemoryQueue.Line;
import dev.trimaran.base.memory.MemoryQueue.Request;
import dev.trimaran.base.memory.MemoryQueue.Waiter;
import dev.trimaran.base.memory.Policy.Stall;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.LongSupplier;

/**
 * Runs an account's {@link MemoryQueue} after each release, and its {@link Reclaimer} at each tick.
 * It schedules nothing while nobody waits or holds memory. This class is thread-safe.
 */
public final class MemoryGuard {

  /** Runs a task on another thread after a delay. */
  public interface Scheduler {
    void schedule(Duration delay, Runnable task);
  }

  private final LongSupplier nanoClock;
  private final Scheduler scheduler;
  final MemoryQueue queue = new MemoryQueue(this::wake);
  private final Reclaimer reclaimer;

  /** The requests for a pass since the running pass began. A task runs while this is positive. */
  private final AtomicInteger wakeUps = new AtomicInteger();

  private final AtomicBoolean isTickScheduled = new AtomicBoolean();
  private volatile boolean isTickDue;

  MemoryGuard(MemoryAccount account, LongSupplier nanoClock, Scheduler scheduler) {
    this.nanoClock = nanoClock;
    this.scheduler = scheduler;
    this.reclaimer = new Reclaimer(account, queue);
  }

  /** Waits in a line, until the request is granted or the line has stood still for the timeout. */
  public Waiter await(Line line, long bytes, Duration timeout, Request request) {
    Waiter waiter = queue.add(line, bytes, timeout, nanoClock.getAsLong(), request);
    scheduleTick();
    return waiter;
  }

  /** Starts to watch a holder for a stall, unless it holds nothing or is already watched. */
  public void watch(Holder holder, Stall stall) {
    if (holder.heldBytes() > 0 && !reclaimer.isWatched(holder)) {
      reclaimer.watch(holder, stall, nanoClock.getAsLong());
      scheduleTick();
    }
  }

  public void unwatch(Holder holder) {
    reclaimer.unwatch(holder);
  }

  /** Adds a holder that can last as long as its client likes, and so must yield to stored data. */
  public void addBorrower(Holder holder, Purpose purpose) {
    reclaimer.addBorrower(holder, purpose);
    scheduleTick();
  }

  public void removeBorrower(Holder holder) {
    reclaimer.removeBorrower(holder);
  }

  void released() {
    if (!queue.isEmpty()) {
      wake();
    }
  }

  private void scheduleTick() {
    if (!isTickScheduled.get() && isTickScheduled.compareAndSet(false, true)) {
      scheduler.schedule(
          Policy.TICK,
          () -> {
            isTickDue = true;
            if (wakeUps.getAndIncrement() == 0) {
              run();
            }
          });
    }
  }

  private void wake() {
    if (wakeUps.getAndIncrement() == 0) {
      scheduler.schedule(Duration.ZERO, this::run);
    }
  }

  private void run() {
    try {
      int seen;
      do {
        seen = wakeUps.get();
        pass();
      } while (!wakeUps.compareAndSet(seen, 0));
    } catch (RuntimeException e) {
      // A faulty callback must not stop the guard. The scheduler's thread reports the exception.
      wakeUps.set(0);
      isTickScheduled.set(false);
      scheduleTick();
      throw e;
    }
  }

  private void pass() {
    long nowNanos = nanoClock.getAsLong();
    queue.serve(nowNanos);
    if (isTickDue) {
      isTickDue = false;
      reclaimer.victims(nowNanos).forEach(Holder::evict);
      queue.expire(nowNanos);
      queue.serve(nowNanos);
      isTickScheduled.set(false);
      if (!queue.isEmpty() || !reclaimer.isEmpty()) {
        scheduleTick();
      }
    }
  }
}
