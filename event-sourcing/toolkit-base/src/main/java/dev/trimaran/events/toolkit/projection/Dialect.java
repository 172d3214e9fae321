package dev.trimaran.events.toolkit.projection;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTransientException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Set;
import java.util.function.Predicate;

/** The differences between the supported databases. */
enum Dialect {
  SQLITE,
  H2,
  POSTGRESQL;

  /**
   * SQLSTATE classes that indicate a server problem or a conflict with another transaction, rather
   * than an error in the statement.
   */
  private static final Set<String> TRANSIENT_CLASSES = Set.of("08", "40", "53", "55", "57", "58");

  /** H2's codes for a lock timeout, and for a database that is closed or broken. */
  private static final Set<String> H2_TRANSIENT_STATES =
      Set.of("HYT00", "90007", "90020", "90028", "90031", "90067", "90098", "90121");

  /** SQLite's BUSY, LOCKED, NOMEM, READONLY, INTERRUPT, IOERR, FULL, CANTOPEN, PROTOCOL. */
  private static final Set<Integer> SQLITE_TRANSIENT_CODES = Set.of(5, 6, 7, 8, 9, 10, 13, 14, 15);

  /** SQLSTATE classes for failed authentication and for a database that does not exist. */
  private static final Set<String> PERMANENT_CLASSES = Set.of("28", "3D");

  /**
   * The SQLSTATE that the PostgreSQL driver returns for a rejected connection. Either the server
   * requires a password and none was given, or the server does not support TLS.
   */
  private static final String CONNECTION_REJECTED_STATE = "08004";

  private static final int SQLITE_READONLY = 8;

  static Dialect of(Connection db) throws SQLException {
    String product = db.getMetaData().getDatabaseProductName();
    return switch (product) {
      case "SQLite" -> SQLITE;
      case "H2" -> H2;
      case "PostgreSQL" -> POSTGRESQL;
      default ->
          throw new ProjectionException(
              "unsupported database " + product + ": read models require SQLite, H2 or PostgreSQL");
    };
  }

  /** Returns whether the connection is to an in-memory SQLite database. */
  boolean isInMemory(Connection db) throws SQLException {
    return this == SQLITE
        && Database.query(db, "PRAGMA database_list", row -> String.valueOf(row.getString(3)))
            .getFirst()
            .isEmpty();
  }

  /** Configures a new connection, outside a transaction. */
  void configure(Connection db) throws SQLException {
    if (this == SQLITE) {
      // With a write-ahead log, readers and the writer do not wait for each other.
      execute(db, "PRAGMA busy_timeout = 10000");
      execute(db, "PRAGMA journal_mode = WAL");
    }
  }

  /** Throws if a connection to PostgreSQL leads to a standby. */
  static void rejectStandby(Connection db) throws SQLException {
    if (Database.query(db, "SELECT pg_is_in_recovery()", row -> row.getBoolean(1)).getFirst()) {
      db.abort(Runnable::run);
      try {
        db.getNetworkTimeout();
      } catch (SQLException expected) {
        // The failed call makes a pool discard the connection.
      }
      throw new SQLTransientException(
          "the PostgreSQL server is a standby; add targetServerType=primary to the JDBC URL");
    }
  }

  /**
   * Makes PostgreSQL abort the current transaction if this process hangs. Otherwise the transaction
   * would keep locks that another process needs to take over the projection.
   */
  static String idleTimeoutSql(Duration lease) {
    long millis = Math.min(lease.toMillis(), Integer.MAX_VALUE); // the maximum of this setting
    return "SET LOCAL idle_in_transaction_session_timeout = " + millis;
  }

  /**
   * Sets the lock timeout for the current transaction on PostgreSQL. The other databases always
   * have a lock timeout.
   */
  void setLockTimeout(Connection db, Duration timeout) throws SQLException {
    if (this == POSTGRESQL) {
      execute(db, lockTimeoutSql(timeout));
    }
  }

  static String lockTimeoutSql(Duration timeout) {
    return "SET LOCAL lock_timeout = " + timeout.toMillis();
  }

  /**
   * Acquires SQLite's write lock at the start of a transaction. Otherwise a transaction that reads
   * and then writes fails immediately if another transaction has written in between.
   */
  void acquireWriteLock(Connection db) throws SQLException {
    if (this == SQLITE) {
      execute(db, "UPDATE trimaran_projections SET epoch = epoch WHERE 1 = 0");
    }
  }

  /**
   * Ends the transaction of a connection whose thread does not return, and closes the connection.
   */
  void abort(Connection db) {
    try (db) {
      if (this == POSTGRESQL) {
        db.abort(Runnable::run);
      } else {
        db.rollback();
      }
    } catch (SQLException e) {
      // The connection is closed, which also ends the transaction.
    }
  }

