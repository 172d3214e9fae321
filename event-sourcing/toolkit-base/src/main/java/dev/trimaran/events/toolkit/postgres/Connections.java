package dev.trimaran.events.toolkit.postgres;

import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventLogException.Kind;
import dev.trimaran.events.toolkit.worker.contention.ParallelCall;
import dev.trimaran.events.toolkit.worker.contention.Permit;
import dev.trimaran.events.toolkit.worker.contention.PoolShare;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;

/** Borrows connections, returns them with their settings unchanged, and retries if one is lost. */
final class Connections {

  private static final long MAX_PAUSE_MS = 250;
  private static final int VALIDATION_SECONDS = 5;

  /**
   * Beside the reads of parallel calls, a pool needs connections for appends, other requests and
   * LISTEN.
   */
  private static final int MIN_SPARE_TO_LISTEN = 3;

  private static final List<String> POOLS =
      List.of("com.zaxxer.hikari.", "org.apache.commons.dbcp2.Pool");

  /** Statements to run in auto-commit mode. */
  interface Work<T> {
    T run(Connection connection) throws SQLException;
  }

  /** One attempt at a request that is safe to repeat. An earlier one may be in doubt. */
  interface Attempt<T> {
    T run(boolean inDoubt) throws SQLException;
  }

  /** The connection failed during a request, which may or may not have been committed. */
  static final class LostException extends SQLException {
    private static final long serialVersionUID = 1;

    LostException(Throwable cause) {
      super(cause.getMessage(), "08006", cause);
    }
  }

  /**
   * The request had no effect, because the server is a standby, or was one when the request ran.
   */
  static final class StandbyException extends SQLException {
    private static final long serialVersionUID = 1;

    StandbyException() {
      super(
          "the server is a standby, which may miss recent events; connect to the primary, and add"
              + " targetServerType=primary to a JDBC URL that lists several servers",
          "57P03");
    }
  }

  private final DataSource dataSource;
  private final Schema schema;
  private final Duration timeout;
  private final int networkTimeoutMs;

  /** The time at which each waiting thread asked the data source for a connection. */
  private final Map<Thread, Long> borrowers = new ConcurrentHashMap<>();

  /**
   * Null until the first parallel call, because finding the share calls the data source's methods.
   */
  private volatile @Nullable PoolShare share;

  private volatile boolean closed;

  /** Runs before each request until it has succeeded, possibly on several threads at once. */
  private volatile @Nullable Work<?> preparation;

  Connections(DataSource dataSource, Schema schema, Duration timeout, Duration lockTimeout) {
    this.dataSource = dataSource;
    this.schema = schema;
    this.timeout = timeout;
    this.networkTimeoutMs = (int) timeout.plus(lockTimeout).toMillis();
  }

  DataSource dataSource() {
    return dataSource;
  }

  void beforeFirstRequest(Work<?> work) {
    preparation = work;
  }

  <T> T query(Work<T> work) {
    return reading(inDoubt -> use(work));
  }

  /** Runs a read with retries. Each attempt of a parallel call counts toward the pool's share. */
  <T> T reading(Attempt<T> attempt) {
    return retrying(
        false,
        inDoubt -> {
          try (Permit _ = acquireShare()) {
            return attempt.run(inDoubt);
          }
        });
  }

  /**
   * Repeats a request whose connection was lost. A repeated append finds its own event IDs if it
   * was committed, and waits for the row lock if it is still running. Only a result settles the
   * outcome: an error of a later attempt says nothing about the first one.
   */
  <T> T retrying(boolean write, Attempt<T> attempt) {
    checkOpen();
    boolean wasLost = false;
    boolean isFailingOver = false;
    long deadline = 0;
    for (int failures = 0; ; failures++) {
      try {
        return attempt.run(write && wasLost);
      } catch (SQLException e) {
        if (failures == 0) {
          deadline = System.nanoTime() + timeout.toNanos();
        }
        EventLogException failure = Failures.translate(e);
        boolean lost = e instanceof LostException;
        wasLost |= lost;
        isFailingOver |= lost || e instanceof StandbyException;
        boolean tooManyClients = Failures.state(e).equals("53300");
        boolean retry =
            lost || tooManyClients || (isFailingOver && failure.kind() == Kind.UNAVAILABLE);
        if (!retry
            || closed
            || Thread.currentThread().isInterrupted()
            || System.nanoTime() - deadline > 0) {
          throw write && wasLost ? indefinite(failure) : failure;
        }
        LockSupport.parkNanos(
            TimeUnit.MILLISECONDS.toNanos(Math.min(10L * failures, MAX_PAUSE_MS)));
      }
    }
  }

  private static EventLogException indefinite(EventLogException cause) {
    return new EventLogException(
        Kind.INDEFINITE,
        "the connection to PostgreSQL was lost, and the events may have been written;"
            + " retry with the same event IDs. The last error was: "
            + cause.getMessage(),
        cause);
  }

