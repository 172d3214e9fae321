package dev.trimaran.events.toolkit.projection;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.worker.RunningWorker;
import java.lang.System.Logger.Level;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Keeps read models in a database up to date with an event log.
 *
 * <pre>{@code
 * var projector = Projector.of(store.log(), store.events(), dataSource);
 * try (var running = projector.async(balances)) {
 *   long position = store.handle("account-7", account, new Withdraw(50)).position();
 *   running.await(position, Duration.ofSeconds(2));
 *   // SELECT amount FROM balances WHERE account = '7'
 * }
 * }</pre>
 *
 * <p>A worker borrows a connection for each batch, so the data source should be a pool or a {@link
 * JdbcDatabase}.
 */
public final class Projector {

  private final ProjectionContext context;
  private final InstantSource clock;
  private final TableGenerations generations;

  /**
   * The names of all projections that were started, each with the {@link RunningWorker#resetNumber}
   * at its latest start. The copies that {@link #onQuarantine} and {@link #reportingTo} return
   * share this map.
   */
  private final Map<String, Long> startedProjections;

  private Projector(
      ProjectionContext context, InstantSource clock, Map<String, Long> startedProjections) {
    this.startedProjections = startedProjections;
    this.context = context;
    this.clock = clock;
    this.generations = new TableGenerations(context);
  }

  /** Creates a projector for a SQLite, H2 or PostgreSQL database. */
  public static Projector of(EventLog log, EventSerializer events, DataSource database) {
    return of(log, events, database, Options.DEFAULT, InstantSource.system());
  }

  /**
   * Creates a projector with the given options.
   *
   * @param clock the clock used for leases
   */
  public static Projector of(
      EventLog log,
      EventSerializer events,
      DataSource database,
      Options options,
      InstantSource clock) {
    var registry = new ProjectionRegistry(clock, options.lease());
    return new Projector(
        new ProjectionContext(log, events, new Database(database), registry, options),
        clock,
        new ConcurrentHashMap<>());
  }

  /**
   * Returns a projector that calls the listener whenever an event has {@linkplain Quarantined
   * failed}, so that the projection stops or quarantines the event's stream. The listener receives
   * the projection's name and the event, and runs on the thread that writes the tables. The failure
   * is also logged, and reported by {@link RunningProjection#failure}.
   */
  public Projector onQuarantine(BiConsumer<String, Quarantined> listener) {
    return new Projector(
        context.with(context.reporter().with(listener)), clock, startedProjections);
  }

  /** Returns a projector that also reports progress and failures to the given listener. */
  public Projector reportingTo(ProjectionListener listener) {
    return new Projector(
        context.with(context.reporter().plusListener(listener)), clock, startedProjections);
  }

  /**
   * Returns a projector with the same log, database and options, whose runs do not count for {@link
   * #hasStarted}.
   *
   * @hidden for the Spring Boot starter
   */
  public Projector detached() {
    return new Projector(context, clock, new ConcurrentHashMap<>());
  }

  /**
   * Creates the empty tables of a new projection without running it, for example before a library
   * validates the schema. It does nothing if any version of the projection has tables.
   *
   * @throws ProjectionException if the schema is invalid or the database fails
   */
  public void createTables(Projection projection) {
    for (int attempt = 1; ; attempt++) {
      try {
        if (!projection.tables().isEmpty()) {
          generations.current(validate(projection));
        }
        return;
      } catch (SQLException e) {
        // Another instance may be creating the same tables.
        if (attempt == ProjectionRun.START_ATTEMPTS || !Dialect.isTransient(e)) {
          throw wrapFailure("create the tables of", projection.name(), e);
        }
      }
    }
  }

  // ---- running

  /**
   * Runs a projection for a test. It does not commit with the append: it runs on the threads that
   * call {@link RunningProjection#await}, without a background thread. To see the result of an
   * append in the read model, pass the append's position to {@code await}, which applies all events
   * up to that position.
   *
   * <p>The tables normally exist when this method returns. If they could not be created, {@code
   * await} tries again, and throws if creation still fails.
   */
  public RunningProjection inline(Projection projection) {
    checkRules(projection);
    return reporting(projection, owned(projection, OwnedProjection.INLINE).startInline());
  }

