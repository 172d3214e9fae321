package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.status.Lag;
import dev.trimaran.events.toolkit.worker.Adapter;
import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.core.Coverage;
import dev.trimaran.events.toolkit.worker.core.Notice;
import dev.trimaran.events.toolkit.worker.core.Result;
import dev.trimaran.events.toolkit.worker.core.Versions;
import dev.trimaran.events.toolkit.worker.history.History;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The adapter of a projection with a checkpoint. Its lease is in the database. A former owner's
 * transactions are fenced, so an instance can take the lease at any time without repeating an
 * event.
 */
final class OwnedProjection extends ProjectionAdapter {

  /**
   * The number of partitions that stands for {@link Projector#inline}, which never waits for the
   * lease.
   */
  static final int INLINE = 0;

  /** The thread that resets the log may have an open transaction that has read the tables. */
  private static final Duration RESET_LOCK_TIMEOUT = Duration.ofSeconds(5);

  final TableGenerations generations;
  final AutomaticRetries retries;
  final int workers;

  /** The quarantined streams of each partition, as of the last tenure. */
  final Map<Integer, List<Quarantined>> quarantined = new ConcurrentHashMap<>();

  /** See {@link OutdatedTables#hasLateEvents}. */
  volatile boolean hasLateEvents;

  private final String id = UUID.randomUUID().toString();
  private final Lock lock = new ReentrantLock();
  private final Supersession supersession;
  private boolean hasStaleTables;
  private @Nullable Ownership acquired;
  private boolean ownerReadsLess;

  /** The owner's failed event, as a standby has last observed it. */
  private volatile @Nullable Throwable observedFailure;

  /** Whether the database has had no failed event at the last read of {@link #storedPosition}. */
  private volatile boolean hasNoStoredFailure;

  private List<CheckpointDetails.Row> observedRows = List.of();
  private volatile boolean isReadable;
  private volatile boolean isStandby;
  private volatile List<CheckpointDetails.Row> verified = List.of();

  /** Creates an adapter. Tables are stale if a test has reset the store since they were built. */
  OwnedProjection(
      ProjectionContext context,
      TableGenerations generations,
      Projection projection,
      int workers,
      boolean hasStaleTables) {
    super(context, projection);
    this.generations = generations;
    this.retries = new AutomaticRetries(waits);
    this.workers = workers;
    this.hasStaleTables = hasStaleTables;
    this.supersession = new Supersession(context.registry(), projection);
  }

  void prepare() throws SQLException {
    generations.prepare();
    lock.lock();
    try {
      if (hasStaleTables) {
        context
            .database()
            .transaction(db -> {
              Dialect dialect = context.database().dialect(db);
              dialect.setLockTimeout(db, RESET_LOCK_TIMEOUT);
              return PostgresSchema.emptyUnlessDroppable(db, projection.name())
                  || TableGenerations.delete(db, dialect, projection.name());
            });
        hasStaleTables = false;
      }
    } finally {
      lock.unlock();
    }
  }

  @Override
  public void discardStaleData() {
    try {
      prepare();
    } catch (SQLException e) {
      if ("55P03".equals(e.getSQLState())) { // lock_not_available
        throw new ProjectionException(
            "cannot reset "
                + projection.name()
                + ", because an open transaction has used its tables: reset before the test's"
                + " transaction queries a read model",
            e);
      }
      throw Projector.wrapFailure("reset", projection.name(), e);
    }
  }

  @Override
  public Result.Observed observe() throws SQLException {
    prepare();
    Result.Observed observed =
        workers == INLINE
            ? new Result.Observed("", false, 0, false, settings().types())
            : context.database().read(this::observe);
    OutdatedTables.requireAllTypes(context, projection, observedRows);
    if (isStandby && !isReadable) {
      Ownership current = generations.find(projection);
      isReadable = current != null && generations.isReadable(current);
    }
    return observed;
  }

  private Result.Observed observe(Connection db) throws SQLException {
    String owner = context.registry().holder(db, projection.name());
    Ownership stored = ProjectionRegistry.find(db, projection.name());
    observedRows = List.of();
    if (supersession.observe(stored, !owner.isEmpty())) {
      isStandby = true;
      ownerReadsLess = false;
      // The lease must look taken even while it is free.
      return new Result.Observed("newer version", false, 0, false, settings().types());
    }
    isStandby = !owner.isEmpty() && !owner.equals(id);
    List<CheckpointDetails.Row> rows = writableCheckpoints(db, stored);
    observedRows = rows;
    if (isStandby && stored != null && !rows.isEmpty()) {
      observeDefects(db, stored, rows);
    }
    CheckpointDetails details = rows.isEmpty() ? null : rows.getFirst().details();
    List<String> types = details == null ? settings().types() : details.types();
    Versions versions = details == null ? Versions.UNKNOWN : details.ownerVersions();
    ownerReadsLess =
        !types.containsAll(settings().types()) || settings().versions().exceeds(versions);
    return new Result.Observed(owner, owner.equals(id), 0, false, types, versions);
  }

  private void observeDefects(Connection db, Ownership stored, List<CheckpointDetails.Row> rows)
      throws SQLException {
    hasLateEvents = OutdatedTables.hasLateEvents(db, projection, stored);
    Quarantined latest = Quarantine.latest(db, stored);
    hasNoStoredFailure = latest == null;
    observedFailure =
        latest == null
            ? null
            : QuarantineException.of(
                projection.name(),
                latest,
                rows.get(Partition.of(latest.stream(), rows.size()).number()).position());
  }

