package dev.trimaran.events.toolkit.projection;

import static dev.trimaran.events.toolkit.projection.ProjectionContract.LONG;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.projection.Bank.Opened;
import dev.trimaran.testsupport.Await;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which tables exist after a successful or failed start, for various forms of SQL. */
@ParameterizedClass
@ValueSource(strings = {"h2", "sqlite"})
class ProjectionStartTest {

  private static final String TABLE = "CREATE TABLE {names} (name VARCHAR(40))";
  private static final String INSERT = "INSERT INTO {names} VALUES (?)";

  private final Bank bank = new Bank();
  private final JdbcDatabase database;
  private final Projector projector;

  ProjectionStartTest(String product, @TempDir Path directory) {
    database =
        new JdbcDatabase(
            product.equals("h2")
                ? "jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1"
                : "jdbc:sqlite:" + directory.resolve("names.db") + "?synchronous=OFF");
    projector = Projector.of(bank.log, Bank.EVENTS, database);
  }

  private static Projection names(String schema, String insert) {
    return Projection.named("names")
        .schema(schema)
        .on(Opened.class, (event, db) -> db.update(insert, event.account()));
  }

  private List<String> column(String query) throws SQLException {
    try (Connection db = database.getConnection()) {
      return Database.query(db, query, row -> row.getString(1));
    }
  }

  private void execute(String sql) throws SQLException {
    try (Connection db = database.getConnection()) {
      Dialect.execute(db, sql);
    }
  }

  private void run(Projection projection, long position) throws InterruptedException {
    try (var running = projector.inline(projection)) {
      assertThat(running.await(position, LONG)).isTrue();
      assertThat(running.failure()).isEmpty();
    }
  }

  @Test
  void tablesExistWhenInlineReturns() throws Exception {
    try (var _ = projector.inline(names(TABLE, INSERT))) {
      assertThat(column("SELECT name FROM names")).isEmpty();
    }
  }

  @Test
  void tablesExistWhenAsyncReturnsInEachOfSeveralInstances() throws Exception {
    Callable<List<String>> instance =
        () -> {
          try (var _ = Projector.of(bank.log, Bank.EVENTS, database).async(names(TABLE, INSERT))) {
            return column("SELECT name FROM names");
          }
        };
    try (var threads = Executors.newCachedThreadPool()) {
      for (var result : threads.invokeAll(List.of(instance, instance, instance))) {
        assertThat(result.get()).isEmpty();
      }
    }
  }

  @Test
  void aWrongSchemaLeavesNothingBehind() throws Exception {
    Projection wrong = names(TABLE + "; CREATE TABLE {more} (a INT,, b INT)", INSERT);
    assertThatThrownBy(() -> projector.async(wrong))
        .isInstanceOf(ProjectionException.class)
        .hasMessageContainingAll("its tables cannot be created", "a INT,, b INT");
    assertThatThrownBy(() -> run(wrong, 0)).isInstanceOf(ProjectionException.class);
    assertThatThrownBy(() -> projector.async(Projection.named("names")))
        .hasMessageContaining("no event");

    assertThat(Projector.list(database)).isEmpty();
    assertThatThrownBy(() -> column("SELECT name FROM names_g1")).isInstanceOf(SQLException.class);
    Await.asserted(() ->
        assertThat(Thread.getAllStackTraces().keySet())
            .noneMatch(thread -> thread.getName().startsWith("projection-names")));
    run(names(TABLE, INSERT), bank.deposit("ann"));
  }

  @Test
  void anOlderInstanceLeavesNewerTablesAlone() throws Exception {
    Projection old = names(TABLE, INSERT);
    try (var _ = projector.async(old.version(2));
        var standby = projector.async(old)) {
      assertThat(standby.failure())
          .get()
          .asString()
          .contains("older than version 2")
          .doesNotContain("rebuild it");
    }
    assertThatThrownBy(() -> projector.rebuild(old, 1, _ -> {})).hasMessageContaining("older than");
    assertThatThrownBy(() -> projector.retry(old, "account-ann"))
        .hasMessageContaining("older than");
    assertThat(Projector.list(database).getFirst().version()).isEqualTo(2);
    assertThat(projector.needsRebuild(old)).isFalse();
    assertThat(projector.needsRebuild(old.version(3))).isTrue();
  }

