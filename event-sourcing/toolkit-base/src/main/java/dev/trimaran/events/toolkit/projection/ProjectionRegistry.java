package dev.trimaran.events.toolkit.projection;

import static dev.trimaran.events.toolkit.projection.Database.query;
import static dev.trimaran.events.toolkit.projection.Database.update;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * Stores each projection's owner, current generation and checkpoints in the tables {@code
 * trimaran_projections} and {@code trimaran_checkpoints}. The <em>owner</em> is the one application
 * process that may write to the read model, and it holds a lease. A <em>generation</em> is one set
 * of the read model's tables; each rebuild creates a new set. Each partition (a subset of the
 * streams) has its own checkpoint.
 *
 * <p>Correctness does not depend on the lease, which only limits how often ownership changes. It
 * depends on the <em>epoch</em>, a fencing token. Each new owner increments the epoch and stores it
 * in the checkpoints, which makes writes by earlier owners fail. Clock skew can therefore delay a
 * projection but never corrupt its rows.
 */
final class ProjectionRegistry {

  static final List<String> TABLES =
      List.of(
          """
          CREATE TABLE IF NOT EXISTS trimaran_projections (
            name VARCHAR(100) NOT NULL PRIMARY KEY, version INT NOT NULL, generation INT NOT NULL,
            epoch BIGINT NOT NULL, owner VARCHAR(100) NOT NULL, lease_until_ms BIGINT NOT NULL)\
          """,
          """
          CREATE TABLE IF NOT EXISTS trimaran_format (version INT NOT NULL PRIMARY KEY)\
          """,
          """
          CREATE TABLE IF NOT EXISTS trimaran_tables (
            projection VARCHAR(100) NOT NULL, generation INT NOT NULL, ordinal INT NOT NULL,
            name VARCHAR(50) NOT NULL, PRIMARY KEY (projection, generation, ordinal))\
          """,
          """
          CREATE TABLE IF NOT EXISTS trimaran_checkpoints (
            projection VARCHAR(100) NOT NULL, generation INT NOT NULL, part INT NOT NULL,
            epoch BIGINT NOT NULL, next_position BIGINT NOT NULL,
            PRIMARY KEY (projection, generation, part))\
          """,
          """
          CREATE TABLE IF NOT EXISTS trimaran_quarantine (
            projection VARCHAR(100) NOT NULL, generation INT NOT NULL,
            failed_position BIGINT NOT NULL, stream VARCHAR NOT NULL, revision BIGINT NOT NULL,
            from_position BIGINT NOT NULL, failure VARCHAR NOT NULL,
            PRIMARY KEY (projection, generation, failed_position))\
          """,
          """
          CREATE TABLE IF NOT EXISTS trimaran_skipped (
            projection VARCHAR(100) NOT NULL, stream VARCHAR NOT NULL, revision BIGINT NOT NULL)\
          """,
          """
          CREATE TABLE IF NOT EXISTS trimaran_outbox (
            projection VARCHAR(100) NOT NULL, generation INT NOT NULL, event_position BIGINT NOT NULL,
            ordinal INT NOT NULL, stream VARCHAR NOT NULL, event_id VARCHAR(36) NOT NULL,
            topic VARCHAR NOT NULL, payload VARCHAR NOT NULL, attempts INT NOT NULL,
            due_ms BIGINT NOT NULL, failure VARCHAR NOT NULL,
            PRIMARY KEY (projection, event_position, ordinal, generation))\
          """,
          """
          CREATE TABLE IF NOT EXISTS trimaran_checkpoint_details (
            projection VARCHAR(100) NOT NULL, generation INT NOT NULL, part INT NOT NULL,
            epoch BIGINT NOT NULL, details VARCHAR NOT NULL,
            PRIMARY KEY (projection, generation, part))\
          """,
          """
          CREATE TABLE IF NOT EXISTS trimaran_notes (
            projection VARCHAR(100) NOT NULL, kind VARCHAR(10) NOT NULL, event_position BIGINT NOT NULL,
            stream VARCHAR NOT NULL, since_ms BIGINT NOT NULL,
            PRIMARY KEY (projection, kind, event_position))\
          """,
          """
          CREATE INDEX IF NOT EXISTS trimaran_outbox_waiting
          ON trimaran_outbox (projection, stream, due_ms)\
          """);

