package dev.trimaran.events.toolkit.projection;

import static java.util.Objects.requireNonNull;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.PostgresServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import java.util.regex.Pattern;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs an application whose role may only change rows, with the SQL in {@code
 * docs/events/postgresql.md}. The role {@code owner} runs the migrations, and is not a superuser.
 */
final class RestrictedRoleIT {
  private static final Path PAGE = Path.of("../../docs/events/postgresql.md");
  private static final String TENANT = "tenant = current_setting('app.tenant', true)";
  private static final String SALES =
      """
      -- projection sales
      CREATE TABLE {sales} (n SERIAL, tenant TEXT PRIMARY KEY, total INT, receipt INT, name TEXT);
      CREATE SEQUENCE {sales}_receipts OWNED BY {sales}.receipt;
      INSERT INTO {sales} (tenant, total) VALUES ('acme', 0), ('bolt', 0);
      -- on Sold
      UPDATE {sales} SET total = total + :amount, receipt = nextval('{sales}_receipts')
        WHERE tenant = :tenant;
      """;
  private static final Projection FIRST = SqlProjection.parse(SALES);
  private static final Projection SECOND =
      FIRST.version(2).schema("CREATE TABLE {notes} AS SELECT 'new' AS note");

  record Sold(String tenant, int amount) {}

  @TempDir private static Path directory = Path.of("");
  private static @Nullable PostgresServer server;
  private @Nullable EventStore store;

  @BeforeAll
  static void start() throws Exception {
    server = PostgresServer.start(directory, FreePorts.pick(), "fsync=off");
    server.execute(
        """
        CREATE ROLE owner LOGIN; CREATE ROLE app LOGIN; CREATE ROLE acme LOGIN;
        CREATE ROLE writers ROLE app; ALTER DATABASE postgres OWNER TO owner;
        REVOKE CREATE ON SCHEMA public FROM PUBLIC\
        """);
  }

  @AfterAll
  static void stop() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  @BeforeEach
  void deploy() throws Exception {
    sql("test", "DROP OWNED BY owner, app CASCADE; GRANT CREATE ON SCHEMA public TO owner");
    sql("owner", PostgresEventLog.schemaSql("trimaran") + Projector.schemaSql(FIRST));
    sql("owner", manual("GRANT USAGE ON SCHEMA"));
    openStore();
  }

  private void openStore() {
    var log = PostgresEventLog.builder(as("app")).createSchema(false).open();
    store = EventStore.over(log, JsonEvents.of(Sold.class));
  }

  @AfterEach
  void closeStore() {
    if (store != null) {
      store.close();
    }
  }

  /** Returns the manual's SQL example that contains a text. */
  private static String manual(String text) throws IOException {
    return Pattern.compile("(?s)```sql(.*?)```")
        .matcher(Files.readString(PAGE))
        .results()
        .map(block -> block.group(1))
        .filter(block -> block.contains(text))
        .findFirst()
        .orElseThrow();
  }

  /** The role may be followed by further parameters of the URL. */
  private static DataSource as(String role) {
    return new JdbcDatabase(requireNonNull(server).url().replace("user=test", "user=" + role));
  }

