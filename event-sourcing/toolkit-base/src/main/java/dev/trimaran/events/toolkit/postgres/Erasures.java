package dev.trimaran.events.toolkit.postgres;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.UUID;

/** Calls the functions of erasure.sql. */
record Erasures(Schema schema, Duration lockTimeout) {
  /** The number of positions that a scavenge handles while it holds the log's lock once. */
  static final int RANGE = 2000;

  /** Moves events to a subject, whose erasure then includes them. */
  private static final String ASSIGN =
      """
      WITH old AS (
        SELECT position, subject, %1$s.subject_of(metadata) AS former, %1$s.as_jsonb(metadata) AS fields
        FROM %1$s.events, (VALUES (?::text)) given (subject) WHERE position = ANY (?) AND data <> ''),
      untagged AS (
        DELETE FROM %1$s.event_tags t USING old
        WHERE t.position = old.position AND t.tag = %1$s.subject_tag(former) AND former <> subject),
      named AS (
        UPDATE %1$s.events e SET metadata = convert_to((
          CASE jsonb_typeof(fields) WHEN 'object' THEN fields ELSE '{}' END
            || jsonb_build_object('$subject', subject))::text, 'UTF8')
        FROM old WHERE e.position = old.position)
      INSERT INTO %1$s.event_tags SELECT position, %1$s.subject_tag(subject) FROM old ON CONFLICT DO NOTHING;
      """;

  boolean forget(Connection connection, UUID request, String subject) throws SQLException {
    return (Boolean) call(connection, "", "forget_subject", request, subject);
  }

  boolean eraseAs(Connection connection, UUID request, String subject, List<Long> positions)
      throws SQLException {
    long[] array = positions.stream().mapToLong(Long::longValue).toArray();
    String assign = ASSIGN.formatted(schema.quoted());
    return (Boolean) call(connection, assign, "forget_subject", subject, array, request, subject);
  }

  long scavenge(Connection connection, long first) throws SQLException {
    return (Long) call(connection, "", "scavenge", first, first + RANGE - 1);
  }

  /** Runs a statement that may be empty, and then a function that takes the last two arguments. */
  private Object call(Connection connection, String before, String function, Object... arguments)
      throws SQLException {
    String sql =
        "%sSELECT %s.%s(%s,'%s',?,?)"
            .formatted(before, schema.quoted(), function, Schema.FORMAT, lockTimeout.toMillis());
    // The commit travels with the call, so the server never holds the lock while it waits for us.
    boolean commits = connection.getAutoCommit();
    try (PreparedStatement statement =
        connection.prepareStatement(
            commits ? "BEGIN ISOLATION LEVEL READ COMMITTED;" + sql + ";COMMIT" : sql)) {
      for (int i = 0; i < arguments.length; i++) {
        statement.setObject(i + 1, arguments[i]);
      }
      boolean hasRows = statement.execute();
      while (!hasRows && statement.getUpdateCount() >= 0) {
        hasRows = statement.getMoreResults();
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
