package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.ProjectionReport;
import dev.trimaran.events.toolkit.log.ProjectionReport.State;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.subscription.Backoff;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * Runs a projection on the threads that call {@link #await}, without a background thread. Several
 * application processes can run the same projection, but only its current owner may write. Each
 * process therefore takes over ownership whenever it has events to apply.
 */
final class InlineRun implements RunningProjection {

  private final ProjectionContext context;
  private final TableGenerations generations;
  private final Projection projection;
  private final String id = UUID.randomUUID().toString();
  private final InterruptibleWaits waits = new InterruptibleWaits();
  private @Nullable PartitionWorker part;
  private @Nullable Throwable failure;

  /** The most recently used worker. Unlike {@link #part}, it is kept after the run is closed. */
  private volatile @Nullable PartitionWorker lastPart;

  /** True from a failure until the next successful step. */
  private volatile boolean failing;

  InlineRun(ProjectionContext context, TableGenerations generations, Projection projection) {
    this.context = context;
    this.generations = generations;
    this.projection = projection;
  }

  /** Creates the tables if they are missing. If that fails, {@link #await} tries again. */
  synchronized RunningProjection start() {
    try {
      generations.current(projection);
    } catch (SQLException | ProjectionException e) {
      context.reporter().stopped(projection.name(), e);
    }
    return this;
  }

  @Override
  public synchronized boolean await(long position, Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + Timeouts.clamp(timeout).toNanos();
    int failed = 0;
    while (true) {
      try {
        PartitionWorker worker = worker();
        while (worker.position() <= position) {
          long left = deadline - System.nanoTime();
          if (left <= 0) {
            return false;
          }
          report(worker, worker.step(Long.MAX_VALUE, Duration.ofNanos(left)));
        }
        return true;
      } catch (FencedException _) {
        part = null; // another process has taken over, so take ownership back
        lastPart = null;
      } catch (SQLException e) {
        failure = e;
        failing = true;
        context.reporter().failed(projection.name(), e);
        if (deadline - System.nanoTime() <= 0) {
          throw new ProjectionException(
              "projection %s cannot continue: %s".formatted(projection.name(), e.getMessage()), e);
        }
        waits.sleep(Backoff.FOREVER.pause(++failed));
      }
    }
  }

  private void report(PartitionWorker worker, int events) {
    failing = false;
    long behind = Math.max(0, worker.end() - worker.position());
    context.reporter().progressed(projection.name(), events, behind, worker.quarantined());
  }

  /**
   * Returns the status, which is empty until the run has done some work. Never blocks, even while
   * another thread is in {@link #await}.
   */
  Optional<ProjectionReport> status() {
    PartitionWorker worker = lastPart;
    long position = worker == null ? -1 : worker.position();
    long quarantined = worker == null ? 0 : worker.quarantined();
    State state = failing ? State.FAILING : State.RUNNING;
    return position < 0 && state == State.RUNNING
        ? Optional.empty()
        : Optional.of(new ProjectionReport(projection.name(), state, position, quarantined));
  }

  private PartitionWorker worker() throws SQLException, InterruptedException {
    PartitionWorker known = part;
    if (known == null) {
      Ownership owner = generations.takeByForce(projection, id);
      var task = new ProjectionTask(context, projection, owner, null);
      generations.repartition(task, 1, waits);
      known = new PartitionWorker(task, Partition.ALL, waits);
      part = known;
      lastPart = known;
    }
    return known;
  }

  @Override
  public synchronized long position() {
    return part == null ? -1 : part.position();
  }

  @Override
  public synchronized Optional<Throwable> failure() {
    Quarantined stream = part == null ? null : part.firstQuarantined();
    return stream == null
        ? Optional.ofNullable(failure)
        : Optional.of(new QuarantineException(projection.name(), stream));
  }

  @Override
  public void close() {
    waits.close();
    synchronized (this) {
      try {
        if (part != null) {
          part.close();
        }
      } catch (SQLException e) {
        failure = e;
      }
      part = null;
    }
    context.reporter().ended(projection.name());
  }
}
