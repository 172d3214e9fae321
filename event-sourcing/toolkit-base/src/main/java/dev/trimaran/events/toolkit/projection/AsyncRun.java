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
import org.jspecify.annotations.Nullable;

/**
 * A projection in the background. One thread holds the lease, and while it does, each partition has
 * a thread of its own. Without the lease it stands by, and takes over when the owner stops renewing
 * it.
 */
final class AsyncRun implements RunningProjection {

  /** How often a waiting caller checks the progress of another process. */
  private static final Duration LOOK = Duration.ofMillis(20);

  private static final Duration IDLE = Duration.ofSeconds(1);

  /** How long the start waits for the tables, if the database or their creator does not answer. */
  private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

  /** How often the start tries. An attempt also fails when two processes start at the same time. */
  private static final int START_ATTEMPTS = 3;

  private final ProjectionContext context;
  private final TableGenerations generations;
  private final Projection projection;
  private final int workers;
  private final String id = UUID.randomUUID().toString();
  private final InterruptibleWaits waits = new InterruptibleWaits();
  private final Thread leader;

  /** Released when the tables can be read, or when waiting for them is pointless. */
  private final CountDownLatch started = new CountDownLatch(1);

  private volatile List<PartitionWorker> parts = List.of();

  /** The parts of its latest time as the owner; unlike the former they stay when it ends. */
  private volatile List<PartitionWorker> worked = List.of();

  private volatile boolean standsBy;

  /** The log is known to have every event before this position. */
  private volatile long reached;

  private volatile @Nullable Throwable failure;

  /** Whether no batch has succeeded since the last failure. */
  private volatile boolean failing;

  AsyncRun(
      ProjectionContext context, TableGenerations generations, Projection projection, int workers) {
    this.context = context;
    this.generations = generations;
    this.projection = projection;
    this.workers = workers;
    this.leader = thread("lease", this::lead);
  }

