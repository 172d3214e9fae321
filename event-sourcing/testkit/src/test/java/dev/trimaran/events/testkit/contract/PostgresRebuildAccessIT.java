package dev.trimaran.events.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.testkit.contract.Residents.Moved;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.ProjectionException;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.reset.EventStoreResets;
import dev.trimaran.testsupport.Await;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A rebuild or a reset must not widen any role's access to a read model. */
class PostgresRebuildAccessIT extends RolesFixture {
  private static final String DEFAULTS =
      "ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO reports;";
  private static final String SECURE =
      """
      ALTER TABLE moves_g1 ENABLE ROW LEVEL SECURITY; GRANT SELECT ON moves_g1, friends_g1 TO ann;
      CREATE POLICY own ON moves_g1 USING (person = current_user);
      """;

  private EventStore store;

  @BeforeEach
  void append() {
    store = Residents.store(PostgresEventLog.open(as("app")));
    store.append(
        "town",
        ExpectedRevision.ANY,
        List.of(new Moved("ann", "Elm"), new Moved("bob", "Oak"), new Moved("cy", "moves_g1")));
  }

  @AfterEach
  void close() {
    store.close();
  }

  private static Projection moves(int version, String... more) {
    List<String> schema = new ArrayList<>();
    schema.add("CREATE TABLE {moves} (person TEXT, street TEXT, note TEXT)");
    schema.add("CREATE TABLE {friends} (person TEXT)");
    schema.add("INSERT INTO {friends} VALUES ('bob'), ('cy')");
    schema.addAll(List.of(more));
    return Projection.named("moves")
        .version(version)
        .schema(schema.toArray(String[]::new))
        .on(
            Moved.class,
            (move, db) ->
                db.update("INSERT INTO {moves} VALUES (?, ?)", move.person(), move.street()));
  }

  private Projector projector(String role) {
    return Projector.of(store.log(), store.events(), as(role));
  }

  private void run(Projection projection) throws InterruptedException {
    try (var running = projector("app").async(projection)) {
      assertThat(running.await(PostgresEventLog.FIRST_POSITION + 2, Await.TIMEOUT)).isTrue();
    }
  }

  private void rebuild(Projection projection) throws InterruptedException {
    projector("app").rebuild(projection, 1, progress -> {});
  }

  private void assertRejected(Projection projection, String message) {
    assertThatThrownBy(() -> rebuild(projection))
        .isInstanceOf(ProjectionException.class)
        .hasMessageContaining(message);
    assertThat(sql("app", "SELECT DISTINCT generation FROM trimaran_tables")).containsExactly("1");
  }

  @Test
  void keepsPoliciesTheirReferencesAndTheOwner() throws Exception {
    run(moves(1));
    sql(
        "app",
        SECURE
            + """
            ALTER TABLE moves_g1 FORCE ROW LEVEL SECURITY; GRANT SELECT ON moves TO ann;
            CREATE POLICY "Friends?" ON moves_g1 FOR SELECT TO ann, reports
              USING (EXISTS (SELECT FROM friends_g1 WHERE friends_g1.person = moves_g1.person));
            CREATE POLICY secret ON moves_g1 AS RESTRICTIVE USING (street <> 'moves_g1') WITH CHECK (false)
            """);
    projector(SUPERUSER).rebuild(moves(1), 1, progress -> {});
    rebuild(moves(2, "ALTER TABLE {moves} DROP note"));
    assertThat(sql("ann", "TABLE moves_g3")).containsExactly("ann", "bob");
    assertThat(sql("ann", "TABLE moves")).as("the view's owner is forced").containsExactly("ann");
    assertThat(sql(SUPERUSER, "TABLE moves_g3")).hasSize(3);
    assertThat(sql("app", "SELECT with_check FROM pg_policies"))
        .containsExactlyInAnyOrder(null, null, "false");
  }

