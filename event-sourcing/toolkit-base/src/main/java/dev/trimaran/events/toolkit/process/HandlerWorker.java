package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.process.checkpoint.StoredStuck;
import dev.trimaran.events.toolkit.process.checkpoint.WorkerLog;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.status.WorkerException;
import dev.trimaran.events.toolkit.worker.RunningWorker;
import dev.trimaran.events.toolkit.worker.Worker;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.WorkerRunner;
import dev.trimaran.events.toolkit.worker.core.Settings;
import dev.trimaran.events.toolkit.worker.core.WorkerCore;
import dev.trimaran.events.toolkit.worker.core.WorkerInput;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * A running event handler. Among the application instances that run a handler with the same name,
 * the one that holds a lease is active, and the others are on standby.
 *
 * <p>Each event is delivered at least once, and in order within its stream. New events are
 * delivered one at a time, unless {@link HandlerBuilder#concurrency} is set. If a call fails, its
 * stream is <em>stuck</em>: the stream waits and is retried on another thread, while the other
 * streams continue. Calls for two different streams can therefore overlap.
 */
public final class HandlerWorker implements AutoCloseable {

  private static final long STANDBY_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

  private final HandlerDefinition definition;
  private final RunningWorker running;

  HandlerWorker(HandlerDefinition definition) {
    this.definition = definition;
    this.running =
        new RunningWorker(
            definition.streams().log(),
            restored -> new HandlerAdapter(definition, WorkerClock.SYSTEM, restored).newWorker(),
            this::failure);
  }

  private HandlerAdapter adapter() {
    return (HandlerAdapter) running.runner().worker().adapter();
  }

  HandlerWorker start(HandlerGroup group) {
    group.start(
        definition.streams(),
        running,
        () -> {
          adapter().lease.prepare();
          running.start(_ -> {});
        });
    return this;
  }

  /** Returns the handler's name. */
  public String name() {
    return definition.streams().name();
  }

  /** Returns whether this instance holds the lease, rather than being a standby. */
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
   * Waits until all events up to and including a log position have been handled or skipped, by any
   * instance, and the checkpoint records that.
   *
   * @return false if the timeout elapsed first, for example because a stream is stuck
   * @throws EventLogException if this instance is not active and cannot read the checkpoint
   */
  public boolean await(long position, Duration timeout) throws InterruptedException {
    definition.streams().log().checkCanAwait(position);
    long deadline = System.nanoTime() + Timeouts.clamp(timeout).toNanos();
    Supplier<Duration> remaining = () -> Duration.ofNanos(deadline - System.nanoTime());
    do {
      WorkerRunner runner = running.runner();
      if (runner.worker().query(WorkerCore::handledBefore) < 0) {
        if (adapter().storedHandledBefore() > position) {
          return true;
        }
        runner.await(
            core -> core.handledBefore() >= 0,
            Duration.ofNanos(Math.min(STANDBY_POLL_NANOS, deadline - System.nanoTime())));
      } else if (runner.await(
          core -> core.handledBefore() < 0 || core.handledBefore() > position, remaining.get())) {
        if (runner.worker().query(WorkerCore::savedBefore) <= position) {
          definition.streams().log().checkCanAwait(Long.MAX_VALUE); // The checkpoint is an append.
        }
        runner.accept(new WorkerInput.Flush());
        runner.await(
            core -> core.savedBefore() < 0 || core.savedBefore() > position, remaining.get());
        if (runner.worker().query(WorkerCore::savedBefore) > position) {
          return true;
        }
      }
    } while (remaining.get().isPositive());
    return false;
  }

  /**
   * Returns why this instance currently cannot use the log or, if it is active, why a stream is
   * stuck. A {@link WorkerException} means that the handler has stopped or hangs. {@link
   * WorkerAdmin} lists all stuck streams.
   */
  public Optional<Throwable> failure() {
    Worker worker = running.runner().worker();
    // Only the streams in the checkpoint can be retried or skipped.
    List<StoredStuck> stuck = WorkerLog.stuck(worker.query(WorkerCore::savedBacklogs));
    String summary =
        stuck.size() < Settings.MAX_STUCK
            ? " has a stuck stream; "
            : " has the maximum of "
                + Settings.MAX_STUCK
                + " stuck streams, and is paused until one of them recovers:"
                + " fix the cause or skip the failed events; ";
    return worker
        .failure()
        .or(() ->
            stuck.stream()
                .findFirst()
                .map(first ->
                    new IllegalStateException(
                        "handler "
                            + name()
                            + summary
                            + first.key()
                            + " failed with "
                            + first.reason())));
  }

  /**
   * Waits for the running calls, saves the checkpoint and releases the lease, so that a standby
   * continues without repeating an event. If the handler closes itself, this method does not wait.
   */
  @Override
  public void close() {
    running.close();
  }
}
