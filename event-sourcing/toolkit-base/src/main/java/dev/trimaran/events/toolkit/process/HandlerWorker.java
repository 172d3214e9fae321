package dev.trimaran.events.toolkit.process;

import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.reset.EventStoreResets;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * A running event handler. Among the application instances that run a handler with the same name,
 * the one that holds a lease is active, and the others are on standby.
 *
 * <p>Each event is delivered at least once, and in order within its stream. New events are
 * delivered one at a time. If a call fails, its stream is <em>stuck</em>: the stream is set aside
 * and retried on a second thread, while the other streams continue. Calls for two different streams
 * can therefore overlap.
 */
public final class HandlerWorker implements AutoCloseable {

  private final HandlerGroup group;
  private final HandlerDefinition definition;
  private final Suspension suspension = new Suspension();
  private final CompletableFuture<Boolean> ended = new CompletableFuture<>();
  private volatile HandlerRun run;
  private volatile boolean closed;

  HandlerWorker(HandlerGroup group, HandlerDefinition definition) {
    this.group = group;
    this.definition = definition;
    this.run = new HandlerRun(definition, group.log);
  }

  HandlerWorker start() {
    synchronized (suspension) {
      group.add(this);
      try {
        run.prepare();
      } catch (RuntimeException e) {
        group.remove(this);
        throw e;
      }
      run.start();
      EventStoreResets.register(suspension);
      return this;
    }
  }

  /** Returns the handler's name. */
  public String name() {
    return definition.name();
  }

  /** Returns whether this instance holds the lease, rather than being a standby. */
  public boolean isActive() {
    return run.delivery()
        .filter(active -> active.cursor.hasLease() && !active.cursor.isStopped())
        .isPresent();
  }

  /**
   * Waits until all events up to and including a log position have been handled or skipped, by any
   * instance, and the checkpoint records that.
   *
   * @return false if the timeout elapsed first, for example because a stream is stuck
   * @throws EventLogException if this instance is not active and cannot read the checkpoint
   */
  public boolean await(long position, Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + Timeouts.clamp(timeout).toNanos();
    while (!run.isSaved(position)) {
      long remainingNanos = deadline - System.nanoTime();
      if (remainingNanos <= 0) {
        return false;
      }
      TimeUnit.NANOSECONDS.sleep(
          Math.min(remainingNanos, TimeUnit.MILLISECONDS.toNanos(isActive() ? 2 : 50)));
    }
    return true;
  }

  /**
   * Returns why this instance currently cannot use the log or, if it is active, why a stream is
   * stuck. {@link HandlerAdmin} lists all stuck streams.
   */
  public Optional<Throwable> failure() {
    return run.failure();
  }

  /**
   * Waits for the running calls, saves the checkpoint and releases the lease, so that a standby
   * continues without repeating an event. If the handler closes itself, this method does not wait.
   */
  @Override
  public void close() {
    beginClose();
    if (!run.isCurrentThread()) {
      ended.join();
    }
  }

  /** Closes on a separate thread, so that an interrupt of the caller cannot lose the checkpoint. */
  void beginClose() {
    synchronized (suspension) {
      if (!closed) {
        closed = true;
        EventStoreResets.unregister(suspension);
        run.stopCalls();
        Thread.ofPlatform()
            .daemon()
            .name("handler " + name() + " close")
            .start(() -> {
              try {
                run.close();
              } finally {
                group.remove(this);
                ended.complete(true);
              }
            });
      }
    }
  }

  /** Keeps the calls and checkpoints of one test out of the next test's store. */
  private final class Suspension implements EventStoreResets.Worker {

    @Override
    public List<String> endpoints() {
      return group.log.endpoints();
    }

    @Override
    public void suspend() {
      run.cancel();
    }

    @Override
    public synchronized void resume() {
      if (!closed) {
        run = new HandlerRun(definition, group.log);
        try {
          run.prepare();
        } catch (RuntimeException e) {
          HandlerLoop.LOG.log(
              Level.WARNING,
              "handler " + name() + " cannot create its checkpoint and will try again",
              e);
        }
        run.start();
      }
    }
  }
}
