package dev.trimaran.events.toolkit.postgres;

import dev.trimaran.events.toolkit.limits.ErasureNotices;
import dev.trimaran.events.toolkit.limits.RequestLimits;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventLogException.Kind;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** The log as the application's transaction sees it; see {@link PostgresEventLog#inTransaction}. */
record TransactionLog(
    Connection connection,
    Schema schema,
    HighWaterMark mark,
    OwnTransactions transactions,
    Timestamps timestamps,
    LockWaits lockWaits,
    Duration lockTimeout,
    Duration idleTimeout)
    implements EventLog {

  /** Keeps a frozen client from holding the row lock forever. A shorter timeout stays in effect. */
  private static final String LIMIT_IDLE_TIME =
      """
      SELECT set_config(name, '%1$s', true)
      FROM (VALUES ('idle_in_transaction_session_timeout')) setting (name)
      WHERE current_setting(name)::interval NOT BETWEEN '1 ms' AND '%1$s ms'
      """;

  /**
   * A transaction that has notified cannot be prepared, so subscribers poll where XA is possible.
   */
  private static final String ALLOW_PREPARE =
      "SELECT set_config('trimaran.notify', 'off', true)"
          + " WHERE current_setting('max_prepared_transactions') <> '0';";

  /** It also releases the row lock. With autosave, the driver recognizes only this long form. */
  private static final String UNDO =
      "ROLLBACK TO SAVEPOINT trimaran_append; RELEASE trimaran_append";

  @Override
  public AppendResult append(Append append) {
    Restrictions.check(append);
    var call = new AppendCall(List.of(append));
    try {
      checkTransaction();
      mark.checkReached(connection, append.condition());
      return timestamps.apply(connection, append, call.executeIn(this));
    } catch (SQLException e) {
      throw Failures.translate(LockTimeoutException.explain(e, connection, schema));
    } finally {
      lockWaits.report(call.lockWaitNanos());
    }
  }

  private void checkTransaction() throws SQLException {
    RequestLimits.check(
        !connection.getAutoCommit(),
        "the connection is in auto-commit mode, so it has no transaction to append "
            + "in; call setAutoCommit(false) first");
    transactions.checkNoOtherHoldsLock(connection);
  }

  @Override
  public boolean forget(String subject) {
    Restrictions.subject(subject);
    boolean hadData =
        erase(same -> new Erasures(schema, lockTimeout).forget(same, UUID.randomUUID(), subject));
    ErasureNotices.append(this, subject);
    return hadData;
  }

  @Override
  public boolean eraseAs(String subject, List<Long> positions) {
    Restrictions.subject(subject);
    var erasures = new Erasures(schema, lockTimeout);
    erase(same -> erasures.eraseAs(same, UUID.randomUUID(), subject, positions));
    return true;
  }

  /**
   * Keeps the transaction usable after a failure, and keeps the lock only if there was a change.
   */
  private boolean erase(Connections.Work<Boolean> work) {
    try (Statement statement = connection.createStatement()) {
      checkTransaction();
      statement.execute(
          "SAVEPOINT trimaran_append;"
              + ALLOW_PREPARE
              + LIMIT_IDLE_TIME.formatted(idleTimeout.toMillis()));
      boolean hasChanged;
      try {
        hasChanged = work.run(connection);
      } catch (SQLException | RuntimeException e) {
        if (!connection.isClosed()) {
          statement.execute(UNDO);
        }
        throw e;
      }
      if (hasChanged) {
        statement.execute("SELECT pg_current_xact_id()::xid; RELEASE trimaran_append");
        try (ResultSet row = statement.getResultSet()) {
          row.next();
          transactions.recordLock(row.getString(1), connection);
        }
      } else {
        statement.execute(UNDO);
      }
      return hasChanged;
    } catch (SQLException e) {
      throw Failures.translate(LockTimeoutException.explain(e, connection, schema));
    }
  }

  @Override
  public AppendResult delete(String stream, ExpectedRevision expected) {
    return Truncations.delete(this, stream, expected);
  }

  @Override
  public void truncate(String stream, long before) {
    Truncations.truncate(this, stream, before);
  }

  @Override
  public Page read(Read read) {
    Restrictions.check(read);
    try {
      return Pages.read(connection, schema, read, null);
    } catch (SQLException e) {
      throw Failures.translate(e);
    }
  }

  @Override
  public boolean awaitBeyond(long position, Duration timeout) {
    throw new EventLogException(
        Kind.INVALID,
        "cannot wait for events inside a transaction; subscribe to the PostgresEventLog itself");
  }

  @Override
  public void close() {}
}
