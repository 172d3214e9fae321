package dev.trimaran.events.testkit.contract;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.testkit.contract.Residents.Moved;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After the upgrade of a log of release 0.5.0, neither its view nor its statistics expose data. */
class PostgresLogAccessIT extends RolesFixture {
  private static final String STREAMS = "SELECT stream FROM trimaran.events_json ORDER BY position";
  private static final String SECURE =
      """
      ALTER TABLE trimaran.events ENABLE ROW LEVEL SECURITY;
      CREATE POLICY own ON trimaran.events USING (stream = current_user);
      """;
  private static final String SAMPLES =
      """
      SELECT concat(most_common_vals, histogram_bounds) FROM pg_stats
      WHERE schemaname = 'trimaran' AND attname IN ('data', 'metadata', 'tag')
      """;

  /** The street name "Oak" in hexadecimal, as it appears in the planner's statistics. */
  private static final String OAK = "4f616b";

  private final Logger logger = Logger.getLogger(PostgresEventLog.class.getName());
  private final List<String> warnings = new CopyOnWriteArrayList<>();

  @BeforeEach
  void createReleasedLog() throws IOException {
    logger.setFilter(entry -> {
      warnings.add(entry.getMessage());
      return false;
    });
    sql("app", releasedScript());
    // The old functions cannot be used, so the rows are copied from a current log.
    var current = PostgresEventLog.builder(as(SUPERUSER)).schema("source").open();
    try (var store = Residents.store(current)) {
      store.append("ann", ExpectedRevision.ANY, List.of(new Moved("ann", "Elm")));
      store.append("bob", ExpectedRevision.ANY, List.of(new Moved("bob", "Oak")));
    }
    sql(
        SUPERUSER,
        """
        INSERT INTO trimaran.events TABLE source.events;
        INSERT INTO trimaran.event_tags TABLE source.event_tags; DROP SCHEMA source CASCADE
        """);
    sql(
        "app",
        """
        GRANT SELECT ON trimaran.events, trimaran.events_json TO ann;
        GRANT SELECT ON trimaran.events_json TO reports; ANALYZE trimaran.events, trimaran.event_tags
        """);
    warnings.clear();
  }

  @AfterEach
  void restoreLogger() {
    logger.setFilter(null);
  }

  private static String releasedScript() throws IOException {
    return ReleasedSchemaIT.script("89e8945", "trimaran");
  }

  private static void upgrade() {
    PostgresEventLog.open(as("app")).close();
  }

  @Test
  void readersKeepTheirAccessWithoutRowSecurity() {
    sql(
        "app",
        """
        ALTER VIEW trimaran.events_json SET (security_barrier);
        CREATE VIEW streets AS SELECT data ->> 'street' FROM trimaran.events_json;
        ALTER DEFAULT PRIVILEGES REVOKE EXECUTE ON FUNCTIONS FROM PUBLIC;
        REVOKE EXECUTE ON FUNCTION trimaran.append_events FROM PUBLIC
        """);
    upgrade();
    assertThat(sql("ann", STREAMS)).containsExactly("ann", "bob");
    assertThat(sql("reports", STREAMS)).containsExactly("ann", "bob");
    assertThat(sql("app", "TABLE streets")).containsExactlyInAnyOrder("Elm", "Oak");
    assertThat(sql("app", "SELECT reloptions FROM pg_class WHERE relname = 'events_json'"))
        .containsExactly("{security_barrier=true}");
  }

  @Test
  void theViewObeysExistingPoliciesAndTheEarlierReleaseCannotUndoThat() throws IOException {
    sql("app", SECURE);
    upgrade();
    if (!hasInvokerViews()) {
      assertDenied("ann", STREAMS);
      assertThat(warnings).anyMatch(text -> text.contains("events_json from ann"));
      sql("app", "GRANT SELECT ON trimaran.events_json TO ann");
    }
    String script = releasedScript();
    sql("app", script.substring(script.indexOf("DO $migration$")));
    assertThat(sql("ann", STREAMS)).containsExactly("ann");
    assertDenied("reports", STREAMS);
  }

