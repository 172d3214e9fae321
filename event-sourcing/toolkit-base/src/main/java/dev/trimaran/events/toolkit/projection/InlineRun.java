package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.ProjectionReport;
import dev.trimaran.events.toolkit.log.ProjectionReport.State;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.subscription.Backoff;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Runs a projection on the threads that call {@link #await}, without a background thread. Several
 * application processes can run the same projection, but only one of them, the <em>owner</em>, may
 * write to its tables at a time. A process therefore takes over ownership whenever it has events to
 * apply.
 */
final class InlineRun implements RunningProjection {

  private final ProjectionContext context;
  private final Lock lock = new ReentrantLock();
  private final TableGenerations generations;
  private final Projection projection;
  private final String id = UUID.randomUUID().toString();
  private final InterruptibleWaits waits = new InterruptibleWaits();
  private @Nullable PartitionWorker currentWorker;
  private @Nullable Throwable failure;

  /**
   * The most recently used worker. Unlike {@link #currentWorker}, it is kept after the run is
   * closed.
   */
  private volatile @Nullable PartitionWorker lastWorker;

  /** True from a failure until the worker next makes progress. */
  private volatile boolean failing;

  InlineRun(ProjectionContext context, TableGenerations generations, Projection projection) {
    this.context = context;
    this.generations = generations;
    this.projection = projection;
  }

  /** Creates the tables if they are missing. If that fails, {@link #await} tries again. */
  RunningProjection start() {
    lock.lock();
    try {
      try {
        generations.current(projection);
      } catch (SQLException | ProjectionException e) {
        context.reporter().logFailure(projection.name(), e);
      }
      return this;
    } finally {
      lock.unlock();
    }
  }

  @Override
  public boolean await(long position, Duration timeout) throws InterruptedException {
    lock.lock();
    try {
      long deadline = System.nanoTime() + Timeouts.clamp(timeout).toNanos();
      int failures = 0;
      while (true) {
        try {
          PartitionWorker worker = worker();
          while (worker.position() <= position) {
            long remaining = deadline - System.nanoTime();
            if (remaining <= 0) {
              return false;
            }
            report(worker, worker.step(Long.MAX_VALUE, Duration.ofNanos(remaining)));
          }
          return true;
        } catch (FencedException e) {
          currentWorker = null; // another process has taken over, so take ownership back
          lastWorker = null;
        } catch (SQLException e) {
          failure = e;
          failing = true;
          context.reporter().failed(projection.name(), e);
          if (deadline - System.nanoTime() <= 0) {
            throw new ProjectionException(
                "projection %s cannot continue: %s".formatted(projection.name(), e.getMessage()),
                e);
          }
          waits.sleep(Backoff.FOREVER.pause(++failures));
        }
      }
    } finally {
      lock.unlock();
    }
  }

  private void report(PartitionWorker worker, int events) {
    failing = false;
    long behind = Math.max(0, worker.end() - worker.position());
    context.reporter().progressed(projection.name(), events, behind, worker.quarantinedCount());
  }

  /**
   * Returns the progress report for the event store, or an empty value if no work has been done
   * yet. This method never blocks, even while another thread is in {@link #await}.
   */
  Optional<ProjectionReport> status() {
    PartitionWorker worker = lastWorker;
    long position = worker == null ? -1 : worker.position();
    long quarantined = worker == null ? 0 : worker.quarantinedCount();
    State state = failing ? State.FAILING : State.RUNNING;
    return position < 0 && state == State.RUNNING
        ? Optional.empty()
        : Optional.of(new ProjectionReport(projection.name(), state, position, quarantined));
  }

  private PartitionWorker worker() throws SQLException, InterruptedException {
    PartitionWorker current = currentWorker;
    if (current == null) {
      Ownership owner = generations.acquireByForce(projection, id);
      var task = new ProjectionTask(context, projection, owner, null);
      generations.repartition(task, 1, waits);
      current = new PartitionWorker(task, Partition.ALL, waits);
      currentWorker = current;
      lastWorker = current;
    }
    return current;
  }

  @Override
  public long position() {
    lock.lock();
    try {
      return currentWorker == null ? -1 : currentWorker.position();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public Optional<Throwable> failure() {
    lock.lock();
    try {
      Quarantined stream = currentWorker == null ? null : currentWorker.firstQuarantined();
      return stream == null
          ? Optional.ofNullable(failure)
          : Optional.of(new QuarantineException(projection.name(), stream));
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void close() {
    waits.close();
    lock.lock();
    try {
      try {
        if (currentWorker != null) {
          currentWorker.close();
        }
      } catch (SQLException e) {
        failure = e;
      }
      currentWorker = null;
    } finally {
      lock.unlock();
    }
    context.reporter().ended(projection.name());
  }
}
