package dev.trimaran.events.toolkit.postgres;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;

/**
 * Empties the log of a test. One system event replaces all others, so positions are never reused.
 * To a {@link HighWaterMark} or a subscription, the old events then look removed, not lost, and a
 * read that races with the reset cannot fail an instance.
 */
final class Resets {
  private static final String DELETE_ALL =
      """
      DO $do$ DECLARE next_position bigint; BEGIN
        PERFORM %1$s.lock_log(%2$s, '%3$s');
        next_position := %1$s.last_position() + 1;
        DELETE FROM %1$s.events;
        DELETE FROM %1$s.event_tags;
        DELETE FROM %1$s.stream_limits;
        DELETE FROM %1$s.hidden_events;
        IF EXISTS (SELECT FROM %1$s.events) THEN
          RAISE 'row-level security keeps this role from deleting all events; add a policy for DELETE';
        END IF;
        INSERT INTO %1$s.events
          VALUES (next_position, 0, now(), gen_random_uuid(), true, '$resets', '$Reset', '{}', '{}', '');
      END $do$
      """;

  private Resets() {}

  /** Returns a name for a log that does not depend on how a JDBC URL spells the server. */
  static String nameOf(Connection connection, Schema schema) throws SQLException {
    String query =
        "SELECT extract(epoch FROM pg_postmaster_start_time()) || '/' || current_database()";
    return "postgresql:" + Connections.value(connection, query) + "/" + schema.name();
  }

  /** Deletes all events, and returns the position of the next event. */
  static long deleteAll(Connection connection, Schema schema, Duration lockTimeout)
      throws SQLException {
    try (var statement = connection.createStatement()) {
      statement.execute(
          DELETE_ALL.formatted(schema.quoted(), Schema.FORMAT, lockTimeout.toMillis()));
    }
    return Long.parseLong(
            Connections.value(connection, "SELECT " + schema.quoted() + ".last_position()"))
        + 1;
  }
}