  /**
   * Runs a projection in the background. If several application processes start the same
   * projection, one runs it and the others are on standby.
   *
   * <p>The tables can be queried when this method returns, although they may not reflect all events
   * yet. If the database is unavailable, the method still returns and the projection keeps
   * retrying; {@link RunningProjection#failure} gives the reason.
   *
   * <p>The method waits for up to 30 seconds for an unavailable database.
   *
   * @throws ProjectionException if the tables cannot be created because the schema is invalid, or a
   *     rule of a {@link SqlProjection} has a misspelled type
   */
  public RunningProjection async(Projection projection) {
    return async(projection, 1);
  }

  /**
   * Runs a projection in the background with 1 to 64 parallel workers. The events of one stream are
   * handled in order, but events of different streams may be handled in any order. If several
   * streams update the same row, the result must therefore not depend on the order of those
   * updates, and a failing event {@linkplain Quarantined quarantines} only its stream. Workers
   * whose transactions conflict take turns, as do all workers on SQLite.
   *
   * <p>The pool may have fewer connections than there are workers.
   */
  public RunningProjection async(Projection projection, int workers) {
    checkRules(projection);
    return reporting(
        projection, owned(validate(projection), validate(projection, workers)).start());
  }

  /**
   * Returns the types in the rules of a {@link SqlProjection} that have no class and no event yet.
   *
   * @throws ProjectionException if one of those types looks like a mistake
   * @hidden for the CLI
   */
  public List<String> unmatchedTypes(Projection projection) {
    return UnmatchedRules.check(context, projection);
  }

  private void checkRules(Projection projection) {
    projection.sql().requireForm(projection.name(), context.events());
    try {
      for (String type : unmatchedTypes(projection)) {
        ProjectionReporter.LOG.log(
            Level.WARNING,
            "'-- on %s' in projection %s matches no event so far"
                .formatted(type, projection.name()));
      }
    } catch (EventLogException e) {
      // A projection starts during an outage, and its worker reports the failure.
    }
  }

  private ProjectionRun owned(Projection projection, int workers) {
    return new ProjectionRun(context.log(), restored -> adapter(projection, workers));
  }

  OwnedProjection adapter(Projection projection, int workers) {
    long reset = RunningWorker.resetNumber(context.log());
    Long builtAfter = startedProjections.replace(projection.name(), reset);
    return new OwnedProjection(
        context, generations, projection, workers, builtAfter != null && builtAfter < reset);
  }

  private RunningProjection reporting(Projection projection, ProjectionRun run) {
    startedProjections.putIfAbsent(projection.name(), RunningWorker.resetNumber(context.log()));
    return new ReportingRun(run, run::status, context.log()).start();
  }

  /** Returns whether this projector has ever started a projection with this name, in any mode. */
  public boolean hasStarted(Projection projection) {
    return startedProjections.containsKey(projection.name());
  }

  /**
   * Returns whether the projection's tables need a {@link #rebuild}: an older version has built
   * them, they lack earlier events of a type that the projection has gained, or a retry has changed
   * the order of streams that are not independent.
   */
  public boolean needsRebuild(Projection projection) {
    try {
      Ownership current = generations.find(projection);
      return current != null && OutdatedTables.needRebuild(context, projection, current);
    } catch (SQLException e) {
      throw wrapFailure("read the version of", projection.name(), e);
    }
  }

  /**
   * Returns whether a {@link RunningProjection#failure} will persist until an operator fixes the
   * projection, its tables or the database credentials. Other failures, such as an unavailable
   * database, are temporary and are handled by automatic retries. See {@code
   * docs/internals/toolkit.md} for a list of permanent and temporary failures.
   */
  public static boolean isPermanent(Throwable failure) {
    return (failure instanceof ProjectionException || failure instanceof SQLException)
        && (!Dialect.isTransient(failure) || Dialect.needsRepair(failure));
  }

  /**
   * Runs a projection that has no tables and handles only events that are written from now on.
   * Every application process that starts the projection receives all of those events.
   */
  public RunningProjection live(Projection projection) {
    var first =
        new AtomicReference<@Nullable Page>(
            context.log().read(Read.matching(EventQuery.ALL).backwards().atMost(1).upToDate()));
    var run =
        new ProjectionRun(
            context.log(),
            restored -> {
              Page end = first.getAndSet(null);
              return new LiveProjection(
                  context, projection, end == null ? restored : end.last() + 1);
            });
    return reporting(projection, run.start());
  }

