package dev.trimaran.events.testkit.contract;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.PostgresServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** Gives each test empty schemas owned by the role {@code app}, which is not a superuser. */
abstract class RolesFixture {
  static final String SUPERUSER = "test";
  private static PostgresServer server;

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    server = PostgresServer.start(directory, FreePorts.pick(), "fsync=off", "autovacuum=off");
    server.execute("CREATE ROLE app LOGIN; CREATE ROLE ann LOGIN; CREATE ROLE reports LOGIN");
  }

  @AfterAll
  static void stop() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  @BeforeEach
  void createSchemas() throws SQLException {
    server.execute(
        """
        DROP SCHEMA IF EXISTS public, trimaran CASCADE; DROP OWNED BY app;
        CREATE SCHEMA public AUTHORIZATION app; CREATE SCHEMA trimaran AUTHORIZATION app;
        GRANT USAGE ON SCHEMA public, trimaran TO PUBLIC
        """);
  }

  static DataSource as(String role) {
    return new JdbcDatabase(server.url().replace("user=test", "user=" + role));
  }

  /** Runs statements, and returns the first column of the first result. */
  static List<String> sql(String role, String sql) {
    List<String> values = new ArrayList<>();
    try (Connection connection = as(role).getConnection();
        Statement statement = connection.createStatement()) {
      if (statement.execute(sql)) {
        for (ResultSet rows = statement.getResultSet(); rows.next(); ) {
          values.add(rows.getString(1));
        }
      }
    } catch (SQLException e) {
      throw new IllegalStateException(e);
    }
    return values;
  }

  static void assertDenied(String role, String query) {
    assertThatThrownBy(() -> sql(role, query)).hasMessageContaining("permission denied");
  }

  static boolean hasInvokerViews() {
    return Integer.parseInt(sql("app", "SHOW server_version_num").getFirst()) >= 150_000;
  }
}
