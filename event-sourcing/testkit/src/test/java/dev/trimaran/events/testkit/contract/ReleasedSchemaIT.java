package dev.trimaran.events.testkit.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The contract holds on the tables of release 0.4.0, after the migration of their functions. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class ReleasedSchemaIT extends EventLogContract {
  private final HikariDataSource pool = new HikariDataSource();
  private PostgresServer server;
  private PostgresEventLog log;

  static String script(String schema) throws IOException {
    return script("0bab055", schema);
  }

  static String script(String commit, String schema) throws IOException {
    try (var in =
        new GZIPInputStream(
            Files.newInputStream(
                Path.of("src/test/resources/released", commit, "schema.sql.gz")))) {
      return new String(in.readAllBytes(), UTF_8).replace("{schema}", schema);
    }
  }

  @BeforeAll
  void start(@TempDir Path directory) throws Exception {
    server = PostgresServer.start(directory, FreePorts.pick(), "fsync=off");
    server.execute(script("trimaran") + PostgresEventLog.migrationSql("trimaran"));
    pool.setJdbcUrl(server.url());
    log = PostgresEventLog.builder(pool).createSchema(false).open();
  }

  @AfterAll
  void stop() throws Exception {
    pool.close();
    server.close();
  }

  @Override
  public EventLog log() {
    return log;
  }

  @ParameterizedTest
  @CsvSource({"0bab055, 1", "89e8945, 2"})
  void outdatedFunctionsAreRejectedIfSchemaCreationIsDisabled(String release, int version)
      throws Exception {
    String schema = "version" + version;
    server.execute(script(release, schema));
    var builder = PostgresEventLog.builder(pool).schema(schema).createSchema(false);
    assertThatThrownBy(builder::open)
        .isInstanceOf(EventLogException.class)
        .hasMessageContainingAll(
            "has version " + version,
            "schema creation is disabled",
            "trimaran stream schema --upgrade --schema " + schema);

    server.execute(PostgresEventLog.migrationSql(schema));
    try (var migrated = builder.open()) {
      assertThat(migrated.scavenge()).isZero();
    }
  }

  @Test
  void aRoleThatMayNotMigrateFailsUntilTheOwnerHasMigratedAndNothingDowngrades() throws Exception {
    server.execute(
        "CREATE ROLE app LOGIN; ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC;"
            + script("shop")
            + "GRANT USAGE ON SCHEMA shop TO app; GRANT EXECUTE ON ALL FUNCTIONS IN SCHEMA shop TO app;"
            + "GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA shop TO app");
    EventStore store =
        Residents.store(
            PostgresEventLog.builder(
                    new JdbcDatabase(server.url().replace("user=test", "user=app")))
                .schema("shop")
                .openLazily());
    var move = new Residents.Moved("ann", "Elm");
    assertThatThrownBy(() -> store.handle("a", Residents.HOME, move))
        .hasMessageContainingAll("permission denied", "schema --upgrade");
    assertThatThrownBy(() -> store.forget("ann")).hasMessageContaining("schema --upgrade");

    PostgresEventLog.builder(pool).schema("shop").open();
    store.handle("a", Residents.HOME, move);
    assertThat(store.forget("ann")).isTrue();
    server.execute("SET ROLE app; TABLE shop.events_json");

    server.execute(
        "CREATE OR REPLACE FUNCTION shop.functions_version() RETURNS integer LANGUAGE sql"
            + " AS 'SELECT 99'; DROP VIEW shop.events_json;"
            + PostgresEventLog.migrationSql("shop"));
    PostgresEventLog.builder(pool).schema("shop").open();
    assertThatThrownBy(() -> server.execute("TABLE shop.events_json"))
        .hasMessageContaining("does not exist");
  }
}