  /**
   * The format version of the registry tables. A release whose changes older releases cannot ignore
   * must increment it and migrate older tables. Tables without a stored version have format 1.
   */
  static final int FORMAT_VERSION = 1;

  private static final String UNIQUE_VIOLATION = "23505";

  private final InstantSource clock;
  private final Duration lease;

  /** For each lease that ends later than a new one would, since when its end has not changed. */
  private final Map<String, Sighting> distantLeases = new ConcurrentHashMap<>();

  private record Lease(String owner, long untilMs) {}

  private record Sighting(long untilMs, long sinceNanos) {}

  ProjectionRegistry(InstantSource clock, Duration lease) {
    this.clock = clock;
    this.lease = lease;
  }

  /**
   * Creates any missing registry tables.
   *
   * @throws ProjectionException if the existing tables have a newer format
   */
  static void create(Connection db, Dialect dialect) throws SQLException {
    if (dialect == Dialect.POSTGRESQL) {
      PostgresSchema.createMissing(db);
    } else {
      for (String table : TABLES) {
        dialect.createMissing(db, table);
      }
    }
    List<Integer> format =
        query(db, "SELECT version FROM trimaran_format ORDER BY 1 DESC", row -> row.getInt(1));
    if (format.isEmpty()) {
      try {
        insertUnique(db, "INSERT INTO trimaran_format VALUES (?)", FORMAT_VERSION);
      } catch (SQLTransientException e) {
        // another process is starting concurrently and inserts the same row
      }
    } else if (format.getFirst() > FORMAT_VERSION) {
      throw new ProjectionException(
          String.format(
              Locale.ROOT,
              "the trimaran_* tables in this database have format %d, but this release supports"
                  + " formats up to %d: use the release that created them or a newer one",
              format.getFirst(),
              FORMAT_VERSION));
    }
  }

  /** Returns whether the registry tables are visible to this connection. */
  static boolean exists(Connection db) throws SQLException {
    try {
      find(db, "");
      return true;
    } catch (SQLException e) {
      if (Dialect.isTransient(e)) {
        throw e;
      }
      return false;
    }
  }

