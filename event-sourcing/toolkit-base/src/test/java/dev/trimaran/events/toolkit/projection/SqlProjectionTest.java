package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.testsupport.Await;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests read models that are defined only in SQL. */
class SqlProjectionTest {

  private static final String TEXT =
      """
      -- projection totals
      -- version 3
      CREATE TABLE {totals} (account TEXT PRIMARY KEY, total INTEGER, note TEXT, missing TEXT);
      CREATE INDEX {totals}_total ON {totals} (total);

      -- on Opened
      INSERT INTO {totals} VALUES (:account, 0, ':no value; ' || :$stream, :no.such.thing);
      -- on Deposited, Refunded
      UPDATE {totals} SET total = total + :amount -- :a comment
      WHERE account = :account;
      """;

  @TempDir private Path directory = Path.of("");

  @Test
  void statementsRunWithTheValuesOfTheirEvents() throws Exception {
    var bank = new Bank();
    var database = new JdbcDatabase("jdbc:sqlite:" + directory.resolve("totals.db"));
    Projector projector = Projector.of(bank.log, Bank.EVENTS, database);

    try (var running = projector.inline(SqlProjection.parse(TEXT))) {
      assertThat(running.await(bank.deposit("ann", 3, 4), Await.TIMEOUT)).isTrue();
    }

    try (Connection db = database.getConnection()) {
      assertThat(
              Database.query(
                  db,
                  "SELECT * FROM totals",
                  row -> row.getString(1) + row.getInt(2) + row.getString(3) + row.getString(4)))
          .containsExactly("ann7:no value; account-annnull");
    }
    assertThat(Projector.list(database).getFirst().version()).isEqualTo(3);
  }

  @Test
  void aHyphenBelongsToAMetadataKeyButNotToAField() throws Exception {
    var bank = new Bank();
    var database = new JdbcDatabase("jdbc:sqlite:" + directory.resolve("keys.db"));
    String text =
        """
        -- projection keys
        CREATE TABLE {keys} (value TEXT);
        -- on Deposited
        INSERT INTO {keys} VALUES (:$metadata.x-user-id || (:amount-1) || :$metadata.x-user-id--a comment
        );
        """;
    Metadata.NONE
        .with("x-user-id", "u7")
        .call(() ->
            EventStore.over(bank.log, Bank.EVENTS)
                .append("a", ExpectedRevision.ANY, List.of(new Bank.Deposited("a", 5, 1))));
    try (var running =
            Projector.of(bank.log, Bank.EVENTS, database).inline(SqlProjection.parse(text));
        Connection db = database.getConnection()) {
      assertThat(running.await(0, Await.TIMEOUT)).isTrue();
      assertThat(Database.query(db, "SELECT * FROM keys", row -> row.getString(1)))
          .containsExactly("u74u7");
    }
    assertThatThrownBy(() -> SqlProjection.parse(text.replace("x-user-id ", "attempt-1 ")))
        .hasMessageStartingWith(":$metadata.attempt-1 could be a metadata key or a subtraction");
  }

  @Test
  void skipsAnEventOfAnErasedSubject() throws Exception {
    var bank = new Bank();
    var database = new JdbcDatabase("jdbc:sqlite:" + directory.resolve("forgotten.db"));
    Projector projector = Projector.of(bank.log, Bank.EVENTS, database);
    bank.deposit("ann", 3);
    var forgotten =
        new ProposedEvent(
            UUID.randomUUID(),
            "Deposited",
            ContentType.JSON,
            new byte[0],
            "{\"$shredded\":true}".getBytes(StandardCharsets.UTF_8),
            List.of());
    bank.log.append(Append.to("account-ann", ExpectedRevision.ANY, List.of(forgotten)));

    try (var running = projector.inline(SqlProjection.parse(TEXT))) {
      assertThat(running.await(bank.deposit("ann", 4), Await.TIMEOUT)).isTrue();
      projector.rebuild(SqlProjection.parse(TEXT), 1, _ -> {});
    }

    assertThat(Projector.list(database).getFirst().quarantined()).isEmpty();
    try (Connection db = database.getConnection()) {
      assertThat(Database.query(db, "SELECT total FROM totals", row -> row.getInt(1)))
          .containsExactly(7);
    }
  }

  @Test
  void allSectionsOfATypeRunInTheirOrder() throws Exception {
    var bank = new Bank();
    var database = new JdbcDatabase("jdbc:sqlite:" + directory.resolve("seen.db"));
    Projection seen =
        SqlProjection.parse(
            """
            -- projection seen
            CREATE TABLE {seen} (n INTEGER PRIMARY KEY, what TEXT);
            -- on Deposited
            INSERT INTO {seen} (what) VALUES ('deposit');
            -- on Opened, Deposited
            INSERT INTO {seen} (what) VALUES ('event');
            """);
    try (var running = Projector.of(bank.log, Bank.EVENTS, database).inline(seen)) {
      assertThat(running.await(bank.deposit("ann", 3), Await.TIMEOUT)).isTrue();
    }
    try (Connection db = database.getConnection()) {
      assertThat(Database.query(db, "SELECT what FROM seen ORDER BY n", row -> row.getString(1)))
          .containsExactly("event", "deposit", "event");
    }
  }

  @Test
  void rejectsAMalformedDirective() {
    for (String line :
        List.of(
            "-- on Opened and Closed", "-- on", "--  On Opened", "  -- on Opened", "-- on: A")) {
      assertThatThrownBy(() -> SqlProjection.parse(TEXT + line + "\nSELECT 1;"))
          .as(line)
          .isInstanceOf(ProjectionException.class)
          .hasMessageContaining("'" + line.strip() + "'");
    }
    assertThat(SqlProjection.parse(TEXT + "-- once more\n-- only a comment").name())
        .isEqualTo("totals");
  }

  @Test
  void rejectsSqlWithoutAProjectionDirective() {
    assertThatThrownBy(() -> SqlProjection.parse("SELECT 1"))
        .isInstanceOf(ProjectionException.class)
        .hasMessageContaining("-- projection NAME");
  }

  @Test
  void rejectsAWriteToATableNameWithoutBraces() {
    assertThatThrownBy(() -> TableNames.physical("DELETE FROM totals", List.of("totals"), 1))
        .isInstanceOf(ProjectionException.class)
        .hasMessageContaining("write {totals} instead of totals");
  }

  @Test
  void anIndexIsNamedAfterItsTable() {
    for (String name : new String[] {"by_total", "{by_total}"}) {
      String index = "CREATE INDEX " + name + " ON {totals} (total)";
      assertThatThrownBy(
              () -> Projection.named("totals").schema("CREATE TABLE {totals} (total INT)", index))
          .isInstanceOf(ProjectionException.class)
          .hasMessageContaining("index " + name + " must include its table in braces");
    }
  }
}