  /**
   * Starts the run and waits for its tables. The run's own thread creates them, because an
   * interrupt of the caller would make H2 close its file.
   *
   * @throws ProjectionException when the schema is wrong; the run has ended then
   */
  RunningProjection start() {
    leader.start();
    try {
      if (!started.await(START_TIMEOUT.toSeconds(), TimeUnit.SECONDS)) {
        failed(
            new SQLTransientException(
                "the tables were not created within " + START_TIMEOUT.toSeconds() + " s"));
      }
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
    started.countDown(); // from now on, the run reports every failure itself
    if (failure instanceof ProjectionException reason && reason.isOfSchema()) {
      close();
      throw reason;
    }
    return this;
  }

  /** Creates a platform thread, because SQLite's driver pins the carrier of a virtual one. */
  private Thread thread(String what, Runnable work) {
    String name = "projection-" + projection.name() + "-" + what;
    return Thread.ofPlatform().daemon().name(name).unstarted(work);
  }

  private void lead() {
    int failed = 0;
    try {
      while (true) {
        try {
          Ownership owner = generations.take(projection, id, false);
          standsBy = owner == null;
          if (owner != null) {
            started.countDown();
            follow(new ProjectionTask(context, projection, owner, null));
          } else if (started.getCount() > 0) {
            checkTablesOfOwner();
          }
          failed = 0;
          waits.sleep(pauseOfStandby());
        } catch (FencedException _) {
          standsBy = true; // another process has it now
          waits.sleep(pauseOfStandby());
        } catch (SQLException | RuntimeException | Error e) {
          if (started.getCount() > 0
              && e instanceof ProjectionException reason
              && reason.isOfSchema()) {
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
    } catch (InterruptedException _) {
      // closed
    }
  }

  /** Ends the start of a standby once the owner has created the tables. */
  private void checkTablesOfOwner() throws SQLException {
    Ownership current = generations.find(projection);
    if (current != null && generations.isReadable(current)) {
      projection.requireVersion(current.version());
      started.countDown();
    }
  }

  private Duration pauseOfStandby() {
    return Duration.ofMillis(Math.clamp(context.options().lease().toMillis() / 4, 1, 50));
  }

  /** Works as the owner until another process takes over, or this run is closed. */
  private void follow(ProjectionTask task) throws SQLException, InterruptedException {
    generations.divide(task, workers, waits);
    var crew = new InterruptibleWaits();
    var ended = new CountDownLatch(1);
    var broken = new AtomicReference<@Nullable Error>();
    List<PartitionWorker> mine = new ArrayList<>();
    List<Thread> threads = new ArrayList<>();
    for (int i = 0; i < workers; i++) {
      var part = new PartitionWorker(task, new Partition(i, workers), crew);
      mine.add(part);
      threads.add(
          thread(
              Integer.toString(i),
              () -> {
                try {
                  work(part, crew);
                } catch (Error e) { // the cause may be this process, so another one may take over
                  failed(e);
                  broken.set(e);
                } finally {
                  ended.countDown();
                }
              }));
    }
    parts = mine;
    worked = mine;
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
      crew.close();
      for (Thread thread : threads) {
        thread.join();
      }
      parts = List.of();
      context.reporter().ended(projection.name());
      releaseLease(task.owner());
    }
    Error error = broken.get();
    if (error != null) {
      throw error;
    }
  }

  private void releaseLease(Ownership owner) {
    try {
      generations.release(owner);
    } catch (FencedException _) {
      // another process has it already
    } catch (SQLException e) {
      failed(e); // the lease ends by itself
    }
  }

  private void work(PartitionWorker part, InterruptibleWaits crew) {
    try (part) {
      int failed = 0;
      while (true) {
        try {
          int events = part.step(Long.MAX_VALUE, IDLE);
          failed = 0;
          moved();
          report(events);
        } catch (FencedException _) {
          return;
        } catch (SQLException | RuntimeException e) {
          failed(e);
          report(0); // more has arrived meanwhile
          crew.sleep(Backoff.FOREVER.pause(++failed));
        }
      }
    } catch (InterruptedException _) {
      // interrupted by close()
    } catch (SQLException e) {
      failed(e);
    }
  }

  private void failed(Throwable reason) {
    if (!failing) {
      context.reporter().stopped(projection.name(), reason);
    }
    context.reporter().failed(projection.name(), reason);
    failure = reason;
    failing = true;
  }

  private void report(int events) {
    long position = Long.MAX_VALUE;
    long end = 0;
    int quarantined = 0;
    for (PartitionWorker part : parts) {
      if (part.position() >= 0) { // it has begun
        position = Math.min(position, part.position());
        end = Math.max(end, part.end());
        quarantined += part.quarantined();
      }
    }
    if (position < Long.MAX_VALUE) {
      long behind = Math.max(0, end - position);
      context.reporter().progressed(projection.name(), events, behind, quarantined);
    }
  }

  /** Empty before it has begun, and while it stands by: then the owner reports. */
  Optional<ProjectionReport> status() {
    List<PartitionWorker> mine = worked;
    long position = mine.stream().mapToLong(PartitionWorker::position).min().orElse(-1);
    long quarantined = mine.stream().mapToLong(PartitionWorker::quarantined).sum();
    State state = failing ? State.FAILING : State.RUNNING;
    return standsBy || (position < 0 && state == State.RUNNING)
        ? Optional.empty()
        : Optional.of(new ProjectionReport(projection.name(), state, position, quarantined));
  }

  private synchronized void moved() {
    failing = false;
    if (failure instanceof ProjectionException) {
      failure = null; // its advice, such as a rebuild, has been followed
    }
    notifyAll();
  }

  @Override
  public synchronized boolean await(long position, Duration timeout) throws InterruptedException {
    long deadline = System.nanoTime() + Timeouts.clamp(timeout).toNanos();
    while (position() <= position) {
      long left = deadline - System.nanoTime();
      if (left <= 0) {
        return false;
      }
      wait(Math.clamp(left / 1_000_000, 1, LOOK.toMillis()));
    }
    return true;
  }

  /**
   * The position of this run's own partitions, or of the process that owns the projection. When the
   * log is shorter than that, it returns -1, and {@link #failure} has the reason.
   */
  @Override
  public long position() {
    List<PartitionWorker> mine = parts;
    if (!mine.isEmpty()) {
      return mine.stream().mapToLong(PartitionWorker::position).min().orElseThrow();
    }
    try {
      generations.prepare();
      long positionOfTables = context.database().read(this::positionOfTables);
      if (positionOfTables > reached) {
        if (!context.reaches(projection.name(), positionOfTables)) {
          return -1;
        }
        reached = positionOfTables;
      }
      return positionOfTables;
    } catch (SQLException | ProjectionException | EventLogException e) {
      failed(e);
      return -1;
    }
  }

  /** The position of the tables, or -1 when another version of the definition has filled them. */
  private long positionOfTables(Connection db) throws SQLException {
    Ownership known = ProjectionRegistry.find(db, projection.name());
    if (known != null && known.generation() > 0) {
      projection.requireVersion(known.version());
    }
    return ProjectionRegistry.completed(db, projection.name());
  }

  @Override
  public Optional<Throwable> failure() {
    Throwable last = failure;
    return failing
        ? Optional.ofNullable(last)
        : parts.stream()
            .map(PartitionWorker::leftOut)
            .filter(Objects::nonNull)
            .findFirst()
            .<Throwable>map(stream -> new QuarantineException(projection.name(), stream))
            .or(() -> Optional.ofNullable(last));
  }

  @Override
  public void close() {
    waits.close();
    try {
      leader.join();
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }
}