  @Test
  void aRebuildHidesNewRowsUntilTheSwapAndCopiesNewPolicies() throws Exception {
    Projection granting = moves(1, "GRANT SELECT ON {moves} TO ann");
    run(granting);
    sql("app", SECURE + DEFAULTS);
    List<List<String>> seen = new ArrayList<>();
    projector("app")
        .rebuild(
            granting,
            1,
            progress -> {
              if (seen.isEmpty() && !sql("app", "TABLE moves_g2").isEmpty()) {
                seen.add(sql("ann", "TABLE moves_g2"));
                assertDenied("reports", "TABLE friends_g2");
                sql("app", "CREATE POLICY late ON moves_g1 USING (person = 'cy')");
              }
            });
    assertThat(seen).containsExactly(List.of());
    assertThat(sql("ann", "TABLE moves_g2")).containsExactly("ann", "cy");
  }

  @Test
  void keepsViewOptionsAndAddsNoDefaultPrivileges() throws Exception {
    run(moves(1));
    String options = "security_barrier=true" + (hasInvokerViews() ? ",security_invoker=true" : "");
    sql(
        "app",
        "ALTER VIEW moves SET (%1$s); CREATE VIEW people WITH (%1$s) AS SELECT person FROM moves;"
                .formatted(options)
            + "GRANT SELECT (street) ON moves_g1 TO reports;"
            + DEFAULTS);
    rebuild(moves(2, "ALTER TABLE {moves} DROP note"));
    assertThat(sql("app", "SELECT reloptions FROM pg_class WHERE relname IN ('moves', 'people')"))
        .containsOnly("{" + options + "}");
    Projector.reset(as("app"), "moves");
    assertThat(sql("reports", "SELECT street FROM moves_g2")).isEmpty();
    assertDenied("reports", "SELECT 1 FROM moves");
    assertDenied("reports", "TABLE people");
    assertDenied("reports", "SELECT person FROM moves_g2");
  }

  @Test
  void rejectsARebuildThatCannotKeepARestriction() throws Exception {
    run(moves(1));
    sql("app", SECURE);
    assertRejected(
        moves(2, "ALTER TABLE {moves} RENAME person TO who"), "own on moves_g1 does not fit");
    assertRejected(moves(2, "CREATE TABLE {copies} (person TEXT)"), "new table copies has none");
    assertRejected(moves(1, "CREATE POLICY own ON {moves} USING (true)"), "missing or different");
    sql("app", "CREATE OR REPLACE VIEW moves AS SELECT * FROM moves_g1 WHERE person <> 'bob'");
    assertRejected(moves(1), "has been edited");
    sql("app", "DROP VIEW moves; CREATE VIEW moves AS SELECT person FROM moves_g1");
    assertRejected(moves(1), "has been edited");
    sql(
        "app",
        "CREATE TABLE mail (p TEXT); CREATE POLICY known ON mail USING (p IN (TABLE friends_g1))");
    assertRejected(moves(1), "known on mail reads friends_g1");
  }

  @Test
  void aNewVersionReplacesItsOwnPoliciesAndNewViewsObeyThem() throws Exception {
    String enable = "ALTER TABLE {moves} ENABLE ROW LEVEL SECURITY";
    String policy = "CREATE POLICY {moves}_own ON {moves} USING (person = '%s')";
    sql("app", DEFAULTS);
    run(moves(1, enable, policy.formatted("ann")));
    rebuild(moves(1, enable, policy.formatted("ann")));
    rebuild(
        moves(
            2,
            enable,
            policy.formatted("bob"),
            "CREATE TABLE {pins} AS SELECT 1",
            enable.replace("moves", "pins")));
    assertThat(sql("reports", "TABLE moves_g3")).containsExactly("bob");
    if (hasInvokerViews()) {
      assertThat(sql("reports", "TABLE moves")).containsExactly("bob");
      assertThat(sql("reports", "TABLE pins")).isEmpty();
    } else {
      assertDenied("reports", "TABLE moves");
      assertDenied("reports", "TABLE pins");
    }
  }

