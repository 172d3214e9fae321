package dev.trimaran.events.toolkit.postgres;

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
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

/** The log as the application's transaction sees it; see {@link PostgresEventLog#inTransaction}. */
record TransactionLog(
    Connection connection, Schema schema, Duration lockTimeout, Duration idleTimeout)
    implements EventLog {

  /** Keeps a frozen client from holding the row lock forever. A shorter timeout stays in effect. */
  private static final String LIMIT_IDLE_TIME =
      """
      SELECT set_config(name, '%1$s', true)
      FROM (VALUES ('idle_in_transaction_session_timeout')) setting (name)
      WHERE current_setting(name)::interval NOT BETWEEN '1 ms' AND '%1$s ms'
      """;

  @Override
  public AppendResult append(Append append) {
    Restrictions.check(append);
    try (Statement statement = connection.createStatement()) {
      RequestLimits.check(
          !connection.getAutoCommit(),
          "the connection is in auto-commit mode, so it has no transaction to append "
              + "in; call setAutoCommit(false) first");
      statement.execute(
          "SAVEPOINT trimaran_append;" + LIMIT_IDLE_TIME.formatted(idleTimeout.toMillis()));
      // A rollback to the savepoint also releases the row lock.
      String undo = "ROLLBACK TO trimaran_append; RELEASE trimaran_append";
      try {
        AppendResult result =
            new AppendCall(List.of(append))
                .execute(connection, schema, lockTimeout, false)
                .getFirst();
        statement.execute(
            result instanceof AppendResult.Written ? "RELEASE trimaran_append" : undo);
        return result;
      } catch (SQLException e) {
        if (!connection.isClosed()) {
          statement.execute(undo);
        }
        throw e;
      }
    } catch (SQLException e) {
      throw Failures.translate(e);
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
      return Pages.read(connection, schema, read);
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