  private static List<String> sql(String role, String sql) throws SQLException {
    List<String> values = new ArrayList<>();
    try (Connection db = as(role).getConnection();
        Statement statement = db.createStatement()) {
      statement.execute(sql);
      for (ResultSet rows = statement.getResultSet(); rows != null && rows.next(); ) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }

  private static List<String> totals(String role) throws SQLException {
    return sql(role, "SELECT total FROM sales ORDER BY tenant");
  }

  private Projector projector(String role) {
    return Projector.of(requireNonNull(store).log(), store.events(), as(role));
  }

  private long sell(String tenant, int amount) {
    var events = List.of(new Sold(tenant, amount));
    var result = requireNonNull(store).append("till", ExpectedRevision.ANY, events);
    return ((AppendResult.Written) result).position();
  }

  private static void await(RunningProjection running, long position) throws Exception {
    assertThat(running.await(position, Await.TIMEOUT)).isTrue();
    assertThat(running.failure()).isEmpty();
  }

  private void project(String role, Projection projection, long position) throws Exception {
    try (var running = projector(role).inline(projection)) {
      await(running, position);
    }
  }

  private void assertHidden(long position) {
    assertThatThrownBy(() -> project("app", FIRST, position))
        .isInstanceOf(ProjectionException.class)
        .hasMessageContaining("row-level security can hide rows of sales_g1");
  }

  /** Replaces the policies of the table. */
  private static void secure(String... policies) throws SQLException {
    var script = new StringBuilder("ALTER TABLE sales_g1 ENABLE ROW LEVEL SECURITY;");
    for (String name : sql("owner", "SELECT polname FROM pg_policy")) {
      script.append("DROP POLICY " + name + " ON sales_g1;");
    }
    for (int i = 0; i < policies.length; i++) {
      script.append("CREATE POLICY p" + i + " ON sales_g1 " + policies[i] + ";");
    }
    sql("owner", script.toString());
  }

  private static void dump() throws Exception {
    String file = directory.resolve("dump").toString();
    requireNonNull(server).run(directory, "pg_dump", "-Uowner", "-Fc", "-f", file, "postgres");
  }

  private void restore() throws Exception {
    closeStore();
    String file = directory.resolve("dump").toString();
    requireNonNull(server)
        .run(directory, "pg_restore", "-Uowner", "--clean", "--if-exists", "-dpostgres", file);
    openStore();
  }

  @Test
  void deploysRebuildsResetsAndRestoresAsTheManualSays() throws Exception {
    project("app", FIRST, sell("acme", 1));
    dump();

    assertThatThrownBy(() -> projector("app").rebuild(SECOND, 1, progress -> {}))
        .hasMessageContaining("as the owner of the tables, for example in a job");
    projector("owner").rebuild(SECOND, 1, progress -> {});
    assertThat(projector("app").needsRebuild(SECOND)).isFalse();

    try (var running = projector("app").async(SECOND)) {
      await(running, sell("bolt", 2));
      for (String role : List.of("owner", "app")) {
        sql("owner", "UPDATE sales SET total = -100");
        Projector.admin(as(role)).reset("sales");
        await(running, sell("acme", 10));
        assertThat(totals("app")).containsExactly(role.equals("owner") ? "11" : "21", "2");
      }
    }

    restore();
    projector("owner").rebuild(SECOND, 1, progress -> {});
    project("app", SECOND, sell("bolt", 5));
    assertThat(totals("app")).containsExactly("1", "5");
    assertThat(sql("app", "TABLE notes")).containsExactly("new");
    assertThat(sql("owner", "SELECT count(*) FROM sales_g2")).as("not dropped").containsOnly("2");
  }

  @Test
  void aResetKeepsTheGrantsOfAReader() throws Exception {
    sql("owner", "REVOKE ALL ON sales, sales_g1 FROM app; GRANT SELECT ON sales TO acme");
    Projector.reset(as("owner"), "sales");
    project("owner", FIRST, sell("acme", 1));
    assertThat(totals("acme")).containsExactly("1", "0");
  }

  @Test
  void aResetKeepsTablesThatTheirOwnerCannotCreate() throws Exception {
    sql("test", "ALTER TABLE sales_g1 OWNER TO app; ALTER VIEW sales OWNER TO app");
    Projector.reset(as("app"), "sales");
    project("app", FIRST, sell("acme", 1));
    assertThat(totals("app")).containsExactly("1", "0");
  }

  @Test
  void aNewProjectionReplacesTablesFromBeforeARestoreUnlessTheyAreSecured() throws Exception {
    Projection tills =
        Projection.named("tills")
            .schema("CREATE TABLE {tills} (n INT)")
            .on(
                Sold.class,
                (event, db) -> db.update("INSERT INTO {tills} VALUES (?)", event.amount));
    dump();
    project("owner", tills, sell("acme", 1));
    restore();

    sql("owner", "ALTER TABLE tills_g1 ENABLE ROW LEVEL SECURITY");
    assertThatThrownBy(() -> projector("owner").createTables(tills))
        .hasMessageContaining("would lack its row-level security");
    sql("owner", "ALTER TABLE tills_g1 DISABLE ROW LEVEL SECURITY");
    project("owner", tills, sell("acme", 2));
    assertThat(sql("owner", "TABLE tills")).containsExactly("2");
  }

  @Test
  void waitsWhileANewPolicyHidesRowsAndContinuesWithTheManualsPolicy() throws Exception {
    try (var running = projector("app").async(FIRST, 2)) {
      await(running, sell("acme", 1));
      sql("owner", "ALTER TABLE sales_g1 ENABLE ROW LEVEL SECURITY");
      long position = sell("acme", 2);
      Await.until(
          "a failure or a skipped event",
          () -> running.failure().isPresent() || running.position() > position);
      assertThat(running.failure().filter(Projector::isPermanent).map(Throwable::getMessage))
          .hasValueSatisfying(text -> assertThat(text).contains("row-level security"));
      assertThat(running.position()).isLessThanOrEqualTo(position);

      String script = manual("CREATE POLICY");
      boolean hasInvokerViews =
          Integer.parseInt(sql("app", "SHOW server_version_num").getFirst()) >= 150_000;
      sql("owner", hasInvokerViews ? script : script.replaceAll("ALTER VIEW.*", ""));
      assertThat(running.await(position, Await.TIMEOUT)).isTrue();
    }
    assertThat(totals("app")).containsExactly("3", "0");

    projector("owner").rebuild(FIRST, 1, progress -> {});
    Projector.reset(as("app"), "sales");
    project("app", FIRST, sell("bolt", 4));
    assertThat(totals("app")).containsExactly("3", "4");
    assertThat(sql("acme", "SELECT tenant FROM sales_g2")).containsExactly("acme");
  }

  @Test
  void noticesAPolicyThatCommitsAfterTheBatchHasBegun() throws Exception {
    long position = sell("acme", 1);
    try (Connection migration = as("owner").getConnection()) {
      migration.setAutoCommit(false);
      Dialect.execute(migration, "ALTER TABLE sales_g1 ENABLE ROW LEVEL SECURITY");
      var batch = new FutureTask<>(() -> assertHidden(position), true);
      Thread.ofPlatform().start(batch);
      Await.until(
          "the batch waits for the table",
          () -> !sql("owner", "SELECT 1 FROM pg_locks WHERE NOT granted").isEmpty());
      migration.commit();
      batch.get();
    }
  }

  @Test
  void runsOnlyIfThePoliciesAdmitEveryRow() throws Exception {
    String tenant = "USING (" + TENANT + ")";
    long position = sell("acme", 1);
    String[][] hiding = {
      {tenant},
      {tenant, "TO acme USING (true)"},
      {tenant, "FOR SELECT USING (true)"},
      {tenant, "FOR UPDATE USING (true)", "FOR DELETE USING (true)"},
      {"USING (true)", "AS RESTRICTIVE " + tenant},
      {"AS RESTRICTIVE USING (true)"},
      {"WITH CHECK (true)"},
      {"USING (tenant IS NULL OR current_user = 'acme')"},
      {"USING (tenant = 'bolt' AND (total = 1 OR true OR total = 2))"},
      {"USING (tenant = ') OR true OR (')"},
      {"USING (sales_g1 IS NULL)"},
      {"USING (current_setting('app.missing') = 'all')"},
    };
    for (String[] policies : hiding) {
      secure(policies);
      assertHidden(position);
    }
    String[][] admitting = {
      {tenant, "TO writers USING (true)"},
      {"FOR SELECT USING (true)", "FOR UPDATE USING (true)", "FOR DELETE USING (true)"},
      {"USING (true)", "AS RESTRICTIVE TO acme " + tenant},
      {"USING (true)", "AS RESTRICTIVE USING (" + TENANT + " OR current_user = 'app')"},
      {"USING (current_setting('app.tenant', true) IS NULL OR " + TENANT + ")"},
      {"USING (total < 0 OR (" + TENANT + " OR '{\"app\": 1}'::jsonb ? current_user))"},
    };
    for (String[] policies : admitting) {
      secure(policies);
      project("app", FIRST, sell("bolt", 1));
    }
    secure("FOR SELECT USING (true)", "FOR UPDATE USING (true)");
    sql("owner", "REVOKE DELETE ON sales_g1 FROM app");
    project("app", FIRST, sell("acme", 1));
    assertThat(totals("owner")).containsExactly("2", Integer.toString(admitting.length));
  }

  @Test
  void aRebuildFailsIfItsOwnPoliciesHideRows() throws Exception {
    project("app", FIRST, sell("acme", 1));
    Projection forced =
        FIRST
            .version(2)
            .schema(
                "ALTER TABLE {sales} ENABLE ROW LEVEL SECURITY, FORCE ROW LEVEL SECURITY",
                "CREATE POLICY own ON {sales} USING (" + TENANT + ")");
    assertThatThrownBy(() -> projector("owner").rebuild(forced, 1, progress -> {}))
        .hasMessageContaining("can hide rows of sales_g2");
    assertThat(totals("app")).containsExactly("1", "0");

    secure("USING (true)");
    Projection admitting = forced.schema("CREATE POLICY builder ON {sales} TO owner USING (true)");
    projector("owner").rebuild(admitting, 1, progress -> {});
    assertThat(totals("app")).containsExactly("1", "0");
  }

  @Test
  void aProjectionThatSetsTheTenantAllowsHiddenRows() throws Exception {
    secure("USING (" + TENANT + ")");
    String setting = "-- on Sold\nSELECT set_config('app.tenant', :tenant, true);\n";
    sell("acme", 1);
    project(
        "app",
        SqlProjection.parse("-- allow hidden rows\n" + SALES.replace("-- on Sold\n", setting)),
        sell("bolt", 2));
    sell("acme", 10);
    project(
        "app",
        Projection.named("sales")
            .allowHiddenRows()
            .on(
                Sold.class,
                (event, db) -> {
                  db.update("SELECT set_config('app.tenant', ?, true)", event.tenant);
                  db.update("UPDATE {sales} SET total = total + ?", event.amount);
                }),
        sell("bolt", 20));
    assertThat(totals("owner")).containsExactly("11", "22");
  }

  @Test
  void appliesEachEventOnceInTheDriversSimpleQueryMode() throws Exception {
    sell("acme", 100);
    String typed =
        SALES + "SELECT concat(:tenant, '') WHERE now() > :$created AND gen_random_uuid() <> :$id";
    project("app&preferQueryMode=simple", SqlProjection.parse(typed), sell("acme", 20));
    assertThat(totals("app")).containsExactly("120", "0");
    assertThat(sql("app", "SELECT max(receipt) FROM sales")).containsExactly("2");
    secure();
    assertThatThrownBy(() -> project("app&preferQueryMode=simple", FIRST, sell("acme", 1)))
        .hasMessageContaining("row-level security");
  }
}
