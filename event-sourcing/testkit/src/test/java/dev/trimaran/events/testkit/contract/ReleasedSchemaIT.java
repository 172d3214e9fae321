package dev.trimaran.events.testkit.contract;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import java.util.UUID;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** The contract holds on the tables and functions of release 0.4.0, before their migration. */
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
    server.execute(script("trimaran"));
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

  @Test
  void aTransactionKeepsTheLockOnlyAfterItHasWritten() throws Exception {
    var event =
        new ProposedEvent(
            UUID.randomUUID(), "A", ContentType.JSON, new byte[0], new byte[0], List.of());
    try (Connection connection = pool.getConnection()) {
      connection.setAutoCommit(false);
      EventLog view = log.inTransaction(connection);
      assertThat(view.append(Append.to("joined", ExpectedRevision.STREAM_EXISTS, List.of(event))))
          .isInstanceOf(AppendResult.Refused.class);
      server.execute("SELECT FROM trimaran.event_log FOR UPDATE NOWAIT");
      view.append(Append.to("joined", ExpectedRevision.NO_STREAM, List.of(event)));
      assertThatThrownBy(() -> log.append(Append.limit("joined", 1)))
          .hasMessageContaining("open transaction");
      connection.commit();
    }
    assertThat(log.read(Read.stream("joined")).events()).hasSize(1);
  }

  @Test
  void aScavengeFailsIfTheFunctionsWouldKeepTheStepsOfAnErasedProcess() throws Exception {
    server.execute(script("89e8945", "steps"));
    try (var old = PostgresEventLog.builder(pool).schema("steps").createSchema(false).open()) {
      assertThat(old.scavenge()).isZero();
      var marker =
          new ProposedEvent(
              UUID.randomUUID(),
              "ProcessStep",
              ContentType.JSON,
              new byte[0],
              new byte[0],
              List.of("trimaran:erasure"));
      old.append(Append.to("process:a-1", ExpectedRevision.ANY, List.of(marker)));
      assertThatThrownBy(old::scavenge).hasMessageContaining("schema --upgrade");
    }
  }

  @Test
  void aMigrationEnablesErasureForARunningRoleAndNeverDowngrades() throws Exception {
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
                .open());
    var move = new Residents.Moved("ann", "Elm");
    assertThatThrownBy(() -> store.handle("a", Residents.HOME, move))
        .hasMessageContaining("schema --upgrade");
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