  /**
   * Acquires ownership of a projection and fences off all previous owners.
   *
   * @param owner the id of the new owner
   * @param force whether to take over even if another owner's lease has not expired
   * @return the ownership, or null if another process holds the lease
   */
  @Nullable Ownership acquire(Connection db, Projection projection, String owner, boolean force)
      throws SQLException {
    long now = clock.millis();
    String name = projection.name();
    String acquireSql =
        """
        UPDATE trimaran_projections SET epoch = epoch + 1, owner = ?, lease_until_ms = ?
        WHERE name = ? AND (lease_until_ms <= ? OR lease_until_ms = ? OR owner = ?)\
        """;
    long expiredBy = force ? Long.MAX_VALUE : now;
    long until = now + lease.toMillis();
    if (update(db, acquireSql, owner, until, name, expiredBy, abandonedUntilMs(name), owner) == 0) {
      if (find(db, name) != null) {
        return null;
      }
      // The projection may be missing because it was reset, and its owner from before the reset may
      // still try to write. Start with a random epoch so that it does not match that owner's epoch.
      long epoch = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE / 2);
      String insert = "INSERT INTO trimaran_projections VALUES (?, ?, 0, ?, ?, ?)";
      insertUnique(db, insert, name, projection.version(), epoch, owner, until);
    }
    Ownership taken = find(db, name);
    if (taken != null) {
      fence(db, taken);
      Notes.replaceHung(db, name, List.of());
    }
    return taken;
  }

  /** Stores a new epoch in the checkpoints, and in those of their details that are valid. */
  static void fence(Connection db, Ownership taken) throws SQLException {
    String where = " WHERE projection = ? AND generation = ?";
    String name = taken.projection();
    List<Long> epochs =
        query(
            db,
            "SELECT DISTINCT epoch FROM trimaran_checkpoints" + where,
            row -> row.getLong(1),
            name,
            taken.generation());
    update(
        db,
        "UPDATE trimaran_checkpoints SET epoch = ?" + where,
        taken.epoch(),
        name,
        taken.generation());
    for (long epoch : epochs) {
      update(
          db,
          "UPDATE trimaran_checkpoint_details SET epoch = ?" + where + " AND epoch = ?",
          taken.epoch(),
          name,
          taken.generation(),
          epoch);
    }
  }

  /** Locks a projection's row until the transaction ends. */
  static void lock(Connection db, String name) throws SQLException {
    update(db, "UPDATE trimaran_projections SET epoch = epoch WHERE name = ?", name);
  }

  static List<String> names(Connection db) throws SQLException {
    return query(
        db, "SELECT name FROM trimaran_projections ORDER BY name", row -> row.getString(1));
  }

  /** Returns the ID of the lease holder, or an empty string if the lease is free or has expired. */
  String holder(Connection db, String name) throws SQLException {
    Lease stored = lease(db, name);
    return stored != null && isLive(name, stored.untilMs()) ? stored.owner() : "";
  }

  private static @Nullable Lease lease(Connection db, String name) throws SQLException {
    String sql = "SELECT owner, lease_until_ms FROM trimaran_projections WHERE name = ?";
    List<Lease> found = query(db, sql, row -> new Lease(row.getString(1), row.getLong(2)), name);
    return found.isEmpty() ? null : found.getFirst();
  }

  /**
   * Returns the current generation, version and epoch of a projection, whichever process owns it.
   * Returns null if the projection is unknown.
   */
  static @Nullable Ownership find(Connection db, String name) throws SQLException {
    List<Ownership> found =
        query(
            db,
            "SELECT generation, version, epoch FROM trimaran_projections WHERE name = ?",
            row -> new Ownership(name, row.getInt(1), row.getInt(2), row.getLong(3)),
            name);
    return found.isEmpty() ? null : found.getFirst();
  }

  /**
   * Inserts a row. Throws a transient exception if another process inserts the same row
   * concurrently.
   */
  private static void insertUnique(Connection db, String insert, Object... values)
      throws SQLException {
    try {
      update(db, insert, values);
    } catch (SQLException e) {
      if (UNIQUE_VIOLATION.equals(e.getSQLState())) {
        throw new SQLTransientException(
            "another process is inserting the same row concurrently", e);
      }
      throw e;
    }
  }

  /** Returns the time at which a lease that is acquired or renewed now should next be renewed. */
  Instant nextRenewal() {
    return clock.instant().plus(lease.dividedBy(3));
  }

  /**
   * Returns whether a stored lease is in force. After the clock was set back, the lease of a
   * crashed holder seems to last for hours. It therefore also ends when it is not renewed for its
   * duration.
   *
   * @param key identifies the lease among those of all projections
   */
  boolean isLive(String key, long untilMs) {
    long remainingMs = untilMs - clock.millis();
    if (remainingMs <= lease.toMillis()) {
      distantLeases.remove(key);
      return remainingMs > 0;
    }
    Sighting first =
        distantLeases.merge(
            key,
            new Sighting(untilMs, System.nanoTime()),
            (old, fresh) -> old.untilMs() == untilMs ? old : fresh);
    return !isAbandoned(first);
  }

  private boolean isAbandoned(Sighting first) {
    return System.nanoTime() - first.sinceNanos() >= lease.toNanos();
  }

  /** Returns the end of a distant lease that {@link #isLive} has found abandoned, or 0. */
  private long abandonedUntilMs(String key) {
    return distantLeases.get(key) instanceof Sighting first && isAbandoned(first)
        ? first.untilMs()
        : 0;
  }

  long nowMs() {
    return clock.millis();
  }

  boolean isDue(Instant renewal) {
    // A renewal that is further away than a new one means that the clock was set back.
    return !clock.instant().isBefore(renewal) || renewal.isAfter(nextRenewal());
  }

  /** Renews the lease. */
  void renew(Connection db, Ownership owner) throws SQLException {
    setLeaseExpiry(db, owner, clock.millis() + lease.toMillis());
  }

  /** Releases the lease, so that others can take over immediately. */
  void release(Connection db, Ownership owner) throws SQLException {
    setLeaseExpiry(db, owner, 0);
  }

  private static void setLeaseExpiry(Connection db, Ownership owner, long millis)
      throws SQLException {
    String sql = "UPDATE trimaran_projections SET lease_until_ms = ? WHERE name = ? AND epoch = ?";
    if (update(db, sql, millis, owner.projection(), owner.epoch()) == 0) {
      throw new FencedException(owner);
    }
  }

  /** Makes a generation the current generation, which is used for all further reads and writes. */
  static void activate(Connection db, Ownership owner, Projection projection) throws SQLException {
    String sql =
        """
        UPDATE trimaran_projections SET generation = ?, version = ? WHERE name = ? AND epoch = ?\
        """;
    int version = projection.version();
    if (update(db, sql, owner.generation(), version, owner.projection(), owner.epoch()) == 0) {
      throw new FencedException(owner);
    }
  }

  /** Returns the generations of a projection that have a checkpoint or a table. */
  static List<Integer> generations(Connection db, String projection) throws SQLException {
    return query(
        db,
        """
        SELECT generation FROM trimaran_checkpoints WHERE projection = ?
        UNION SELECT generation FROM trimaran_tables WHERE projection = ? ORDER BY 1\
        """,
        row -> row.getInt(1),
        projection,
        projection);
  }

  // ---- checkpoints

  /**
   * Returns whether the ownership is still valid. The check locks the checkpoints, so the result
   * stays true until the transaction ends.
   */
  static boolean lockIfOwned(Connection db, Ownership owner) throws SQLException {
    String sql =
        """
        UPDATE trimaran_checkpoints SET epoch = epoch
        WHERE projection = ? AND generation = ? AND epoch = ?\
        """;
    return update(db, sql, owner.projection(), owner.generation(), owner.epoch()) > 0;
  }

  /** Deletes the checkpoints of a generation if the ownership is still valid. */
  static int clear(Connection db, Ownership owner) throws SQLException {
    return update(
        db,
        "DELETE FROM trimaran_checkpoints WHERE projection = ? AND generation = ? AND epoch = ?",
        owner.projection(),
        owner.generation(),
        owner.epoch());
  }

  /**
   * Creates one checkpoint per partition, all at the same position, for a generation that has no
   * checkpoints.
   */
  static void createCheckpoints(Connection db, Ownership owner, int parts, long position)
      throws SQLException {
    for (int part = 0; part < parts; part++) {
      insertUnique(
          db,
          "INSERT INTO trimaran_checkpoints VALUES (?, ?, ?, ?, ?)",
          owner.projection(),
          owner.generation(),
          part,
          owner.epoch(),
          position);
    }
  }

  /** Returns the first unprocessed position of each partition of a generation. */
  static List<Long> positions(Connection db, String projection, int generation)
      throws SQLException {
    return query(
        db,
        """
        SELECT next_position FROM trimaran_checkpoints
        WHERE projection = ? AND generation = ? ORDER BY part\
        """,
        row -> row.getLong(1),
        projection,
        generation);
  }

  /**
   * Returns the lowest checkpoint position of the current generation. Every event before that
   * position has been processed.
   */
  static long lowestPosition(Connection db, String projection) throws SQLException {
    Ownership owner = find(db, projection);
    List<Long> positions =
        owner == null ? List.of() : positions(db, projection, owner.generation());
    return positions.isEmpty() ? 0 : Collections.min(positions);
  }
}
