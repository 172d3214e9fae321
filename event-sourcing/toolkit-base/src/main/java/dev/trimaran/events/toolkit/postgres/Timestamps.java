package dev.trimaran.events.toolkit.postgres;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.InstantSource;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;

/**
 * Replaces the server's timestamps with the time of a test's clock, before the append commits. The
 * SQL functions thus need no parameter that only tests would use.
 */
record Timestamps(Schema schema, InstantSource clock) {

  boolean areFromServer() {
    return clock.equals(InstantSource.system());
  }

  /** Updates the events that an append has just written in the connection's transaction. */
  AppendResult apply(Connection connection, Append append, AppendResult result)
      throws SQLException {
    if (!areFromServer() && result instanceof AppendResult.Written written && !written.repeated()) {
      int events = append.writes().stream().mapToInt(write -> write.events().size()).sum();
      String sql = "UPDATE " + schema.quoted() + ".events SET created = ? WHERE position > ?";
      try (PreparedStatement statement = connection.prepareStatement(sql + " AND position <= ?")) {
        statement.setObject(
            1, clock.instant().truncatedTo(ChronoUnit.MILLIS).atOffset(ZoneOffset.UTC));
        statement.setLong(2, written.position() - events);
        statement.setLong(3, written.position());
        statement.executeUpdate();
      }
    }
    return result;
  }
}
