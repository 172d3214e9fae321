package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.worker.core.Coverage;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Manages the generations of a read model's tables. A <em>generation</em> is one set of the tables,
 * and each rebuild creates a new set: {@code balances_g1}, then {@code balances_g2}. Readers query
 * views, such as {@code balances}, that point to the current generation. A <em>swap</em> points the
 * views to a new generation.
 *
 * <p>Only one process at a time, the <em>owner</em>, may write to a generation. The {@link
 * ProjectionRegistry} records owners and checkpoints.
 */
final class TableGenerations {

  /** How long to wait for readers' locks when altering or dropping tables. */
  private static final Duration DDL_LOCK_TIMEOUT = Duration.ofSeconds(5);

  /**
   * How long to wait before dropping old tables in H2. The delay protects a query that has already
   * resolved a name to an old table but has not started reading it.
   */
  private static final Duration DROP_DELAY = Duration.ofMillis(50);

  private final ProjectionContext context;
  private volatile boolean prepared;

  TableGenerations(ProjectionContext context) {
    this.context = context;
  }

  /** Creates the tables of the {@link ProjectionRegistry} if they are missing. */
  void prepare() throws SQLException {
    if (!prepared) {
      context.database().prepare();
      prepared = true;
    }
  }

  /**
   * Acquires a projection like {@link ProjectionRegistry#acquire}, and creates the first generation
   * if there is none.
   *
   * @throws ProjectionException if the tables were built by another version of the definition
   */
  @Nullable Ownership acquire(Projection projection, String owner, boolean force)
      throws SQLException {
    prepare();
    return context
        .database()
        .transaction(db -> {
          Ownership taken =
              ensureFirstGeneration(
                  db, projection, context.registry().acquire(db, projection, owner, force));
          if (taken != null) {
            projection.requireVersion(taken.version());
            completeSwap(db, projection);
            PostgresSchema.restartIfEmptied(db, projection, taken);
          }
          return taken;
        });
  }

  /** Acquires a projection even if another process owns it. */
  Ownership acquireByForce(Projection projection, String owner) throws SQLException {
    return Objects.requireNonNull(
        acquire(projection, owner, true), "a forced take always succeeds");
  }

  /** Acquires a projection even if another process owns it or another version built its tables. */
  Ownership acquireAnyVersion(Projection projection, String owner) throws SQLException {
    prepare();
    return context
        .database()
        .transaction(db -> {
          Ownership taken =
              ensureFirstGeneration(
                  db, projection, context.registry().acquire(db, projection, owner, true));
          return Objects.requireNonNull(taken, "a forced take always succeeds");
        });
  }

  private @Nullable Ownership ensureFirstGeneration(
      Connection db, Projection projection, @Nullable Ownership taken) throws SQLException {
    if (taken == null || taken.generation() > 0) {
      return taken;
    }
    // Choose an unused generation number, because an interrupted first start may have left tables
    // behind.
    int last = ProjectionRegistry.generations(db, projection.name()).stream().reduce(0, Math::max);
    int free = PostgresSchema.nextGeneration(db, projection, last, List.of());
    var first = new Ownership(projection.name(), free, projection.version(), taken.epoch());
    create(db, projection, first, 1);
    TableNames.sharedObjects(projection.schema())
        .forEach(name -> context.reporter().warnSharedObject(projection.name(), name));
    ProjectionRegistry.activate(db, first, projection);
    exposeToReaders(db, projection, first.generation());
    return first;
  }

  /** Completes an interrupted swap in databases where a swap takes several transactions. */
  private void completeSwap(Connection db, Projection projection) throws SQLException {
    Dialect dialect = context.database().dialect(db);
    if (dialect.ddlCommits()) {
      ViewSwap.end(db, dialect, projection.name());
    }
  }