  @Test
  void theViewObeysLaterPoliciesAtOnceAndIsInlinedAfterTheNextStart() {
    upgrade();
    sql("app", SECURE);
    String failsOnHiddenRow =
        "SELECT stream FROM trimaran.events_json WHERE 1 / (101 - position) = 1";
    assertThat(sql("ann", failsOnHiddenRow)).containsExactly("ann");
    assertDenied("reports", STREAMS);
    upgrade();
    assertThat(sql("ann", failsOnHiddenRow)).containsExactly("ann");
    assertThat(sql("ann", "EXPLAIN " + STREAMS)).noneMatch(line -> line.contains("Function Scan"));
    sql("app", "ALTER TABLE trimaran.events DISABLE ROW LEVEL SECURITY");
    upgrade();
    assertThat(sql("reports", STREAMS)).containsExactly("ann", "bob");
  }

  @Test
  void aJoinWithTheViewUsesAnIndex() {
    upgrade();
    sql(
        "app",
        """
        INSERT INTO trimaran.events SELECT n, n, now(), gen_random_uuid(), true, 's', 'T', '{}', '', ''
          FROM generate_series(200, 5000) n;
        ANALYZE trimaran.events
        """);
    String join =
        "SELECT * FROM trimaran.events_json JOIN (VALUES (200), (300)) v (p) ON position = p";
    assertThat(sql("reports", "EXPLAIN " + join))
        .anyMatch(line -> line.contains("Index Cond: (\"position\" ="));
  }

  @Test
  void aNewViewGetsNoReadersFromDefaultPrivileges() {
    sql(
        "app",
        "DROP VIEW trimaran.events_json; ALTER DEFAULT PRIVILEGES GRANT SELECT ON TABLES TO reports");
    upgrade();
    assertThat(sql("ann", STREAMS)).hasSize(2);
    assertDenied("reports", STREAMS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"app", SUPERUSER})
  void theUpgradeRemovesPlannerStatisticsWithoutRewritingTables(String role) {
    sql(
        "app",
        SECURE
            + "ALTER TABLE trimaran.events FORCE ROW LEVEL SECURITY, ALTER data SET STORAGE MAIN");
    String storage =
        """
        SELECT (relfilenode, attname, attstorage, attcollation) FROM pg_class c, pg_attribute
        WHERE attrelid = c.oid AND relnamespace = 'trimaran'::regnamespace ORDER BY 1
        """;
    List<String> before = sql("app", storage);
    assertThat(sql(SUPERUSER, SAMPLES)).anyMatch(sample -> sample.contains(OAK));
    PostgresEventLog.open(as(role)).close();
    sql("app", "ANALYZE trimaran.events, trimaran.event_tags");
    assertThat(sql(SUPERUSER, SAMPLES)).isEmpty();
    assertThat(sql("app", storage)).isEqualTo(before);
  }

  @Test
  void anErasureReplacesPlannerStatisticsThatTheOwnerCannotRemove() {
    sql("app", "CREATE VIEW sizes AS SELECT length(data) FROM trimaran.events");
    try (var log = PostgresEventLog.open(as("app"))) {
      assertThat(warnings).anyMatch(text -> text.contains("have a superuser run"));
      assertThat(sql("app", SAMPLES)).anyMatch(sample -> sample.contains(OAK));
      log.forget("bob");
    }
    assertThat(sql("app", SAMPLES)).noneMatch(sample -> sample.contains(OAK));
    sql(SUPERUSER, PostgresEventLog.migrationSql("trimaran"));
    assertThat(sql("app", SAMPLES)).isEmpty();
  }

  @Test
  void aLongReadDefersRemovingPlannerStatisticsToTheNextStart() throws SQLException {
    try (Connection reader = as("ann").getConnection()) {
      reader.setAutoCommit(false);
      reader.createStatement().execute("TABLE trimaran.events");
      upgrade();
      reader.rollback();
    }
    assertThat(sql("app", SAMPLES)).isNotEmpty();
    upgrade();
    assertThat(sql("app", SAMPLES)).isEmpty();
  }
}
