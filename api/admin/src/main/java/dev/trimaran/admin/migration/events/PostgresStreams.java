package dev.trimaran.admin.migration.events;

import dev.trimaran.admin.migration.model.PostgresSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

/** Lists the streams of an event log in PostgreSQL, which {@code EventLog} cannot do. */
public final class PostgresStreams {
  private static final String NAMES =
      """
      SELECT stream FROM %1$s.events LEFT JOIN %1$s.stream_limits USING (stream)
      WHERE ? OR stream NOT LIKE '$%%' GROUP BY stream
      HAVING max(revision) >= coalesce(max(truncate_before), 0) ORDER BY min(position) LIMIT ?\
      """;

  private PostgresStreams() {}

  /** Returns the streams that have readable events, in order of creation. */
  public static List<String> names(PostgresSource source, boolean includesSystem, long max) {
    try (Connection connection = source.connect();
        PreparedStatement statement =
            connection.prepareStatement(NAMES.formatted(PostgresLog.quotedSchema(source)))) {
      statement.setBoolean(1, includesSystem);
      statement.setLong(2, max);
      List<String> names = new ArrayList<>();
      try (ResultSet rows = statement.executeQuery()) {
        while (rows.next()) {
          names.add(rows.getString(1));
        }
      }
      return names;
    } catch (SQLException e) {
      throw source.explain(e);
    }
  }
}
