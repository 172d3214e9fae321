package dev.trimaran.events.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.testkit.contract.Residents.Moved;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.SqlProjection;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.PostgresServer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The log and its projections in a database with limited roles, a publication, dumps and a pooler.
 */
class PostgresAdministrationIT {
  private static PostgresServer server;

  private final String url = newDatabase();
  private final JdbcDatabase owner = new JdbcDatabase(url);
  private final PostgresEventLog log = PostgresEventLog.open(owner);
  private final EventStore store = Residents.store(log);

  PostgresAdministrationIT() throws SQLException {
    sql("CREATE PUBLICATION everything FOR ALL TABLES");
    sql("REVOKE CREATE ON SCHEMA public FROM PUBLIC"); // The default since PostgreSQL 15.
  }

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    server =
        PostgresServer.start(
            directory,
            FreePorts.pick(),
            "fsync=off",
            "wal_level=logical",
            "max_prepared_transactions=1");
    server.execute("CREATE ROLE app LOGIN; CREATE ROLE reports LOGIN");
  }

  @AfterAll
  static void stop() throws Exception {
    server.close();
  }

  private List<String> sql(String sql) throws SQLException {
    return sql(owner, sql);
  }

  private static List<String> sql(DataSource database, String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Connection connection = database.getConnection();
        Statement statement = connection.createStatement()) {
      for (ResultSet rows = statement.execute(sql) ? statement.getResultSet() : null;
          rows != null && rows.next(); ) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }

  private DataSource as(String role) {
    return new JdbcDatabase(url.replace("user=test", "user=" + role));
  }

  private static Projection moves(int version) {
    return SqlProjection.parse(
        """
        -- projection moves
        -- version %s
        CREATE TABLE {moves} (n SERIAL, street %s, at TIMESTAMPTZ, id UUID);
        INSERT INTO {moves} (street) VALUES ('start');
        -- on Moved
        INSERT INTO {moves} (at, id) VALUES (:$created, :$id);
        UPDATE {moves} SET street = concat(:street, '') WHERE street IS NULL;
        """
            .formatted(version, version == 1 ? "VARCHAR(9)" : "TEXT"));
  }

  /** Appends an event, and returns the read model once it includes that event. */
  private static List<String> moveAndProject(DataSource database, int version, String street)
      throws Exception {
    try (EventStore own =
            Residents.store(PostgresEventLog.builder(database).createSchema(false).open());
        var running = Projector.of(own.log(), own.events(), database).async(moves(version))) {
      long position = own.handle("home", Residents.HOME, new Moved("ann", street)).position();
      assertThat(running.await(position, Await.TIMEOUT)).isTrue();
      return sql(database, "SELECT street FROM moves ORDER BY n");
    }
  }

  @Test
  void aRoleWithoutOwnershipRunsAndResetsAndKeepsItsGrantsAfterARebuild() throws Exception {
    assertThatThrownBy(() -> Projector.list(as("app"))).hasMessageContaining("proj schema");
    sql(
        Projector.schemaSql(moves(1))
            + """
            GRANT USAGE ON SCHEMA trimaran TO app; GRANT USAGE ON ALL SEQUENCES IN SCHEMA public TO app;
            GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA trimaran, public TO app;
            CREATE VIEW streets AS SELECT street FROM moves;
            CREATE VIEW total AS SELECT count(*) FROM streets;
            GRANT SELECT (street) ON moves TO reports; GRANT SELECT ON total TO reports
            """);
    assertThat(moveAndProject(as("app"), 1, "Elm")).containsExactly("start", "Elm");
    store.forget("ann");
    assertThat(Projector.reset(as("app"), "moves")).isTrue();
    assertThat(moveAndProject(as("app"), 1, "Oak")).containsExactly("start", "Oak");

    assertThatThrownBy(
            () -> Projector.of(log, store.events(), as("app")).rebuild(moves(2), 1, progress -> {}))
        .hasMessageContaining("as the owner");
    Projector.of(log, store.events(), owner).rebuild(moves(2), 1, progress -> {});
    assertThat(moveAndProject(as("app"), 2, "Fir")).containsExactly("start", "Oak", "Fir");
    assertThat(sql(as("reports"), "SELECT street || count FROM moves, total")).contains("Fir3");
    assertThatThrownBy(() -> sql(as("reports"), "SELECT id FROM moves"))
        .hasMessageContaining("denied");
  }

  private static String newDatabase() throws SQLException {
    return server.newDatabase();
  }

  private static String databaseOf(String url) {
    return url.substring(url.lastIndexOf('/') + 1, url.indexOf('?'));
  }

  @Test
  void continuesAfterADumpAndRestoreAndBehindPgBouncer(@TempDir Path directory) throws Exception {
    moveAndProject(owner, 1, "Elm");
    String restored = databaseOf(server.newDatabase());
    String dump = directory.resolve("dump").toString();
    server.run(directory, "pg_dump", "-Fc", "-f", dump, databaseOf(url));
    server.run(directory, "pg_restore", "-e", "-d", restored, dump);
    int port = FreePorts.pick();
    Path settings =
        Files.writeString(
            directory.resolve("pgbouncer.ini"),
            """
            [databases]
            * = host=127.0.0.1 port=%s user=test
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = %s
            unix_socket_dir =
            auth_type = any
            pool_mode = transaction
            server_round_robin = 1
            ignore_startup_parameters = extra_float_digits
            user = %s
            """
                .formatted(server.port(), port, Files.getOwner(directory).getName()));
    Process pooler = new ProcessBuilder("/usr/sbin/pgbouncer", "-q", settings.toString()).start();
    try {
      var pooled =
          new JdbcDatabase(
              "jdbc:postgresql://127.0.0.1:"
                  + port
                  + "/"
                  + restored
                  + "?user=test&prepareThreshold=0");
      Await.that("PgBouncer listens")
          .ignoreExceptions()
          .untilAsserted(() -> sql(pooled, "SELECT 1"));
      assertThat(PostgresEventLog.open(pooled).forget("ann")).isTrue();
      assertThat(moveAndProject(pooled, 1, "Oak")).containsExactly("start", "Elm", "Oak");
      assertThat(Projector.reset(pooled, "moves")).isTrue();
      assertThat(moveAndProject(pooled, 1, "Fir")).containsExactly("start", "Oak", "Fir");
    } finally {
      pooler.destroyForcibly().waitFor();
    }
  }

  @Test
  void aScavengeErasesDeletedEventsAndOnlySnapshotsTakenAtThoseEvents() throws Exception {
    log.append(Append.to("filler", ExpectedRevision.ANY, Samples.events(2500)));
    for (String name : List.of("deleted", "revived", "truncated")) {
      store.append(
          name,
          ExpectedRevision.ANY,
          List.of(new Moved("ann", name + "\0"), new Moved("ann", "!")));
      assertThat(store.snapshot(name, Residents.HOME)).isTrue();
    }
    store.handle("raced", Residents.HOME, new Moved("ann", "raced"));
    assertThat(
            store.snapshot(
                "raced", Residents.home(() -> log.delete("raced", ExpectedRevision.ANY))))
        .isFalse();
    log.delete("deleted", ExpectedRevision.ANY);
    log.delete("revived", ExpectedRevision.ANY);
    store.handle("revived", Residents.HOME, new Moved("ann", "again"));
    log.truncate("truncated", 1);
    String rows =
        "SELECT (position, revision, id, type, tags) FROM trimaran.events ORDER BY position";
    List<String> before = sql(rows);

    assertThat(log.scavenge()).isEqualTo(8);
    assertThat(log.scavenge()).isZero();
    assertThat(sql(rows).subList(0, before.size())).isEqualTo(before);
    assertThat(Residents.dataAfter(log, 0))
        .doesNotContain("deleted", "revived", "raced")
        .contains("again");
    try (Connection connection = DriverManager.getConnection(url + "&autosave=always")) {
      connection.setAutoCommit(false);
      EventStore joined = store.withLog(log.inTransaction(connection));
      assertThat(joined.forget("nobody")).isFalse();
      assertThat(joined.handle("truncated", Residents.HOME, new Moved("ann", "?")).state().all())
          .isEqualTo("truncated\0!?");
      assertThat(joined.forget("ann")).isTrue();
      connection.createStatement().execute("PREPARE TRANSACTION 'xa'");
    }
    sql("COMMIT PREPARED 'xa'");
    assertThat(Residents.dataAfter(log, 0)).doesNotContain("truncated", "again");
  }

  @Test
  void erasesEventsThatDoNotNameTheSubject() throws SQLException {
    for (String metadata : List.of("", "{\"user\":1}", "{\"$subject\":\"bob\"}", "[]")) {
      byte[] bytes = metadata.getBytes(StandardCharsets.UTF_8);
      var event =
          new ProposedEvent(
              UUID.randomUUID(), "A", ContentType.JSON, new byte[1], bytes, List.of());
      log.append(Append.to("a", ExpectedRevision.ANY, List.of(event)));
    }
    try (Connection connection = DriverManager.getConnection(url)) {
      connection.setAutoCommit(false);
      assertThat(log.inTransaction(connection).eraseAs("ann", List.of(100L))).isTrue();
      connection.commit();
    }
    assertThat(log.eraseAs("ann", List.of(100L, 101L, 102L))).isTrue();

    String erased = "{\"$subject\": \"ann\", \"$shredded\": true}";
    assertThat(
            sql("SELECT metadata FROM trimaran.events_json WHERE data IS NULL ORDER BY position"))
        .containsExactly(erased, erased.replace("{", "{\"user\": 1, "), erased);
    assertThat(log.forget("bob")).isFalse();
  }

  @Test
  void theJsonViewToleratesEventsWithInvalidJson() throws SQLException {
    for (String data :
        List.of(
            "{\"a\":1}",
            "",
            "{",
            "ÿ\0",
            "[\"\\u0000\"]",
            "[\"\\ud800\"]",
            "1e999999",
            "[".repeat(100_000))) {
      byte[] bytes = data.getBytes(StandardCharsets.ISO_8859_1);
      log.append(
          Append.to(
              "a",
              ExpectedRevision.ANY,
              List.of(
                  new ProposedEvent(
                      UUID.randomUUID(), "A", ContentType.JSON, bytes, bytes, List.of()))));
    }
    assertThat(
            sql(
                "SELECT coalesce(data ->> 'a', jsonb_typeof(metadata), 'none') FROM trimaran.events_json"
                    + " ORDER BY position"))
        .startsWith("1", "none", "string")
        .hasSize(8);
  }
}
