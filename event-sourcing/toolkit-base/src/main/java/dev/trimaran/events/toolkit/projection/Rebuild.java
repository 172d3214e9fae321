package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.Timeouts;
import dev.trimaran.events.toolkit.subscription.Backoff;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorCompletionService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Rebuilds a read model. A <em>generation</em> is one set of the read model's tables. The rebuild
 * populates a new generation while the current generation stays in use, and then switches readers
 * to the new one. This switch is called the <em>swap</em>.
 *
 * <ol>
 *   <li>The new generation catches up until it is close to the current generation, which continues
 *       to receive events.
 *   <li>The rebuild takes ownership of the projection. This stops writes to the current generation,
 *       but readers can still query it.
 *   <li>The new generation advances to exactly the same position, and the swap takes place. The
 *       projection's workers then continue with the new tables.
 * </ol>
 *
 * <p>The new generation never overtakes the current generation. For each event, it is therefore
 * clear which generation handles the event first, and only that generation causes the event's side
 * effects.
 *
 * <p>One process at a time does this work, under a {@link RebuildLease}. Other processes that ask
 * for the same version wait for it, and continue its generation if the lease expires.
 */
final class Rebuild {

  /**
   * The rebuild takes ownership once it lags by at most this many log positions. The remaining
   * events can be processed quickly, so updates to the read model pause only briefly.
   */
  private static final long MAX_TAKEOVER_LAG = 2000;

  /** The retry schedule for a swap that is blocked by readers' locks. */
  private static final Backoff SWAP_BACKOFF =
      new Backoff(Duration.ofMillis(50), Duration.ofSeconds(1), 100);

  /** How long the rebuild may run without reducing its lag before it is aborted. */
  private static final Duration CATCH_UP_TIMEOUT = Duration.ofMinutes(10);

  /** The most that one round counts toward the timeout, because the clock may jump. */
  private static final Duration MAX_ROUND = CATCH_UP_TIMEOUT.dividedBy(3);

  private static final Duration REPORT_INTERVAL = Duration.ofMillis(200);

  private final ProjectionContext context;
  private final InstantSource clock;
  private final TableGenerations generations;
  private final Projection projection;
  private final Consumer<Progress> watcher;
  private final InterruptibleWaits waits = new InterruptibleWaits();
  private final SkippedErasures erasures = new SkippedErasures();
  private final WriteGate gate;
  private final RebuildLease lease;
  private final long startNanos = System.nanoTime();

  /**
   * The position that another builder had reached when this rebuild began, or -1 before that is
   * known.
   */
  private long firstPosition = -1;

  private boolean hasPartitions;

  Rebuild(
      ProjectionContext context,
      InstantSource clock,
      TableGenerations generations,
      Projection projection,
      Consumer<Progress> watcher) {
    this.context = context;
    this.clock = clock;
    this.generations = generations;
    this.projection = projection;
    this.watcher = watcher;
    this.gate = new WriteGate(context, Timeouts.MAX);
    this.lease = new RebuildLease(context, projection);
  }

  /** Runs the rebuild, and returns once readers use the new tables. */
  void run(int workers) throws SQLException, InterruptedException {
    List<String> shared = TableNames.sharedObjects(projection.schema());
    if (!shared.isEmpty()) {
      throw new ProjectionException(
          """
          projection %s creates %s without braces, so a rebuild would apply every event to it a \
          second time: write its name in braces, or create it outside the projection\
          """
              .formatted(projection.name(), shared.getFirst()));
    }
    hasPartitions = workers > 1;
    Ownership current = generations.current(projection);
    boolean isUpgrade = OutdatedTables.needRebuild(context, projection, current);
    while (current != null) {
      projection.requireNotOlderThan(current.version());
      if (isUpgrade && !OutdatedTables.needRebuild(context, projection, current)) {
        return; // Another builder has finished the work.
      }
      RebuildLease.Builder other = lease.blocker();
      if (other != null) {
        report(other.position(), Math.max(other.position(), lowestPosition(current)));
        waits.sleep(REPORT_INTERVAL);
      } else if (build(current, workers)) {
        return;
      }
      current = generations.find(projection);
    }
    throw new ProjectionException(
        "this rebuild of %s was canceled because the projection was deleted or reset"
            .formatted(projection.name()));
  }