  /**
   * Drops the temporary views that a swap creates in H2. They refer to the tables of both
   * generations, so they must be dropped before either set of tables can be.
   */
  private void dropSwapViews(Connection db, Projection projection) throws SQLException {
    completeSwap(db, projection);
    if (context.database().dialect(db).ddlCommits()) {
      ViewSwap.clear(db, projection.name());
    }
  }

  /** Releases a projection unless another process has already taken it over. */
  void releaseIfOwned(Ownership owner) throws SQLException {
    try {
      release(owner);
    } catch (FencedException e) {
      // another process has already taken over
    }
  }

  /**
   * Returns the current generation, whichever process owns it. Creates the first generation if
   * there is none.
   */
  Ownership current(Projection projection) throws SQLException {
    Ownership stored = find(projection);
    if (stored == null) {
      stored = acquireAnyVersion(projection, "first");
      releaseIfOwned(stored);
    }
    return stored;
  }

  /**
   * Returns the current generation, whichever process owns it. Returns null if there is no
   * generation yet.
   */
  @Nullable Ownership find(Projection projection) throws SQLException {
    prepare();
    Ownership stored =
        context
            .database()
            .<@Nullable Ownership>read(db -> ProjectionRegistry.find(db, projection.name()));
    return stored == null || stored.generation() == 0 ? null : stored;
  }

  /**
   * Returns whether all tables of a generation are visible to readers. In H2 they become visible
   * one at a time.
   */
  boolean isReadable(Ownership generation) throws SQLException {
    try {
      return context
          .database()
          .read(db -> {
            for (String table :
                Tables.tableNames(db, generation.projection(), generation.generation())) {
              Dialect.execute(db, "SELECT 1 FROM " + table + " WHERE 1 = 0");
            }
            return true;
          });
    } catch (SQLException e) {
      if (Dialect.isTransient(e)) {
        throw e;
      }
      return false;
    }
  }

  /** Releases an owned projection. */
  void release(Ownership owner) throws SQLException {
    context
        .database()
        .transaction(db -> {
          context.registry().release(db, owner);
          return true;
        });
  }

  /**
   * Changes the number of partitions of a generation, after advancing all existing partitions to
   * the same position.
   *
   * @return the resulting number, which is the old number while events that were passed over differ
   *     between the partitions or remain to be applied
   */
  int repartition(ProjectionTask task, int parts, InterruptibleWaits waits)
      throws SQLException, InterruptedException {
    Ownership owner = task.owner();
    List<String> types = task.projection().types(context.events());
    List<Coverage> positions = checkpoints(owner).stream().map(row -> row.coverage(types)).toList();
    if (positions.isEmpty()) {
      throw new FencedException(owner);
    }
    if (positions.size() == parts
        || positions.stream()
            .anyMatch(each ->
                each.isReplaying() || !each.missed().equals(positions.getFirst().missed()))) {
      return positions.size();
    }
    long furthest = positions.stream().mapToLong(Coverage::position).reduce(0, Math::max);
    if (positions.stream().anyMatch(each -> each.position() < furthest)) {
      new CatchUp(task, this, waits, Runnable::run)
          .runTo(Collections.nCopies(positions.size(), furthest));
    }
    context
        .database()
        .transaction(db -> {
          List<CheckpointDetails.Row> rows = CheckpointDetails.read(db, owner);
          if (ProjectionRegistry.clear(db, owner) != positions.size()) {
            throw new FencedException(owner);
          }
          ProjectionRegistry.createCheckpoints(db, owner, parts, furthest);
          var details =
              CheckpointDetails.of(
                  positions.getFirst(),
                  rows.getFirst().history(),
                  CheckpointDetails.Reading.of(task));
          for (int part = 0; part < parts; part++) {
            details.write(db, owner, part);
          }
          return true;
        });
    return parts;
  }

  List<CheckpointDetails.Row> checkpoints(Ownership owner) throws SQLException {
    return context.database().read(db -> CheckpointDetails.read(db, owner));
  }