  /** Throws a {@link ProjectionException} if this instance must not write to the tables. */
  private List<CheckpointDetails.Row> writableCheckpoints(Connection db, @Nullable Ownership stored)
      throws SQLException {
    if (stored == null || stored.generation() == 0) {
      return List.of();
    }
    projection.requireVersion(stored.version());
    List<CheckpointDetails.Row> rows = CheckpointDetails.read(db, stored);
    projection.sql().requireConversions(projection.name(), context.events(), rows);
    return rows;
  }

  @Override
  public void announce() throws SQLException {
    if (ownerReadsLess) {
      acquire(true);
    }
  }

  @Override
  public Adapter.@Nullable Session claim() throws SQLException {
    return acquire(workers == INLINE);
  }

  private @Nullable ProjectionSession acquire(boolean force) throws SQLException {
    try {
      Ownership owner = generations.acquire(projection, id, force);
      if (owner == null) {
        return null;
      }
      acquired = owner;
      requireAllTypes(owner);
      var task = new ProjectionTask(context, projection, owner);
      List<String> dropped =
          context.database().transaction(db -> CheckpointDetails.adopt(db, task));
      isReadable = true;
      isStandby = false;
      observedFailure = null;
      lastFailure = null;
      return new ProjectionSession(this, task, dropped);
    } catch (FencedException e) {
      return null;
    }
  }

  /** Repeats the check of {@link #observe}, because the former owner may have moved on since. */
  private void requireAllTypes(Ownership owner) throws SQLException {
    try {
      OutdatedTables.requireAllTypes(context, projection, generations.checkpoints(owner));
    } catch (RuntimeException e) {
      release();
      throw e;
    }
  }

  @Override
  public void release() throws SQLException {
    if (acquired != null) {
      generations.releaseIfOwned(acquired);
      acquired = null;
    }
  }

  /** Checks that a checkpoint belongs to this log. A checkpoint without a history is trusted. */
  void verify(Coverage coverage, @Nullable History history) {
    verifying(() -> {
      StoredProgress.verify(log(), coverage, history);
      return true;
    });
  }

  @Override
  Optional<Lag> storedLag(WorkerClock clock) throws SQLException {
    return context
        .database()
        .read(db -> StoredProgress.read(db, ProjectionRegistry.find(db, projection.name())))
        .lag(log(), clock, settings().types());
  }

  /** The progress of the current tables, and whether this version has built them. */
  private record Checkpoints(
      List<CheckpointDetails.Row> rows, List<Quarantined> quarantined, boolean hasOwnVersion) {}

  private Checkpoints checkpoints(Connection db) throws SQLException {
    Ownership stored = ProjectionRegistry.find(db, projection.name());
    if (stored == null) {
      return new Checkpoints(List.of(), List.of(), true);
    }
    boolean hasOwnVersion = stored.version() == projection.version();
    return new Checkpoints(
        hasOwnVersion ? writableCheckpoints(db, stored) : CheckpointDetails.read(db, stored),
        Quarantine.list(db, projection.name(), stored.generation()),
        hasOwnVersion);
  }

  @Override
  Reached storedPosition() {
    try {
      prepare();
      List<String> types = settings().types();
      Checkpoints stored = context.database().read(this::checkpoints);
      hasNoStoredFailure = stored.quarantined().isEmpty();
      List<CheckpointDetails.Row> rows = stored.rows();
      if (!rows.equals(verified) || hasLostHistory) {
        rows.forEach(row -> verify(row.coverage(types), row.history()));
        if (stored.hasOwnVersion()) {
          OutdatedTables.requireAllTypes(context, projection, rows);
        }
        verified = rows;
      }
      lastFailure = null;
      // The tables of another version never receive the types that only this version follows.
      long position =
          rows.stream()
              .map(row -> row.coverage(types))
              .map(each -> stored.hasOwnVersion() ? each.adopt(types, each.position()) : each)
              .mapToLong(Coverage::readFrom)
              .min()
              .orElse(0);
      return new Reached(position, stored.quarantined());
    } catch (SQLException | ProjectionException | EventLogException e) {
      // The worker reports a missing rebuild itself, and notices when it has happened.
      lastFailure = e instanceof ProjectionException failure && failure.needsRebuild() ? null : e;
      return Reached.UNKNOWN;
    }
  }

  @Override
  public void report(Notice notice) {
    if (notice instanceof Notice.Progressed) {
      lastFailure = null;
      hasNoStoredFailure = false;
    }
    super.report(notice);
  }

  @Override
  Optional<Throwable> defect(boolean isLoaded) {
    Optional<Throwable> failed =
        isStandby
            ? Optional.ofNullable(observedFailure)
            : Stream.<Throwable>concat(
                    stops.values().stream(),
                    quarantined().stream()
                        .map(each -> new QuarantineException(projection.name(), each)))
                .findFirst();
    // Since the last tenure or observation, another instance may have passed the event.
    failed = failed.filter(_ -> isLoaded || !hasNoStoredFailure);
    return failed.isEmpty() && hasLateEvents
        ? Optional.of(ProjectionException.ofLateEvents(projection.name()))
        : failed;
  }

  @Override
  Optional<Throwable> superseded() {
    return supersession.reason();
  }

  @Override
  boolean isReadable() {
    return isReadable;
  }

  @Override
  boolean isStandby() {
    return isStandby;
  }

  @Override
  List<Quarantined> quarantined() {
    return quarantined.values().stream().flatMap(List::stream).toList();
  }
}