  /**
   * Claims the lease and replaces the generation. Returns false if another builder has the lease.
   */
  private boolean build(Ownership current, int workers) throws SQLException, InterruptedException {
    if (!context.database().read(db -> PostgresSchema.maySwap(db, projection))) {
      throw new ProjectionException(
          """
          cannot rebuild %s, because this role does not own its views: run the rebuild as the owner \
          of the tables, for example in a job before the new release starts\
          """
              .formatted(projection.name()));
    }
    projection
        .sql()
        .requireConversions(projection.name(), context.events(), generations.checkpoints(current));
    Ownership next = lease.claim(current);
    if (next == null) {
      return false;
    }
    try {
      if (next.generation() == 0) {
        firstPosition = 0;
        next = generations.createNext(projection, current, workers, next.epoch());
      } else {
        reportContinuation(next);
      }
      fillAndSwap(current, next, workers);
    } catch (SQLException | RuntimeException | InterruptedException e) {
      if (discard(next, e) || e instanceof InterruptedException) {
        throw e;
      }
      return false;
    }
    lease.release();
    generations.retire(projection, current.generation(), waits);
    return true;
  }

  private void reportContinuation(Ownership next) throws SQLException {
    long position = lowestPosition(next);
    firstPosition = firstPosition < 0 ? position : firstPosition;
    ProjectionReporter.LOG.log(
        Level.INFO,
        """
        projection %s continues an interrupted rebuild at position %s. If its code has changed since \
        then, rebuild it again\
        """
            .formatted(projection.name(), position));
  }

  /** Cleans up after a failure. Returns false if the work now belongs to another builder. */
  private boolean discard(Ownership next, Exception failure) {
    try {
      if (!lease.renew()) {
        return false;
      }
      generations.remove(projection, next.generation());
      lease.release();
    } catch (SQLException left) {
      failure.addSuppressed(left);
    }
    return true;
  }

  private void fillAndSwap(Ownership current, Ownership next, int workers)
      throws SQLException, InterruptedException {
    for (int attempt = 1; ; attempt++) {
      catchUp(current, next, workers);
      renewLease(next); // A former builder must not take the projection from its owner.
      if (swap(current, next, workers)) {
        return;
      }
      if (!SWAP_BACKOFF.again(attempt)) {
        throw new ProjectionException(
            """
            the rebuild of %s is complete, but readers hold locks on the old tables: end \
            their transactions and rebuild again\
            """
                .formatted(projection.name()));
      }
      waits.sleep(SWAP_BACKOFF.pause(attempt));
    }
  }

  private void renewLease(Ownership next) throws SQLException {
    boolean isHeld;
    try {
      isHeld = lease.renew();
    } catch (SQLException e) {
      return; // The writers report an outage if it lasts, and the epoch fences them.
    }
    if (!isHeld) {
      throw new FencedException(next);
    }
  }

  /** Returns 0 if the generation has been dropped. */
  private long lowestPosition(Ownership generation) throws SQLException {
    return generations.positions(generation).stream().min(Long::compare).orElse(0L);
  }

  /**
   * Advances the new generation until it is within {@link #MAX_TAKEOVER_LAG} positions of the
   * current generation. This can take several rounds, because the current generation keeps
   * advancing.
   */
  private void catchUp(Ownership current, Ownership next, int workers)
      throws SQLException, InterruptedException {
    long closest = Long.MAX_VALUE;
    long stalledMs = 0;
    long lastMs = clock.millis();
    while (true) {
      long nowMs = clock.millis();
      stalledMs += Math.clamp(nowMs - lastMs, 0, MAX_ROUND.toMillis());
      lastMs = nowMs;
      long head = lowestPosition(current);
      List<Long> positions = checkpointsOf(next);
      long distance = head - Collections.min(positions);
      if (distance <= MAX_TAKEOVER_LAG) {
        return;
      }
      if (distance < closest) {
        closest = distance;
        stalledMs = 0;
      } else if (stalledMs > CATCH_UP_TIMEOUT.toMillis()) {
        throw new ProjectionException(
            String.format(
                Locale.ROOT,
                "the rebuild of %s cannot keep up with new events and was still %d positions behind"
                    + " at its closest: give it more workers, or run it when the write load is"
                    + " lower",
                projection.name(),
                closest));
      }
      fill(task(current, next), head, work -> work.runTo(head, workers));
    }
  }