  List<Long> positions(Ownership owner) throws SQLException {
    return context
        .database()
        .read(db -> ProjectionRegistry.positions(db, owner.projection(), owner.generation()));
  }

  /**
   * Returns, for each stream that is suspended after a failure, the position of its first unapplied
   * event.
   */
  Map<String, Long> quarantinedPositions(Ownership owner) throws SQLException {
    return context
        .database()
        .read(db -> Quarantine.positions(db, owner.projection(), owner.generation()));
  }

  /**
   * Creates a new, empty generation that is not visible to readers, and drops any generation that
   * an earlier rebuild left behind. If the earlier rebuild is still running, it will fail because
   * its checkpoints no longer exist.
   *
   * @param epoch the epoch of the {@link RebuildLease}
   */
  Ownership createNext(Projection projection, Ownership current, int parts, long epoch)
      throws SQLException {
    return context
        .database()
        .transaction(db -> {
          int last = current.generation();
          context.database().dialect(db).lockSchema(db);
          if (!isCurrent(db, current)) {
            throw new ProjectionException(
                "another rebuild of " + projection.name() + " finished first");
          }
          dropSwapViews(db, projection);
          for (int generation : ProjectionRegistry.generations(db, projection.name())) {
            last = Math.max(last, generation);
            if (generation != current.generation()) {
              drop(db, projection.name(), generation);
            }
          }
          List<String> tables = Tables.tableNames(db, projection.name(), current.generation());
          int free = PostgresSchema.nextGeneration(db, projection, last, tables);
          var next = new Ownership(projection.name(), free, projection.version(), epoch);
          create(db, projection, next, parts);
          if (context.database().dialect(db) == Dialect.POSTGRESQL) {
            new PostgresAccess(db, projection, current, next).close();
          }
          return next;
        });
  }

  /**
   * Makes the new generation visible to readers and releases ownership, so that any process can
   * take over the projection.
   */
  void swap(Projection projection, Ownership taken, Ownership next) throws SQLException {
    context
        .database()
        .transaction(db -> {
          Dialect dialect = context.database().dialect(db);
          dialect.lockSchema(db);
          if (dialect.ddlCommits()) {
            ViewSwap.begin(db, dialect, projection, taken.generation(), next.generation());
          }
          context.registry().renew(db, taken);
          // Another rebuild may have removed the new generation.
          if (!ProjectionRegistry.lockIfOwned(db, next)) {
            throw new FencedException(next);
          }
          Database.update(
              db,
              """
              DELETE FROM trimaran_outbox WHERE projection = ? AND generation = ? AND NOT EXISTS (
                SELECT 1 FROM trimaran_quarantine q
                WHERE q.projection = trimaran_outbox.projection AND q.generation = ?
                  AND q.stream = trimaran_outbox.stream
                  AND q.from_position <= trimaran_outbox.event_position)\
              """,
              next.projection(),
              next.generation(),
              taken.generation());
          ProjectionRegistry.activate(db, taken.withGeneration(next.generation()), projection);
          context.registry().release(db, taken);
          if (dialect == Dialect.POSTGRESQL) {
            Notes.takeEmptied(db, projection.name());
            dialect.setLockTimeout(db, DDL_LOCK_TIMEOUT);
            new PostgresAccess(db, projection, taken, next).open();
          }
          exposeToReaders(db, projection, next.generation()); // must be last, because it may commit
          return true;
        });
  }

  static boolean isCurrent(Connection db, Ownership generation) throws SQLException {
    Ownership active = ProjectionRegistry.find(db, generation.projection());
    return active != null && active.generation() == generation.generation();
  }

  /**
   * Drops a generation unless it is the current generation. The check matters when cleaning up
   * after a failed swap: if only the database's response was lost, the swap has committed and the
   * new generation is in use.
   */
  void remove(Projection projection, int generation) throws SQLException {
    context
        .database()
        .transaction(db -> {
          context.database().dialect(db).setLockTimeout(db, DDL_LOCK_TIMEOUT);
          Ownership active = ProjectionRegistry.find(db, projection.name());
          if (active == null || active.generation() != generation) {
            dropSwapViews(db, projection);
            drop(db, projection.name(), generation);
          }
          return true;
        });
  }

