package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.reset.EventStoreResets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Replaces a running projection with a new run whenever a test cluster resets the event store. */
final class ResettableRun implements RunningProjection, EventStoreResets.Worker {

  /** How long a reset waits for the projection to apply the events that the store kept. */
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration FAILURE_CHECK_INTERVAL = Duration.ofMillis(100);

  private final ProjectionContext context;
  private final String name;
  private final Supplier<RunningProjection> start;
  private final Lock lock = new ReentrantLock();
  private volatile RunningProjection run;
  private volatile @Nullable Throwable restartFailure;
  private boolean isClosed;

  private ResettableRun(ProjectionContext context, String name, Supplier<RunningProjection> start) {
    this.context = context;
    this.name = name;
    this.start = start;
    this.run = start.get();
  }

  static RunningProjection start(
      ProjectionContext context, String name, Supplier<RunningProjection> start) {
    var started = new ResettableRun(context, name, start);
    EventStoreResets.register(started);
    return started;
  }

  @Override
  public List<String> endpoints() {
    return context.log().endpoints();
  }

  @Override
  public void suspend() {
    run.close();
  }

  @Override
  public void resume() {
    lock.lock();
    try {
      if (!isClosed) {
        run = start.get();
        restartFailure = null;
        catchUp(EventStoreResets.latest(this::endpoints).awaitEvents() - 1);
      }
    } catch (RuntimeException e) {
      restartFailure = e;
      context.reporter().logFailure(name, e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      lock.unlock();
    }
  }

  private void catchUp(long position) throws InterruptedException {
    long deadline = System.nanoTime() + CATCH_UP_TIMEOUT.toNanos();
    while (!run.await(position, FAILURE_CHECK_INTERVAL) && run.failure().isEmpty()) {
      if (System.nanoTime() - deadline > 0) {
        throw new ProjectionException(
            "projection %s did not catch up within %s s after a reset; write fewer events before the tests"
                .formatted(name, CATCH_UP_TIMEOUT.toSeconds()));
      }
    }
  }

  @Override
  public boolean await(long position, Duration timeout) throws InterruptedException {
    return run.await(position, timeout);
  }

  @Override
  public long position() {
    return run.position();
  }

  @Override
  public Optional<Throwable> failure() {
    return Optional.ofNullable(restartFailure).or(run::failure);
  }

  @Override
  public void close() {
    EventStoreResets.unregister(this);
    lock.lock();
    try {
      isClosed = true;
    } finally {
      lock.unlock();
    }
    run.close();
  }
}
