package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ProjectionReport;
import dev.trimaran.events.toolkit.log.ProjectionReport.State;
import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.subscription.Backoff;
import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import org.jspecify.annotations.Nullable;

/**
 * Runs a projection in the background. Only one application process at a time, the <em>owner</em>,
 * may write to the projection's tables. A process becomes the owner by acquiring a lease.
 *
 * <p>Each instance of this class (a "run") has one thread that acquires and renews the lease. While
 * the lease is held, each partition (a subset of the streams) is processed on its own thread.
 * Without the lease, the run stays on standby and takes over when the owner stops renewing.
 */
final class AsyncRun implements RunningProjection {

  /** The interval at which {@link #await} polls the progress made by another process. */
  private static final Duration POLL_INTERVAL = Duration.ofMillis(20);

  private static final Duration IDLE_WAIT = Duration.ofSeconds(1);

  /**
   * How long {@link #start} waits for the tables to be created. The wait can time out if the
   * database, or another process that is creating the tables, is unresponsive.
   */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

  /**
   * The number of failed attempts after which {@link #start} stops waiting. A single failure is not
   * enough, because it may only mean that two processes tried to start concurrently.
   */
  private static final int START_ATTEMPTS = 3;

  private final ProjectionContext context;
  private final Lock lock = new ReentrantLock();
  private final Condition progressed = lock.newCondition();
  private final TableGenerations generations;
  private final Projection projection;
  private final int workers;
  private final String id = UUID.randomUUID().toString();
  private final InterruptibleWaits waits = new InterruptibleWaits();
  private final Thread leaseThread;

  /** Released when the tables are readable, or when startup gives up waiting for them. */
  private final CountDownLatch started = new CountDownLatch(1);

  private volatile List<PartitionWorker> partitionWorkers = List.of();

  /**
   * The workers from the last time that this run held the lease. Unlike {@link #partitionWorkers},
   * this list is kept after the lease is lost or released.
   */
  private volatile List<PartitionWorker> lastWorkers = List.of();

  private volatile boolean standby;

  /** The log is known to contain every event before this position. */
  private volatile long verifiedPosition;

  private volatile @Nullable Throwable failure;

  /** True from a failure until the next successful batch. */
  private volatile boolean failing;

  AsyncRun(
      ProjectionContext context, TableGenerations generations, Projection projection, int workers) {
    this.context = context;
    this.generations = generations;
    this.projection = projection;
    this.workers = workers;
    this.leaseThread = thread("lease", this::runLeaseLoop);
  }