  /**
   * Drops the previous generation. If readers still use its tables, they are left for the next
   * rebuild to drop.
   */
  void retire(Projection projection, int generation, InterruptibleWaits waits)
      throws SQLException, InterruptedException {
    try {
      if (context.database().read(db -> context.database().dialect(db).ddlCommits())) {
        waits.sleep(DROP_DELAY);
      }
      remove(projection, generation);
    } catch (SQLException e) {
      if (!Dialect.isTransient(e)) {
        throw e;
      }
    }
  }

  /** Deletes a projection completely and fences off any process that is running it. */
  static boolean delete(Connection db, Dialect dialect, String projection) throws SQLException {
    Database.update(
        db, "UPDATE trimaran_projections SET epoch = epoch + 1 WHERE name = ?", projection);
    if (ProjectionRegistry.find(db, projection) == null) {
      return false;
    }
    Tables.dropViews(db, dialect, projection);
    for (int generation : ProjectionRegistry.generations(db, projection)) {
      Tables.drop(db, projection, generation);
    }
    deleteProgress(db, projection);
    Database.update(db, "DELETE FROM trimaran_projections WHERE name = ?", projection);
    return true;
  }

  static void deleteProgress(Connection db, String projection) throws SQLException {
    for (String rows :
        List.of("checkpoints", "checkpoint_details", "notes", "quarantine", "skipped", "outbox")) {
      Database.update(db, "DELETE FROM trimaran_" + rows + " WHERE projection = ?", projection);
    }
  }

  private void create(Connection db, Projection projection, Ownership owner, int parts)
      throws SQLException {
    // Create the checkpoints first. If two processes race, one of them fails here.
    ProjectionRegistry.createCheckpoints(db, owner, parts, 0);
    try {
      Tables.create(db, projection, owner.generation());
    } catch (ProjectionException e) {
      if (context.database().dialect(db).ddlCommits()) {
        discard(db, owner);
      }
      throw ProjectionException.ofSchema(projection.name(), e);
    }
  }

  /**
   * Cleans up after table creation has failed in a database such as H2, where each DDL statement
   * commits and a rollback is therefore not enough.
   */
  private static void discard(Connection db, Ownership owner) throws SQLException {
    db.rollback();
    drop(db, owner.projection(), owner.generation());
    Database.update(
        db,
        "DELETE FROM trimaran_projections WHERE name = ? AND epoch = ? AND generation = 0",
        owner.projection(),
        owner.epoch());
    db.commit();
  }

  /** Makes the current generation visible to readers. */
  private void exposeToReaders(Connection db, Projection projection, int generation)
      throws SQLException {
    Dialect dialect = context.database().dialect(db);
    if (dialect.ddlCommits()) {
      ViewSwap.end(db, dialect, projection.name());
      return;
    }
    Tables.pointViews(db, dialect, projection.name(), generation);
  }

  private static void drop(Connection db, String projection, int generation) throws SQLException {
    for (String table :
        List.of("trimaran_checkpoints", "trimaran_checkpoint_details", "trimaran_quarantine")) {
      Database.update(
          db,
          "DELETE FROM " + table + " WHERE projection = ? AND generation = ?",
          projection,
          generation);
    }
    // Delete pending side effects only if this generation never became current. The side effects of
    // a formerly current generation still have to be delivered.
    Database.update(
        db,
        """
        DELETE FROM trimaran_outbox WHERE projection = ? AND generation = ?
          AND generation > (SELECT generation FROM trimaran_projections WHERE name = ?)\
        """,
        projection,
        generation,
        projection);
    Tables.drop(db, projection, generation);
  }
}