  /**
   * Rebuilds a projection by populating new tables alongside the active tables and then switching
   * readers to the new tables. Readers see no interruption, and {@linkplain Effect side effects}
   * are not repeated. A failed rebuild leaves the active tables unchanged. If the projection has
   * stopped at an event, the tables are switched before that event, which is then {@linkplain
   * #retry retried}.
   *
   * <p>Any number of instances can call this method. One of them builds a new version, while the
   * others wait. If the builder crashes, another continues its work after the {@linkplain
   * Options#lease lease} has expired. A rebuild that keeps the version waits too, but then starts
   * at the first event.
   *
   * <p>On PostgreSQL, a rebuild keeps the owner and the row-level security policies of the tables.
   * The projection's schema can create policies too. In a new version, they replace the policies of
   * the same name, and all others stay. A rebuild fails if a policy uses a dropped column, a new
   * table lacks row-level security, or the view's query has been edited. A reset empties secured or
   * shared tables instead of dropping them, so rebuild afterward if the schema has changed or fills
   * them in a {@code DO} block. Deleting the projection drops the tables with their policies.
   *
   * @param workers the number of parallel workers, from 1 to 64. The rebuild uses one worker on
   *     SQLite, and while the workers' transactions conflict
   * @param watcher receives the progress several times per second
   * @throws ProjectionException if a newer version of the projection built the active tables; if a
   *     handler fails, unless the streams are independent and the event is already in quarantine;
   *     if the database fails; or if the rebuild cannot keep up with new events for ten minutes
   */
  public void rebuild(Projection projection, int workers, Consumer<Progress> watcher)
      throws InterruptedException {
    checkRules(projection);
    try {
      var resumption = new Resumption(context, generations, projection);
      boolean wasStopped = resumption.stop() != null;
      new Rebuild(context, clock, generations, validate(projection), watcher)
          .run(validate(projection, workers));
      if (wasStopped) {
        resumption.run(); // The new tables end where the old tables have ended.
        Quarantined stop = resumption.stop();
        if (stop != null) {
          throw resumption.failure(stop);
        }
      }
    } catch (SQLException e) {
      throw wrapFailure("rebuild", projection.name(), e);
    }
  }

  /**
   * Validates a projection before it starts. Throws if it has no handlers, or has a handler for a
   * class that the serializer does not know.
   */
  private Projection validate(Projection projection) {
    var _ = projection.query(context.events());
    return projection;
  }

  private static int validate(Projection projection, int workers) {
    Checks.argument(
        workers <= 1 || !projection.followsErasures(),
        "projection "
            + projection.name()
            + " handles erasures, which must keep their order with the events of all"
            + " streams: use 1 worker instead of "
            + workers);
    Checks.argument(
        workers >= 1 && workers <= Partition.MAX_PARTITIONS,
        "the number of workers must be between 1 and " + Partition.MAX_PARTITIONS);
    return workers;
  }

  // ---- quarantine

  /**
   * Applies the event of a stream that has {@linkplain Quarantined failed}, and then the events
   * that wait for it, in order. If the projection has stopped, this method applies events for at
   * most 30 seconds, and leaves the others to a running instance.
   *
   * @throws ProjectionException if an event fails; that event and the stream's later events keep
   *     waiting
   */
  public void retry(Projection projection, String stream) {
    requireReleased(projection, stream, false);
  }

  /**
   * {@linkplain #retry Retries} every quarantined stream once. A stream that fails again does not
   * stop the others. The projection applies no new events until this method returns.
   *
   * @return the streams that have failed again, including any at which the projection stops next
   * @throws ProjectionException if the database fails
   */
  public List<Quarantined> retryAll(Projection projection) {
    return release(
        projection, RequestedRetries::retryAll, new Resumption(context, generations, projection));
  }

  /**
   * Skips the failed event of a stream and then {@linkplain #retry retries} the remaining events.
   * Later rebuilds skip the event too.
   */
  public void skip(Projection projection, String stream) {
    requireReleased(projection, stream, true);
  }

  private void requireReleased(Projection projection, String stream, boolean skip) {
    var resumption = new Resumption(context, generations, projection);
    for (Quarantined entry :
        release(projection, retries -> retries.retry(stream, skip), resumption)) {
      if (entry.stream().equals(stream)) {
        throw resumption.failure(entry);
      }
    }
  }

