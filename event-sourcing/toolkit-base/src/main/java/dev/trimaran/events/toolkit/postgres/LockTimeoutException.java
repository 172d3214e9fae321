package dev.trimaran.events.toolkit.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Savepoint;

/** A timeout behind another transaction. The message describes that transaction. */
final class LockTimeoutException extends SQLException {
  static final String STATE = "55P03";

  private static final long serialVersionUID = 1;

  /**
   * Writers that wait for the row also have a tuple lock, which its holder has released. The
   * holder's query is omitted, because it can contain data. The state and age are hidden from other
   * roles.
   */
  private static final String HOLDER =
      """
      SELECT concat('process ', pid, ' of application "', application_name, '"', ', ' || state,
        ', in a transaction that began ' || round(extract(epoch FROM clock_timestamp() - xact_start))
          || ' s ago')
      FROM pg_stat_activity
      WHERE datname = current_database() AND pid <> pg_backend_pid() AND pid IN (
        SELECT pid FROM pg_locks WHERE relation = '%s.event_log'::regclass
          AND mode NOT IN ('AccessShareLock', 'ShareUpdateExclusiveLock')
        GROUP BY pid HAVING bool_and(granted AND locktype = 'relation'))
      ORDER BY xact_start LIMIT 1
      """;

  private LockTimeoutException(String holder, SQLException cause) {
    super(holder, STATE, cause);
  }

  /** Adds the holder to a lock timeout if it can be found. Returns any other failure unchanged. */
  static SQLException explain(SQLException failure, Connection connection, Schema schema) {
    if (!Failures.state(failure).equals(STATE)) {
      return failure;
    }
    try {
      // A role may not be allowed to read the views, which must not abort its transaction.
      Savepoint savepoint = connection.getAutoCommit() ? null : connection.setSavepoint();
      try {
        String holder = Connections.value(connection, HOLDER.formatted(schema.quoted()));
        return holder.isEmpty() ? failure : new LockTimeoutException(holder, failure);
      } finally {
        if (savepoint != null) {
          connection.rollback(savepoint);
          connection.releaseSavepoint(savepoint);
        }
      }
    } catch (SQLException e) {
      failure.addSuppressed(e);
      return failure;
    }
  }
}
