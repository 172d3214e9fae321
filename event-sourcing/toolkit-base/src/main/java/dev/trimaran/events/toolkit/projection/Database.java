package dev.trimaran.events.toolkit.projection;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/**
 * Transactional access to the database that stores the read models. The same database holds the
 * <em>registry tables</em>, in which this library keeps its own state, such as the checkpoints of
 * projections.
 */
final class Database {

  private final DataSource source;
  private final Lock lock = new ReentrantLock();
  private volatile @Nullable Dialect dialect;

  Database(DataSource source) {
    this.source = source;
  }

  /** The work to run in a transaction. */
  interface Work<T extends @Nullable Object> {
    T run(Connection db) throws SQLException;
  }

  /** Converts a row of a result to a value. */
  interface Row<T> {
    T map(ResultSet row) throws SQLException;
  }

  /** Returns whether other code may be waiting for a connection that is open. */
  boolean mayBePooled() {
    return !(source instanceof JdbcDatabase);
  }

  /** Returns whether the database has one write lock. A connection must have been opened before. */
  boolean hasSingleWriter() {
    return dialect == Dialect.SQLITE;
  }

  /** Opens a connection with auto-commit disabled. */
  Connection open() throws SQLException {
    return open(true);
  }

  /** A transaction that begins with a {@link CheckpointUpdate} need not check for a standby. */
  Connection open(boolean rejectsStandby) throws SQLException {
    Connection db = source.getConnection();
    try {
      db.setAutoCommit(true);
      dialect(db).configure(db);
      if (rejectsStandby && dialect == Dialect.POSTGRESQL) {
        Dialect.rejectStandby(db);
      }
      db.setAutoCommit(false);
      return db;
    } catch (SQLException | RuntimeException | Error e) {
      try (db) {
        throw e;
      }
    }
  }

  Dialect dialect(Connection db) throws SQLException {
    Dialect detected = dialect;
    if (detected == null) {
      detected = Dialect.of(db);
      dialect = detected;
    }
    return detected;
  }

  /**
   * Creates any missing registry tables. The lock prevents concurrent schema changes: if two
   * transactions both read the schema and then change it, SQLite aborts one of them.
   *
   * @throws ProjectionException if the tables are not visible to another connection, or were
   *     created by a newer release
   */
  void prepare() throws SQLException {
    lock.lock();
    try {
      read(db -> {
        ProjectionRegistry.create(db, dialect(db));
        return true;
      });
      if (!read(ProjectionRegistry::exists) || !isShared()) {
        throw new ProjectionException(
            "this in-memory database is not shared between connections, but projections use several"
                + " connections: for H2 use jdbc:h2:mem:NAME;DB_CLOSE_DELAY=-1, and for SQLite use a"
                + " file");
      }
    } finally {
      lock.unlock();
    }
  }

  /** Returns whether two open connections see the same tables. */
  private boolean isShared() throws SQLException {
    try (Connection first = open()) {
      if (!dialect(first).isInMemory(first)) {
        return true;
      }
      try (Connection second = open()) {
        return ProjectionRegistry.exists(second);
      }
    }
  }

  /** Runs a transaction that modifies rows. The registry tables must exist. */
  <T extends @Nullable Object> T transaction(Work<T> work) throws SQLException {
    return read(db -> {
      dialect(db).acquireWriteLock(db);
      return work.run(db);
    });
  }

  /**
   * Runs a transaction without first acquiring SQLite's write lock. Use this method to read rows or
   * to create the registry tables.
   */
  <T extends @Nullable Object> T read(Work<T> work) throws SQLException {
    try (Connection db = open()) {
      try {
        T result = work.run(db);
        db.commit();
        return result;
      } catch (SQLException | RuntimeException e) {
        rollback(db, e);
        throw e;
      }
    }
  }

  /**
   * Rolls back the transaction. If the rollback fails, for example because the connection is lost,
   * the failure is added to the original exception as suppressed.
   */
  static void rollback(Connection db, Exception reason) {
    try {
      db.rollback();
    } catch (SQLException e) {
      reason.addSuppressed(e);
    }
  }

  static int update(Connection db, String sql, Object... values) throws SQLException {
    try (PreparedStatement statement = db.prepareStatement(sql)) {
      bind(statement, values);
      return statement.executeUpdate();
    }
  }

  static <T> List<T> query(Connection db, String sql, Row<T> row, Object... values)
      throws SQLException {
    try (PreparedStatement statement = db.prepareStatement(sql)) {
      bind(statement, values);
      return rows(statement, row);
    }
  }

  static <T> List<T> rows(PreparedStatement statement, Row<T> row) throws SQLException {
    List<T> found = new ArrayList<>();
    try (ResultSet rows = statement.executeQuery()) {
      while (rows.next()) {
        found.add(row.map(rows));
      }
    }
    return found;
  }

  static void bind(PreparedStatement statement, Object... values) throws SQLException {
    for (int i = 0; i < values.length; i++) {
      statement.setObject(i + 1, values[i]);
    }
  }
}