  <T> T use(Work<T> work) throws SQLException {
    Connection connection = borrow();
    boolean autoCommit = true;
    int previousTimeoutMs = -1;
    try {
      previousTimeoutMs = connection.getNetworkTimeout();
      connection.setNetworkTimeout(Runnable::run, networkTimeoutMs);
      autoCommit = connection.getAutoCommit();
      if (!autoCommit) {
        checkNoTransaction(connection);
        connection.setAutoCommit(true);
      }
      Work<?> pending = preparation;
      if (pending != null) {
        pending.run(connection);
        preparation = null;
      }
      return work.run(connection);
    } catch (SQLException e) {
      if (e instanceof StandbyException
          || (Failures.state(e).equals("25006") && isStandby(connection))) {
        // The release then fails, so a pool discards the connection instead of lending it again.
        connection.abort(Runnable::run);
        throw new StandbyException();
      }
      // The SQLSTATE is not enough: a server that panics during a commit can report any error.
      boolean lost = Failures.state(e).startsWith("08") || !isAlive(connection);
      throw lost ? new LostException(e) : LockTimeoutException.explain(e, connection, schema);
    } finally {
      release(connection, autoCommit, previousTimeoutMs);
    }
  }

  private Permit acquireShare() {
    if (!ParallelCall.isCurrent()) {
      return Permit.NONE;
    }
    PoolShare known = share;
    if (known == null) {
      known = PoolShare.ofLogs(dataSource);
      share = known;
    }
    return known.acquire();
  }

  private Connection borrow() throws SQLException {
    borrowers.put(Thread.currentThread(), System.nanoTime());
    // All appends wait for one leader, so a leader must not wait for their permits.
    try (Permit _ = PoolShare.exempt()) {
      return dataSource.getConnection();
    } finally {
      borrowers.remove(Thread.currentThread());
    }
  }

  /**
   * A transaction-aware data source returns the caller's connection, and enabling auto-commit would
   * commit its transaction. Even without writes, the caller would lose locks, settings and its
   * snapshot.
   *
   * <p>A connection straight from a pool belongs to nobody else. Its open transaction has only the
   * pool's own setup, such as the default schema, which must be committed.
   */
  private static void checkNoTransaction(Connection connection) throws SQLException {
    if (POOLS.stream().anyMatch(connection.getClass().getName()::startsWith)) {
      return;
    }
    try {
      // JDBC forbids this call during a transaction, so it detects one without a round trip.
      connection.setReadOnly(connection.isReadOnly());
    } catch (SQLException e) {
      if (Failures.state(e).startsWith("08")) {
        throw e;
      }
      throw new SQLException(
          "the data source returned a connection with an open transaction, which the log must "
              + "not commit; give the log a pool that has auto-commit on and is not "
              + "transaction-aware, and use inTransaction to join a transaction",
          "TR000",
          e);
    }
  }

  static boolean isStandby(Connection connection) throws SQLException {
    return value(connection, "SELECT pg_is_in_recovery()::text").equals("true");
  }

  private static boolean isAlive(Connection connection) {
    try {
      return connection.isValid(VALIDATION_SECONDS);
    } catch (SQLException e) {
      return false;
    }
  }

  private static void release(Connection connection, boolean autoCommit, int timeoutMs) {
    try (connection) {
      if (!autoCommit) {
        connection.setAutoCommit(false);
      }
      if (timeoutMs >= 0) {
        connection.setNetworkTimeout(Runnable::run, timeoutMs);
      }
    } catch (SQLException _) {
      // The connection is broken, which does not change the outcome of the finished request.
    }
  }

  /**
   * Returns whether a thread has been waiting for a connection for longer than the given time, or
   * parallel calls have used a small pool within that time.
   */
  boolean isStarved(Duration time) {
    long now = System.nanoTime();
    PoolShare known = share;
    return (known != null && known.spare() < MIN_SPARE_TO_LISTEN && known.wasUsedWithin(time))
        || borrowers.values().stream().anyMatch(since -> now - since > time.toNanos());
  }

  /** Returns the only value of a query, or an empty string for NULL. */
  static String value(Connection connection, String query) throws SQLException {
    try (Statement statement = connection.createStatement();
        ResultSet row = statement.executeQuery(query)) {
      return row.next() ? Objects.requireNonNullElse(row.getString(1), "") : "";
    }
  }

  /** Runs statements in one READ COMMITTED transaction, on a connection in auto-commit mode. */
  static <T> T transaction(Connection connection, Work<T> work) throws SQLException {
    try (Statement statement = connection.createStatement()) {
      statement.execute("BEGIN ISOLATION LEVEL READ COMMITTED");
      T result = work.run(connection);
      statement.execute("COMMIT");
      return result;
    } catch (SQLException | RuntimeException e) {
      rollBack(connection);
      throw e;
    }
  }

  /** Ends a failed transaction that a BEGIN statement started. Returns false if that fails too. */
  static boolean rollBack(Connection connection) {
    try (Statement statement = connection.createStatement()) {
      statement.execute("ROLLBACK");
      return true;
    } catch (SQLException e) {
      return false;
    }
  }

  void checkOpen() {
    if (closed) {
      throw new EventLogException(Kind.UNAVAILABLE, "the event log was closed");
    }
  }

  boolean isClosed() {
    return closed;
  }

  void close() {
    closed = true;
  }
}
