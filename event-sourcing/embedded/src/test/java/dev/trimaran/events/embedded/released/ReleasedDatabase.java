package dev.trimaran.events.embedded.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.embedded.LogFixture;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.GZIPInputStream;
import javax.sql.DataSource;

/** Restores and queries the databases that earlier releases have written. */
final class ReleasedDatabase {

  private ReleasedDatabase() {}

  /** Restores a release's dump into a new PostgreSQL database, and returns its JDBC URL. */
  static String restore(String release) throws Exception {
    return restore(release, "postgres");
  }

  /** Like {@link #restore(String)}, for the dump {@code NAME.sql.gz}. */
  static String restore(String release, String name) throws Exception {
    Path dump = Path.of("src/test/resources/released", release, name + ".sql.gz");
    String url = LogFixture.postgres().newDatabase();
    try (var sql = new GZIPInputStream(Files.newInputStream(dump));
        var connection = DriverManager.getConnection(url);
        var statement = connection.createStatement()) {
      statement.execute(new String(sql.readAllBytes(), UTF_8));
    }
    return url;
  }

  /** Returns the first column of a query's rows. */
  static List<String> column(DataSource database, String query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (var connection = database.getConnection();
        var statement = connection.createStatement();
        var rows = statement.executeQuery(query)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }
}
