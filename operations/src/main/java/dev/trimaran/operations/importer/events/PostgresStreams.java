package dev.trimaran.operations.importer.events;

import dev.trimaran.operations.importer.model.PostgresSource;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.function.Predicate;

/** Lists the streams of an event log in PostgreSQL, which {@code EventLog} cannot do. */
public final class PostgresStreams {
  private static final String NAMES =
      """
      SELECT stream FROM %1$s.events LEFT JOIN %1$s.stream_limits USING (stream)
      WHERE ? OR stream NOT LIKE '$%%' GROUP BY stream
      HAVING max(revision) >= coalesce(max(truncate_before), 0) ORDER BY min(position) LIMIT ?\
      """;

  private static final int FETCH_ROWS = 1000;

  private PostgresStreams() {}

  /**
   * Passes the streams that have readable events to {@code receiver} in order of creation, until it
   * returns false.
   */
  public static void list(
      PostgresSource source, boolean includesSystem, long max, Predicate<String> receiver) {
    try (Connection connection = source.connect();
        PreparedStatement statement =
            connection.prepareStatement(NAMES.formatted(PostgresLog.quotedSchema(source)))) {
      statement.setBoolean(1, includesSystem);
      statement.setLong(2, max);
      connection.setAutoCommit(false); // Otherwise the driver fetches all rows at once.
      statement.setFetchSize(FETCH_ROWS);
      try (ResultSet rows = statement.executeQuery()) {
        boolean wantsMore = true;
        while (wantsMore && rows.next()) {
          wantsMore = receiver.test(rows.getString(1));
        }
      }
    } catch (SQLException e) {
      throw source.explain(e);
    }
  }
}