  /** Returns whether DDL statements implicitly commit the transaction. */
  boolean ddlCommits() {
    return this == H2;
  }

  /**
   * Acquires a lock that serializes schema changes. The lock is needed on PostgreSQL, which aborts
   * one of two transactions that create the same table concurrently.
   */
  void lockSchema(Connection db) throws SQLException {
    if (this == POSTGRESQL) {
      execute(db, "SELECT pg_advisory_xact_lock(8387227038)");
    }
  }

  /**
   * Creates a table or index if it does not exist. H2 has a race condition here: it checks that the
   * object is missing, waits for other transactions, and then fails if one of them has created the
   * object in the meantime. On H2, a failed statement is therefore retried once.
   */
  void createMissing(Connection db, String sql) throws SQLException {
    try {
      execute(db, sql);
    } catch (SQLException e) {
      if (this != H2) {
        throw e;
      }
      execute(db, sql);
    }
  }

  /** Points {@code view} at the given table. */
  void pointView(Connection db, String view, String table) throws SQLException {
    switch (this) {
      case SQLITE -> {
        execute(db, "DROP VIEW IF EXISTS " + view);
        execute(db, "CREATE VIEW " + view + " AS SELECT * FROM " + table);
      }
      // Use a synonym on H2. Replacing a view makes concurrent queries fail there, but replacing a
      // synonym does not.
      case H2 -> execute(db, "CREATE OR REPLACE SYNONYM " + view + " FOR " + table);
      case POSTGRESQL -> PostgresViews.point(db, view, table);
    }
  }

  /** Drops the view or synonym that {@link #pointView} created. */
  void dropView(Connection db, String view) throws SQLException {
    if (this == H2) {
      execute(db, "DROP SYNONYM IF EXISTS " + view);
      execute(db, "DROP VIEW IF EXISTS " + ViewSwap.viewName(view));
    } else {
      execute(db, "DROP VIEW IF EXISTS " + view);
    }
  }

  /** Returns whether the failure or one of its causes is transient, so that a retry may succeed. */
  static boolean isTransient(Throwable failure) {
    return anyCause(failure, Dialect::indicatesTransient);
  }

  /**
   * Returns whether the failure is a database setup problem that an operator must fix, such as a
   * wrong password. Check this before {@link #isTransient}: a connection pool may wrap a setup
   * problem in a timeout exception, which looks transient.
   */
  static boolean needsRepair(Throwable failure) {
    return anyCause(failure, Dialect::indicatesRepairNeeded);
  }

  /** Returns whether the database or its driver has raised the failure or one of its causes. */
  static boolean isFromDatabase(Throwable failure) {
    return anyCause(failure, _ -> true);
  }

  /** Returns whether a commit has certainly been rolled back, as by a deferred constraint. */
  static boolean isRejectedCommit(Throwable failure) {
    return anyCause(
        failure, e -> String.valueOf(e.getSQLState()).matches("23...|40001|40P01|55P03"));
  }

  private static boolean anyCause(Throwable failure, Predicate<SQLException> predicate) {
    Set<Throwable> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (Throwable cause = failure; cause != null && seen.add(cause); cause = cause.getCause()) {
      if (cause instanceof SQLException sql && predicate.test(sql)) {
        return true;
      }
    }
    return false;
  }

  private static boolean indicatesRepairNeeded(SQLException failure) {
    String state = String.valueOf(failure.getSQLState());
    return state.equals(CONNECTION_REJECTED_STATE)
        || (state.length() == 5 && PERMANENT_CLASSES.contains(state.substring(0, 2)))
        || sqliteCode(failure) == SQLITE_READONLY;
  }

  private static boolean indicatesTransient(SQLException failure) {
    String state = String.valueOf(failure.getSQLState());
    return failure instanceof SQLTransientException
        || failure instanceof SQLRecoverableException
        || (state.length() == 5 && TRANSIENT_CLASSES.contains(state.substring(0, 2)))
        || H2_TRANSIENT_STATES.contains(state)
        || SQLITE_TRANSIENT_CODES.contains(sqliteCode(failure));
  }

  /** Returns SQLite's primary result code without the extended bits, or 0 for other databases. */
  private static int sqliteCode(SQLException failure) {
    boolean isSqlite = failure.getClass().getName().startsWith("org.sqlite.");
    return isSqlite ? failure.getErrorCode() & 0xff : 0;
  }

  static void execute(Connection db, String sql) throws SQLException {
    try (Statement statement = db.createStatement()) {
      var _ = statement.execute(sql);
    }
  }
}