  private List<Long> checkpointsOf(Ownership next) throws SQLException {
    List<Long> positions = generations.positions(next);
    if (positions.isEmpty()) {
      throw new ProjectionException(
          "this rebuild of %s was canceled because another rebuild has started"
              .formatted(projection.name()));
    }
    return positions;
  }

  /** Swaps the generations. Returns false if the swap should be retried later. */
  private boolean swap(Ownership current, Ownership next, int workers)
      throws SQLException, InterruptedException {
    Ownership taken = generations.acquireAnyVersion(projection, "rebuild-" + UUID.randomUUID());
    boolean done = false;
    try {
      if (taken.generation() != current.generation()) {
        throw new ProjectionException(
            "another rebuild of " + projection.name() + " finished first");
      }
      List<Long> positions = generations.positions(current);
      long lowest = Collections.min(positions);
      var _ = checkpointsOf(next);
      fill(task(current, next), lowest, work -> work.runTo(lowest, workers));
      generations.repartition(task(current, next), positions.size(), waits);
      fill(task(current, next), Collections.max(positions), work -> work.runTo(positions));
      generations.swap(projection, taken, next);
      report(Collections.max(positions), Collections.max(positions));
      done = true;
    } catch (FencedException e) {
      // The rebuild lost ownership, so writes to the current generation may have resumed.
      return false;
    } catch (SQLException e) {
      if (!Dialect.isTransient(e)) {
        throw e;
      }
    } finally {
      if (!done) {
        generations.releaseIfOwned(taken);
      }
    }
    return done;
  }

  private ProjectionTask task(Ownership current, Ownership next) throws SQLException {
    // The new generation has a single partition at times, which must not change its rules.
    boolean isPartitioned = hasPartitions || generations.positions(current).size() > 1;
    return new ProjectionTask(
        context,
        isPartitioned ? projection.independentStreams() : projection,
        next,
        generations.quarantinedPositions(current),
        erasures,
        gate);
  }

  private interface Target {
    void reach(CatchUp work) throws SQLException, InterruptedException;
  }

  /** Advances the new generation on other threads, and reports the progress on this thread. */
  private void fill(ProjectionTask task, long head, Target target)
      throws SQLException, InterruptedException {
    var workerWaits = new InterruptibleWaits();
    ThreadFactory factory = Thread.ofPlatform().daemon().name("projection-rebuild").factory();
    // The reader ends first, because it submits work to the writers.
    try (var writers = Executors.newCachedThreadPool(factory);
        var reader = Executors.newSingleThreadExecutor(factory)) {
      var work = new CatchUp(task, generations, workerWaits, writers);
      var completions = new ExecutorCompletionService<Boolean>(reader);
      completions.submit(() -> {
        target.reach(work);
        return true;
      });
      try {
        Future<Boolean> finished = null;
        while (finished == null) {
          finished = completions.poll(REPORT_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
          report(work.position(), head);
          if (lease.isDue()) {
            renewLease(task.owner());
          }
        }
        finished.get();
      } catch (ExecutionException e) {
        CatchUp.rethrow(e.getCause());
      } finally {
        workerWaits.close(); // Stops the workers if this thread has failed.
      }
    }
  }

  private void report(long position, long head) {
    if (firstPosition < 0) {
      firstPosition = position;
    }
    Duration spent = Duration.ofNanos(System.nanoTime() - startNanos);
    watcher.accept(Progress.of(firstPosition, Math.max(0, position), head, spent));
  }
}
