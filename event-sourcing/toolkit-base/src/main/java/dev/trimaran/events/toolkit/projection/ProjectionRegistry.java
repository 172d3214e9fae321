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
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/**
 * The owner of each projection, the current generation of its tables, and the checkpoint of each
 * partition, in the tables {@code trimaran_projections} and {@code trimaran_checkpoints}.
 *
 * <p>The lease only limits how often the ownership changes. The epoch in each checkpoint prevents
 * that two owners write, so different clocks cost time but never damage rows.
 */
final class ProjectionRegistry {

  private static final List<String> TABLES =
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
          CREATE INDEX IF NOT EXISTS trimaran_outbox_waiting
          ON trimaran_outbox (projection, stream, due_ms)\
          """);

  /**
   * The format of the tables above. A release that changes them raises it and converts older
   * tables. Tables without a number have the first format.
   */
  static final int FORMAT = 1;

  private static final String UNIQUE_VIOLATION = "23505";

  private final InstantSource clock;
  private final Duration lease;

  ProjectionRegistry(InstantSource clock, Duration lease) {
    this.clock = clock;
    this.lease = lease;
  }

  /**
   * Creates the missing ones of the tables above.
   *
   * @throws ProjectionException when they have a later format
   */
  static void create(Connection db, Dialect dialect) throws SQLException {
    dialect.lockSchema(db);
    for (String table : TABLES) {
      dialect.createMissing(db, table);
    }
    List<Integer> format =
        query(db, "SELECT version FROM trimaran_format ORDER BY 1 DESC", row -> row.getInt(1));
    if (format.isEmpty()) {
      try {
        claim(db, "INSERT INTO trimaran_format VALUES (?)", FORMAT);
      } catch (SQLTransientException _) {
        // another process starts at the same moment and writes the same row
      }
    } else if (format.getFirst() > FORMAT) {
      throw new ProjectionException(
          String.format(
              Locale.ROOT,
              "the trimaran_* tables in this database have format %d, but this release supports"
                  + " formats up to %d: use the release that created them or a newer one",
              format.getFirst(),
              FORMAT));
    }
  }

  /** Whether a connection finds the tables. */
  static boolean isThere(Connection db) throws SQLException {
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
   * Takes a projection. Former owners cannot write to it any more.
   *
   * @param owner the new owner
   * @param force whether to take it even during another owner's lease
   * @return null when another process has it
   */
  @Nullable Ownership take(Connection db, Projection projection, String owner, boolean force)
      throws SQLException {
    long now = clock.millis();
    String name = projection.name();
    String raise =
        """
        UPDATE trimaran_projections SET epoch = epoch + 1, owner = ?, lease_until_ms = ?
        WHERE name = ? AND (lease_until_ms <= ? OR owner = ?)\
        """;
    long known = force ? Long.MAX_VALUE : now;
    if (update(db, raise, owner, now + lease.toMillis(), name, known, owner) == 0) {
      if (find(db, name) != null) {
        return null;
      }
      // An owner from before a reset may still write with its old epoch. The first one is random,
      // so that they differ.
      long epoch = ThreadLocalRandom.current().nextLong(1, Long.MAX_VALUE / 2);
      String insert = "INSERT INTO trimaran_projections VALUES (?, ?, 0, ?, ?, ?)";
      claim(db, insert, name, projection.version(), epoch, owner, now + lease.toMillis());
    }
    Ownership taken = find(db, name);
    if (taken != null) {
      String fence =
          "UPDATE trimaran_checkpoints SET epoch = ? WHERE projection = ? AND generation = ?";
      update(db, fence, taken.epoch(), name, taken.generation());
    }
    return taken;
  }

  /** The present state of a projection, whoever owns it; null when there is none of that name. */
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
   * Inserts a row. It fails if another process inserts the same one, and can then be tried again.
   */
  private static void claim(Connection db, String insert, Object... values) throws SQLException {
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

  /** The time to renew a lease that begins or is renewed now. */
  Instant nextRenewal() {
    return clock.instant().plus(lease.dividedBy(3));
  }

  boolean isDue(Instant renewal) {
    return !clock.instant().isBefore(renewal);
  }

  /** Renews the lease. */
  void renew(Connection db, Ownership owner) throws SQLException {
    until(db, owner, clock.millis() + lease.toMillis());
  }

  /** Releases the lease, so that others can take over immediately. */
  void release(Connection db, Ownership owner) throws SQLException {
    until(db, owner, 0);
  }

  private static void until(Connection db, Ownership owner, long millis) throws SQLException {
    String sql = "UPDATE trimaran_projections SET lease_until_ms = ? WHERE name = ? AND epoch = ?";
    if (update(db, sql, millis, owner.projection(), owner.epoch()) == 0) {
      throw new FencedException(owner);
    }
  }

  /** Makes a generation the current one, which is read and written from now on. */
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

  /** The generations of a projection that have a checkpoint or a table. */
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
   * Whether the owner still owns a generation. It locks the checkpoints, so that stays true until
   * the transaction ends.
   */
  static boolean holds(Connection db, Ownership owner) throws SQLException {
    String sql =
        """
        UPDATE trimaran_checkpoints SET epoch = epoch
        WHERE projection = ? AND generation = ? AND epoch = ?\
        """;
    return update(db, sql, owner.projection(), owner.generation(), owner.epoch()) > 0;
  }

  /** Removes the checkpoints of a generation, if they are still owned. */
  static int clear(Connection db, Ownership owner) throws SQLException {
    return update(
        db,
        "DELETE FROM trimaran_checkpoints WHERE projection = ? AND generation = ? AND epoch = ?",
        owner.projection(),
        owner.generation(),
        owner.epoch());
  }

  /**
   * Creates the checkpoints of a generation without any: one for each partition, at the same
   * position.
   */
  static void createCheckpoints(Connection db, Ownership owner, int parts, long position)
      throws SQLException {
    for (int part = 0; part < parts; part++) {
      claim(
          db,
          "INSERT INTO trimaran_checkpoints VALUES (?, ?, ?, ?, ?)",
          owner.projection(),
          owner.generation(),
          part,
          owner.epoch(),
          position);
    }
  }

  /** For each partition of a generation, the first position that it has not handled. */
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

  /** The current generation has handled all events before this position, in all partitions. */
  static long completed(Connection db, String projection) throws SQLException {
    Ownership owner = find(db, projection);
    List<Long> positions =
        owner == null ? List.of() : positions(db, projection, owner.generation());
    return positions.isEmpty() ? 0 : Collections.min(positions);
  }
}