  @Test
  void aRebuildClearsTheVersionMismatchFailure() throws Exception {
    run(names(TABLE, INSERT), bank.deposit("ann"));
    Projection next = names(TABLE, INSERT).version(2);
    try (var running = projector.async(next)) {
      assertThat(running.failure()).get().asString().endsWith("rebuild it");
      projector.rebuild(next, 1, _ -> {});
      assertThat(running.await(bank.deposit("bob"), LONG)).isTrue();
      assertThat(running.await(bank.deposit("cy"), LONG)).isTrue();
      assertThat(running.failure()).isEmpty();
    }
  }

  @Test
  void everySpellingOfATableSurvivesARebuild() throws Exception {
    long last = bank.deposit("ann");
    for (String schema :
        List.of(
            "create table if not exists\n{names}(name VARCHAR(40));",
            "CREATE /* it's; */ TABLE \"{ Names }\" (name VARCHAR(40)) -- CREATE TABLE {old}",
            "DROP TABLE IF EXISTS {names}; "
                + TABLE
                + "; CREATE INDEX {NAMES}_i ON {names} (name)")) {
      Projection projection =
          names(schema, "INSERT INTO {names} VALUES (? || ' from names {names}')");
      run(projection, last);
      projector.rebuild(projection.version(2), 1, _ -> {});
      assertThat(column("SELECT name FROM names"))
          .as(schema)
          .containsExactly("ann from names {names}");
      assertThat(Projector.reset(database, "names")).isTrue();
    }
  }

  @Test
  void aTableThatCannotHaveGenerationsIsRejected() throws Exception {
    assertThatThrownBy(
            () -> projector.async(names("CREATE TEMPORARY TABLE {names} (a INT)", INSERT)))
        .hasMessageContaining("only for permanent tables");
    assertThatThrownBy(() -> projector.async(names("CREATE TABLE {order} (a INT)", INSERT)))
        .hasMessageContaining("order is a reserved word");
    assertThatThrownBy(() -> names("CREATE TABLE {" + "n".repeat(51) + "} (a INT)", INSERT))
        .hasMessageContaining("more than 50 characters");

    Projection bare =
        names(
            "CREATE TABLE IF NOT EXISTS names (name VARCHAR(40))", "INSERT INTO names VALUES (?)");
    run(bare, bank.deposit("ann"));
    assertThatThrownBy(() -> projector.rebuild(bare, 1, _ -> {}))
        .hasMessageContaining("creates names without braces");
    Projection braced = names(TABLE, INSERT).version(2);
    assertThatThrownBy(() -> projector.rebuild(braced, 1, _ -> {}))
        .hasMessageContaining("already has a table names");
    assertThat(column("SELECT name FROM names")).containsExactly("ann");

    execute("DROP TABLE names");
    projector.rebuild(braced, 1, _ -> {});
    assertThat(column("SELECT name FROM names")).containsExactly("ann");
  }

  @Test
  void aSqlFileMayContainNonAsciiNamesAndArbitraryComments() throws Exception {
    bank.log.append(SqlTextTest.event("Geöffnet", "{\"größe\":\"XL\"}"));
    bank.log.append(SqlTextTest.event("Order Placed", "{\"größe\":\"S\"}"));
    String file =
        """
        \uFEFF-- projection sizes
        CREATE TABLE {größen} (label VARCHAR(40)); /* the owner's; see :notes
        -- on Nothing
        */
        -- on Geöffnet, "Order Placed", Geöffnet
        INSERT INTO {größen} VALUES (:größe || '?;') -- that's all
        """;
    run(SqlProjection.parse(file.replace("\n", "\r\n")), 1);
    assertThat(column("SELECT label FROM größen")).containsExactly("XL?;", "S?;");
  }
}