  @Test
  void aResetKeepsPoliciesAndLeavesNoHiddenRows() throws Exception {
    run(moves(1));
    sql(
        "app",
        SECURE + "GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA public TO reports");
    assertThatThrownBy(() -> Projector.reset(as("reports"), "moves"))
        .hasMessageContaining("as the owner");
    assertThat(Projector.reset(as("app"), "moves")).isTrue();
    run(moves(1));
    assertThat(sql("ann", "TABLE moves_g1")).containsExactly("ann");
    assertThat(sql("ann", "TABLE friends_g1")).containsExactly("bob", "cy");
    sql("app", "CREATE POLICY writer ON moves_g1 TO reports USING (true)");
    assertThat(Projector.reset(as("reports"), "moves")).isTrue();
    assertThat(sql("app", "TABLE moves")).isEmpty();
  }

  @Test
  void startupRemovesErrorMessagesFromPlannerStatistics() {
    Projector.list(as("app"));
    sql(
        "app",
        """
        ALTER TABLE trimaran_quarantine ALTER failure SET STATISTICS -1;
        INSERT INTO trimaran_quarantine SELECT 'p', 1, n, 's', 0, 0, 'Elm' FROM generate_series(1, 2) n;
        ANALYZE trimaran_quarantine
        """);
    Projector.list(as("app"));
    sql("app", "ANALYZE trimaran_quarantine");
    assertThat(sql("app", "SELECT 1 FROM pg_stats WHERE attname = 'failure'")).isEmpty();
  }

  @Test
  void theResetOfATestClusterKeepsPolicies() throws Exception {
    List<String> endpoints = List.of("secured-moves");
    var log =
        (EventLog)
            Proxy.newProxyInstance(
                getClass().getClassLoader(),
                new Class<?>[] {EventLog.class},
                (proxy, method, arguments) ->
                    method.getName().equals("endpoints")
                        ? endpoints
                        : method.invoke(store.log(), arguments));
    var projector = Projector.of(log, store.events(), as("app"));
    sql("app", DEFAULTS);
    try (var running = projector.inline(moves(1))) {
      assertThat(running.await(PostgresEventLog.FIRST_POSITION + 2, Await.TIMEOUT)).isTrue();
    }
    sql("app", SECURE + "INSERT INTO moves_g1 VALUES ('ann', 'stale')");

    EventStoreResets.run(endpoints, () -> 0);

    try (var running = projector.inline(moves(1))) {
      assertThat(running.await(PostgresEventLog.FIRST_POSITION + 2, Await.TIMEOUT)).isTrue();
    }
    assertThat(sql("reports", "TABLE moves_g1")).isEmpty();
    assertThat(sql("ann", "SELECT street FROM moves_g1")).containsExactly("Elm");
  }

  @Test
  void warnsIfAnExistingViewBypassesThePoliciesOfANewVersion() throws Exception {
    run(moves(1));
    List<String> warnings = new CopyOnWriteArrayList<>();
    Logger logger = Logger.getLogger(Projector.class.getName());
    logger.setFilter(entry -> warnings.add(entry.getMessage()));
    try {
      rebuild(moves(2, "ALTER TABLE {moves} ENABLE ROW LEVEL SECURITY"));
    } finally {
      logger.setFilter(null);
    }
    assertThat(warnings)
        .filteredOn(text -> text.contains("security_invoker"))
        .singleElement()
        .asString()
        .contains("ALTER VIEW moves ");
  }

  @Test
  void aResetOfSecuredTablesRestoresInitialRows() throws Exception {
    Projection seeded =
        moves(
            1,
            "CREATE TABLE {total} AS SELECT 0 AS n",
            "CREATE TABLE {days} (n) AS VALUES (1), (2) WITH DATA",
            "CREATE TABLE {copies} AS TABLE {days} WITH NO DATA");
    run(seeded);
    sql("app", SECURE);
    Projector.reset(as("app"), "moves");
    run(seeded);
    assertThat(sql("app", "TABLE total")).containsExactly("0");
    assertThat(sql("app", "TABLE days")).containsExactly("1", "2");
    assertThat(sql("app", "TABLE copies")).isEmpty();
  }
}
