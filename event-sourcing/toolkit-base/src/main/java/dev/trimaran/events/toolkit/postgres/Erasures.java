package dev.trimaran.events.toolkit.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.UUID;

/** Calls the functions of erasure.sql. */
record Erasures(Schema schema, Duration lockTimeout) {
  /** The number of positions that a scavenge handles while it holds the log's lock once. */
  static final int RANGE = 2000;

  /** The first version of the functions whose scavenge includes the steps of processes. */
  static final int STEPS_VERSION = 3;

  boolean forget(Connection connection, UUID request, String subject) throws SQLException {
    return (Boolean) call(connection, "forget_subject", request, subject);
  }

  long scavenge(Connection connection, long first) throws SQLException {
    // Earlier functions erase the only snapshot of a truncated stream.
    schema.require(connection, Schema.APPEND_IN_TRANSACTION, "a scavenge");
    return (Long) call(connection, "scavenge", first, first + RANGE - 1);
  }

  private Object call(Connection connection, String function, Object first, Object second)
      throws SQLException {
    schema.require(connection, Schema.ERASURE, "erasing events");
    String sql =
        "SELECT %s.%s(%s,'%s',?,?)"
            .formatted(schema.quoted(), function, Schema.FORMAT, lockTimeout.toMillis());
    // The commit travels with the call, so the server never holds the lock while it waits for us.
    boolean commits = connection.getAutoCommit();
    try (PreparedStatement statement =
        connection.prepareStatement(
            commits ? "BEGIN ISOLATION LEVEL READ COMMITTED;" + sql + ";COMMIT" : sql)) {
      statement.setObject(1, first);
      statement.setObject(2, second);
      if (!statement.execute()) {
        statement.getMoreResults();
      }
      try (ResultSet row = statement.getResultSet()) {
        row.next();
        return row.getObject(1);
      }
    } catch (SQLException e) {
      if (commits) {
        Connections.rollBack(connection);
      }
      throw e;
    }
  }
}