  private interface Request {
    void execute(RequestedRetries retries) throws SQLException, InterruptedException;
  }

  private List<Quarantined> release(Projection projection, Request request, Resumption resumption) {
    try {
      Ownership owner = generations.acquireByForce(projection, "retry-" + UUID.randomUUID());
      var task = new ProjectionTask(context, projection, owner);
      try (var retries =
          new RequestedRetries(task, new InterruptibleWaits(), context.newMonitor(projection))) {
        request.execute(retries);
        if (!retries.hasStop()) {
          return retries.quarantined();
        }
      } finally {
        generations.releaseIfOwned(owner);
      }
      resumption.run();
      return context
          .database()
          .read(db -> Quarantine.list(db, projection.name(), owner.generation()));
    } catch (SQLException e) {
      throw wrapFailure("retry", projection.name(), e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new ProjectionException(
          "the retry of projection "
              + projection.name()
              + " was interrupted: retry again to continue",
          e);
    }
  }

  // ---- effects

  /**
   * Delivers the pending {@linkplain Effect side effects} of a projection to the receiver, in order
   * within each stream. Call this method periodically. Any number of processes can call it
   * concurrently.
   *
   * <p>After a crash, an effect may be delivered twice with the same key.
   *
   * @return the number of effects delivered successfully; failed effects are redelivered after a
   *     delay
   */
  public int deliver(Projection projection, Effect.Receiver receiver) {
    try {
      generations.prepare();
      return new Outbox(context.database(), clock, projection.name()).deliver(receiver);
    } catch (SQLException e) {
      throw wrapFailure("deliver effects of", projection.name(), e);
    }
  }

  // ---- state

  /**
   * Returns the controls for a database's projections. They throw {@link ProjectionException} if
   * the database fails.
   */
  public static WorkerAdmin admin(DataSource database) {
    return new ProjectionAdmin(new Database(database), null);
  }

  /**
   * Like {@link #admin(DataSource)}, but also measures the {@linkplain WorkerAdmin#lag lag}. The
   * lag is empty for a projection whose checkpoint does not belong to the given log.
   */
  public static WorkerAdmin admin(DataSource database, EventLog log) {
    return new ProjectionAdmin(new Database(database), log);
  }

  /** Returns the state of every projection in a database. */
  public static List<ProjectionState> list(DataSource database) {
    try {
      return preparedDatabase(database).read(ProjectionState::all);
    } catch (SQLException e) {
      throw wrapFailure("list", "projections", e);
    }
  }

  /**
   * Deletes a projection's tables and checkpoints, so that it starts from the first event the next
   * time it runs. Its {@linkplain Effect side effects} are then delivered again, with the same
   * idempotency keys as before. A PostgreSQL role that does not own the tables deletes their rows
   * instead; their version and their sequences then stay as they are. Tables that other roles may
   * use, or that have row-level security or other access restrictions, are also only emptied, and
   * keep their version.
   *
   * @return false if no projection has this name
   */
  public static boolean reset(DataSource database, String projection) {
    return reset(new Database(database), projection, false);
  }

  static boolean reset(Database database, String projection, boolean mustDrop) {
    try {
      database.prepare();
      return database.transaction(db ->
          (!mustDrop && PostgresSchema.emptyUnlessDroppable(db, projection))
              || TableGenerations.delete(db, database.dialect(db), projection));
    } catch (SQLException e) {
      throw wrapFailure(mustDrop ? "delete" : "reset", projection, e);
    }
  }

  /**
   * Returns the SQL script that creates the toolkit's tables, if they are missing, and the tables
   * of new projections in the current schema of a PostgreSQL database. After it has run, the
   * projections need only the privileges to read and change rows. Only a rebuild or a deletion
   * needs the owner.
   */
  public static String schemaSql(Projection... projections) {
    return PostgresSchema.script(List.of(projections));
  }

  private static Database preparedDatabase(DataSource source) throws SQLException {
    var database = new Database(source);
    database.prepare();
    return database;
  }

  static ProjectionException wrapFailure(String action, String projection, SQLException cause) {
    return new ProjectionException(
        "cannot %s %s: %s".formatted(action, projection, cause.getMessage())
            + PostgresSchema.advice(cause),
        cause);
  }
}