  /**
   * Starts the run and waits until its tables exist. The tables are created on the run's own thread
   * rather than the caller's. The caller might be interrupted, and H2 closes its database file if a
   * thread is interrupted while using it.
   *
   * @throws ProjectionException if the schema is invalid, in which case the run has been closed
   */
  RunningProjection start() {
    leaseThread.start();
    try {
      if (!started.await(START_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        failed(
            new SQLTransientException(
                "the tables were not created within " + START_TIMEOUT.toSeconds() + " s"));
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    // From here on, failures are reported by failure() instead of being thrown.
    started.countDown();
    if (failure instanceof ProjectionException reason && reason.isSchemaError()) {
      close();
      throw reason;
    }
    return this;
  }

  /** Creates a platform thread, because the SQLite driver pins the carrier of a virtual thread. */
  private Thread thread(String suffix, Runnable work) {
    String name = "projection-" + projection.name() + "-" + suffix;
    return Thread.ofPlatform().daemon().name(name).unstarted(work);
  }

  private void runLeaseLoop() {
    int failed = 0;
    try {
      while (true) {
        try {
          Ownership owner = generations.acquire(projection, id, false);
          standby = owner == null;
          if (owner != null) {
            started.countDown();
            runWorkers(new ProjectionTask(context, projection, owner, null));
          } else if (started.getCount() > 0) {
            checkTablesOfOwner();
          }
          failed = 0;
          waits.sleep(standbyPause());
        } catch (FencedException e) {
          standby = true; // another process has taken over
          waits.sleep(standbyPause());
        } catch (SQLException | RuntimeException | Error e) {
          if (started.getCount() > 0
              && e instanceof ProjectionException reason
              && reason.isSchemaError()) {
            failure = reason; // start() throws it
          } else {
            failed(e);
          }
          if (++failed >= START_ATTEMPTS || Projector.isPermanent(e)) {
            started.countDown();
          }
          waits.sleep(Backoff.FOREVER.pause(failed));
        }
      }
    } catch (InterruptedException e) {
      // This run was closed.
    }
  }

  /**
   * On standby, checks whether the owner has created the tables. If it has, lets {@link #start}
   * return.
   */
  private void checkTablesOfOwner() throws SQLException {
    Ownership current = generations.find(projection);
    if (current != null && generations.isReadable(current)) {
      projection.requireVersion(current.version());
      started.countDown();
    }
  }

  private Duration standbyPause() {
    return Duration.ofMillis(Math.clamp(context.options().lease().toMillis() / 4, 1, 50));
  }

  /** Runs the partition workers until another process takes over or this run is closed. */
  private void runWorkers(ProjectionTask task) throws SQLException, InterruptedException {
    generations.repartition(task, workers, waits);
    var workerWaits = new InterruptibleWaits();
    var ended = new CountDownLatch(1);
    var fatalError = new AtomicReference<@Nullable Error>();
    List<PartitionWorker> owned = new ArrayList<>();
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < workers; i++) {
      var worker = new PartitionWorker(task, new Partition(i, workers), workerWaits);
      owned.add(worker);
      threads.add(
          thread(
              Integer.toString(i),
              () -> {
                try {
                  work(worker, workerWaits);
                  // An Error may affect only this process, so give up the lease and let another
                  // process take over.
                } catch (Error e) {
                  failed(e);
                  fatalError.set(e);
                } finally {
                  ended.countDown();
                }
              }));
    }
    partitionWorkers = owned;
    lastWorkers = owned;
    threads.forEach(Thread::start);
    try {
      while (ended.getCount() > 0) {
        waits.await(ended, context.options().lease().dividedBy(3));
        context
            .database()
            .transaction(db -> {
              context.registry().renew(db, task.owner());
              return true;
            });
      }
    } finally {
      workerWaits.close();
      for (Thread thread : threads) {
        thread.join();
      }
      partitionWorkers = List.of();
      context.reporter().ended(projection.name());
      releaseLease(task.owner());
    }
    Error error = fatalError.get();
    if (error != null) {
      throw error;
    }
  }

  private void releaseLease(Ownership owner) {
    try {
      generations.release(owner);
    } catch (FencedException e) {
      // another process has already taken over
    } catch (SQLException e) {
      failed(e); // the lease will expire anyway
    }
  }

  private void work(PartitionWorker worker, InterruptibleWaits workerWaits) {
    try (worker) {
      int failed = 0;
      while (true) {
        try {
          // A database with a full disk can still be read, so loading the checkpoint is no
          // recovery.
          boolean reloading = failed > 0 && failure instanceof SQLException && !worker.isOpen();
          int events = worker.step(Long.MAX_VALUE, IDLE_WAIT);
          if (!reloading) {
            failed = 0;
            onProgress();
          }
          report(events);
        } catch (FencedException e) {
          return;
        } catch (SQLException | RuntimeException e) {
          failed(e);
          report(0); // the lag may have grown
          workerWaits.sleep(Backoff.FOREVER.pause(++failed));
        }
      }
    } catch (InterruptedException e) {
      // interrupted by close()
    } catch (SQLException e) {
      failed(e);
    }
  }

  private void failed(Throwable reason) {
    if (!failing) {
      context.reporter().logFailure(projection.name(), reason);
    }
    context.reporter().failed(projection.name(), reason);
    failure = reason;
    failing = true;
  }

  private void report(int events) {
    long position = Long.MAX_VALUE;
    long end = 0;
    int quarantined = 0;
    for (PartitionWorker worker : partitionWorkers) {
      if (worker.position() >= 0) { // the worker has started
        position = Math.min(position, worker.position());
        end = Math.max(end, worker.end());
        quarantined += worker.quarantinedCount();
      }
    }
    if (position < Long.MAX_VALUE) {
      long behind = Math.max(0, end - position);
      context.reporter().progressed(projection.name(), events, behind, quarantined);
    }
  }

  /**
   * Returns the progress report for the event store. The result is empty before the run has
   * started. It is also empty on standby, because only the owner sends reports.
   */
  Optional<ProjectionReport> status() {
    List<PartitionWorker> owned = lastWorkers;
    long position = owned.stream().mapToLong(PartitionWorker::position).min().orElse(-1);
    long quarantined = owned.stream().mapToLong(PartitionWorker::quarantinedCount).sum();
    State state = failing ? State.FAILING : State.RUNNING;
    return standby || (position < 0 && state == State.RUNNING)
        ? Optional.empty()
        : Optional.of(new ProjectionReport(projection.name(), state, position, quarantined));
  }

  private void onProgress() {
    lock.lock();
    try {
      failing = false;
      if (failure instanceof ProjectionException) {
        failure = null; // the cause has been fixed, for example by a rebuild
      }
      progressed.signalAll();
    } finally {
      lock.unlock();
    }
  }

  @Override
  public boolean await(long position, Duration timeout) throws InterruptedException {
    lock.lock();
    try {
      long deadline = System.nanoTime() + Timeouts.clamp(timeout).toNanos();
      while (position() <= position) {
        long remaining = deadline - System.nanoTime();
        if (remaining <= 0) {
          return false;
        }
        progressed.await(
            Math.clamp(remaining / 1_000_000, 1, POLL_INTERVAL.toMillis()), TimeUnit.MILLISECONDS);
      }
      return true;
    } finally {
      lock.unlock();
    }
  }

  /**
   * Returns the lowest position of this run's partitions. On standby, and until every worker has
   * loaded its checkpoint, returns the position that is stored in the database. If that position is
   * past the end of the log or cannot be read, returns -1, and {@link #failure} gives the reason.
   */
  @Override
  public long position() {
    long lowest = partitionWorkers.stream().mapToLong(PartitionWorker::position).min().orElse(-1);
    if (lowest >= 0) {
      return lowest;
    }
    try {
      generations.prepare();
      long positionOfTables = context.database().read(this::positionOfTables);
      if (positionOfTables > verifiedPosition) {
        if (!context.verifyLogReaches(projection.name(), positionOfTables)) {
          return -1;
        }
        verifiedPosition = positionOfTables;
      }
      return positionOfTables;
    } catch (SQLException | ProjectionException | EventLogException e) {
      failed(e);
      return -1;
    }
  }

  /**
   * Returns the stored checkpoint position of the current tables.
   *
   * @throws ProjectionException if another version of the projection built the tables
   */
  private long positionOfTables(Connection db) throws SQLException {
    Ownership stored = ProjectionRegistry.find(db, projection.name());
    if (stored != null && stored.generation() > 0) {
      projection.requireVersion(stored.version());
    }
    return ProjectionRegistry.lowestPosition(db, projection.name());
  }

  @Override
  public Optional<Throwable> failure() {
    Throwable last = failure;
    return failing
        ? Optional.ofNullable(last)
        : partitionWorkers.stream()
            .map(PartitionWorker::firstQuarantined)
            .filter(Objects::nonNull)
            .findFirst()
            .<Throwable>map(stream -> new QuarantineException(projection.name(), stream))
            .or(() -> Optional.ofNullable(last));
  }

  @Override
  public void close() {
    waits.close();
    try {
      leaseThread.join();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
