package dev.trimaran.events.toolkit.projection;

import dev.trimaran.base.Checks;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ProjectionReport;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import javax.sql.DataSource;

/**
 * Keeps read models in a database up to date with a log.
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
 * <p>Each worker uses one connection, and each projection sometimes uses one more.
 */
public final class Projector {

  private final ProjectionContext context;
  private final InstantSource clock;
  private final TableGenerations generations;

  /** The names of all projections started here. Projectors derived from this one share the set. */
  private final Set<String> started;

  private Projector(ProjectionContext context, InstantSource clock, Set<String> started) {
    this.started = started;
    this.context = context;
    this.clock = clock;
    this.generations = new TableGenerations(context);
  }

  /** Creates a projector for a SQLite, H2 or PostgreSQL database. */
  public static Projector of(EventLog log, EventSerializer events, DataSource database) {
    return of(log, events, database, Options.DEFAULT, InstantSource.system());
  }

  /**
   * @param clock for leases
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
        ConcurrentHashMap.newKeySet());
  }

  /**
   * Sets a listener that receives each stream that is put into {@linkplain Quarantined quarantine},
   * with the projection's name. It runs on the thread that writes the tables. The projector also
   * logs such streams, and {@link RunningProjection#failure} returns them.
   */
  public Projector onQuarantine(BiConsumer<String, Quarantined> listener) {
    return new Projector(context.with(context.reporter().with(listener)), clock, started);
  }

  /** The same projector with one more listener, which receives progress and failures. */
  public Projector reportingTo(ProjectionListener listener) {
    return new Projector(context.with(context.reporter().and(listener)), clock, started);
  }

  // ---- running

  /**
   * Runs a projection on the threads that call {@link RunningProjection#await}. After an append the
   * caller waits for its position, which updates the read model, and then reads its own write. The
   * tables exist when this method returns. If they cannot be created, {@code await} tries again and
   * throws the reason.
   */
  public RunningProjection inline(Projection projection) {
    var run = new InlineRun(context, generations, projection);
    return reporting(projection, run.start(), run::status);
  }

  /**
   * Runs a projection in the background, in one process at a time. The tables can be queried when
   * this method returns, although they may not show all events yet. If the database is unavailable,
   * it returns anyway: {@link RunningProjection#failure} has the reason, and the run keeps trying.
   *
   * @throws ProjectionException when the tables cannot be created because the schema is wrong
   */
  public RunningProjection async(Projection projection) {
    return async(projection, 1);
  }

  /**
   * Runs a projection in the background with several workers. Events of one stream are handled in
   * order, but not those of different streams. So rows that several streams change must not depend
   * on their order.
   */
  public RunningProjection async(Projection projection, int workers) {
    var run = new AsyncRun(context, generations, checked(projection), checked(workers));
    return reporting(projection, run.start(), run::status);
  }

  private RunningProjection reporting(
      Projection projection, RunningProjection run, Supplier<Optional<ProjectionReport>> status) {
    started.add(projection.name());
    return new ReportingRun(run, status, context.log()).start();
  }

  /** Whether this projector has ever started a projection of this name, in any mode. */
  public boolean hasStarted(Projection projection) {
    return started.contains(projection.name());
  }

  /** Whether an older version of a projection has filled its tables. */
  public boolean needsRebuild(Projection projection) {
    try {
      Ownership current = generations.find(projection);
      return current != null && current.version() < projection.version();
    } catch (SQLException e) {
      throw failed("read the version of", projection.name(), e);
    }
  }

  /**
   * Whether a {@link RunningProjection#failure} is permanent until an operator repairs the
   * projection, its tables or the login. Others, such as an unavailable database, are retried.
   * {@code docs/internals/toolkit.md} lists both.
   */
  public static boolean isPermanent(Throwable failure) {
    return (failure instanceof ProjectionException || failure instanceof SQLException)
        && (!Dialect.isTransient(failure) || Dialect.needsRepair(failure));
  }

  /**
   * Runs a projection without tables that handles only new events, in each process that starts it.
   */
  public RunningProjection live(Projection projection) {
    var run = new LiveRun(context, projection);
    return reporting(projection, run.start(), run::status);
  }

  /**
   * Rebuilds a projection: fills new tables beside those in use, then swaps them. Readers only
   * notice the new content, and effects are not repeated. When it fails, nothing has changed.
   *
   * @param workers that divide the streams among them
   * @param watcher receives the progress several times a second
   * @throws ProjectionException when a newer version has filled the tables, when an event fails
   *     that the current tables have handled, when the database fails, or when new events arrive
   *     faster than the workers handle them for ten minutes
   */
  public void rebuild(Projection projection, int workers, Consumer<Progress> watcher)
      throws InterruptedException {
    try {
      new Rebuild(context, clock, generations, checked(projection), watcher).run(checked(workers));
    } catch (SQLException e) {
      throw failed("rebuild", projection.name(), e);
    }
  }

  /** Rejects a projection without handlers, or with one for an unknown class, before it starts. */
  private Projection checked(Projection projection) {
    var unused = projection.query(context.events());
    return projection;
  }

  private static int checked(int workers) {
    Checks.argument(
        workers >= 1 && workers <= Partition.MAX_PARTS,
        "the number of workers must be between 1 and " + Partition.MAX_PARTS);
    return workers;
  }

  // ---- quarantine

  /**
   * Retries the events of a stream in quarantine, in order.
   *
   * @throws ProjectionException when one fails; it and all later ones stay in quarantine
   */
  public void retry(Projection projection, String stream) {
    release(projection, stream, false);
  }

  /** As {@link #retry}, without the event that failed; rebuilds leave it out too. */
  public void skip(Projection projection, String stream) {
    release(projection, stream, true);
  }

  private void release(Projection projection, String stream, boolean skip) {
    try {
      new QuarantineRetry(context, generations, projection, stream).run(skip);
    } catch (SQLException e) {
      throw failed("retry", projection.name(), e);
    }
  }

  // ---- effects

  /**
   * Delivers the due effects of a projection, in order for each stream. Call it repeatedly, from
   * any number of processes.
   *
   * @return how many succeeded; failed ones are delivered again after a pause
   */
  public int deliver(Projection projection, Effect.Receiver receiver) {
    try {
      generations.prepare();
      return new Outbox(context.database(), clock, projection.name()).deliver(receiver);
    } catch (SQLException e) {
      throw failed("deliver effects of", projection.name(), e);
    }
  }

  // ---- state

  /** All projections in a database. */
  public static List<ProjectionState> list(DataSource database) {
    try {
      return known(database).read(ProjectionState::all);
    } catch (SQLException e) {
      throw failed("list", "projections", e);
    }
  }

  /**
   * Removes a projection with its tables, so that it starts from the first event when it runs
   * again. Its effects are then delivered again, with the same keys.
   *
   * @return false when there is none of that name
   */
  public static boolean reset(DataSource database, String projection) {
    try {
      Database known = known(database);
      return known.transaction(db -> TableGenerations.forget(db, known.dialect(db), projection));
    } catch (SQLException e) {
      throw failed("reset", projection, e);
    }
  }

  private static Database known(DataSource source) throws SQLException {
    var database = new Database(source);
    database.prepare();
    return database;
  }

  private static ProjectionException failed(String what, String projection, SQLException cause) {
    return new ProjectionException(
        "cannot %s %s: %s".formatted(what, projection, cause.getMessage()), cause);
  }
}
