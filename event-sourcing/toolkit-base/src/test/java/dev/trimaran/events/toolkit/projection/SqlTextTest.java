package dev.trimaran.events.toolkit.projection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.projection.Bank.Opened;
import java.sql.Connection;
import java.util.HashMap;
import java.util.List;
import java.util.UUID;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** SQL is split and searched by its tokens, and mistakes are rejected with their reason. */
class SqlTextTest {

  private static final List<String> TABLES = List.of("t");

  static Append event(String type, String json) {
    var event =
        new ProposedEvent(
            UUID.randomUUID(),
            type,
            ContentType.JSON,
            json.getBytes(UTF_8),
            new byte[0],
            List.of());
    return Append.to("things", ExpectedRevision.ANY, List.of(event));
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SELECT 'it''s;', \"a;\", `b;` /* ; */",
        "SELECT E'\\';', 'C:\\'",
        "CREATE FUNCTION f() RETURNS INT AS $body$ BEGIN RETURN 1; END $body$",
        "CREATE TRIGGER x AFTER INSERT ON t BEGIN SELECT CASE WHEN 1 THEN 2 END; SELECT 1; END"
      })
  void aSemicolonInsideAStatementDoesNotEndIt(String statement) {
    assertThat(SqlText.statements("-- first\n" + statement + ";; SELECT 2; -- last"))
        .containsExactly(statement, "SELECT 2");
  }

  @Test
  void aNoBreakSpaceIsASpaceExceptInALiteral() {
    assertThat(SqlText.statements("SELECT\u00a0'\u00a0';\u00a0"))
        .containsExactly("SELECT '\u00a0'");
  }

  @Test
  void aLongLiteralIsOneToken() {
    assertThat(SqlText.statements("SELECT '" + "x;".repeat(100_000) + "'")).hasSize(1);
  }

  @Test
  void bracesInALiteralAreDataUnlessTheLiteralIsAName() {
    assertThat(
            TableNames.physical(
                "SELECT '{t}', nextval('{t}_id'), '{t}'::regclass FROM {T}", TABLES, 2))
        .isEqualTo("SELECT '{t}', nextval('t_g2_id'), 't_g2'::regclass FROM t_g2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "INSERT INTO \"T\" VALUES (1)",
        "TRUNCATE TABLE public.t",
        "UPDATE OR IGNORE /**/ t SET a = 1"
      })
  void everyWayToWriteToTheViewIsRejected(String sql) {
    assertThatThrownBy(() -> TableNames.physical(sql, TABLES, 1)).hasMessageContaining("write {t}");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "-- on A~INSERT INTO {t} VALUES (?) | placeholders are not supported",
        "INSERT INTO {t} VALUES (:a);~-- on A | needs an '-- on EVENT_TYPE' line",
        "-- on A~BEGIN; DELETE FROM {t}; COMMIT; | remove 'BEGIN'",
        "-- on A~CREATE TABLE {u} (a INT) | move it above",
        "-- on A~-- projection other | a file can define only one projection",
        "-- on A; | double quotes around a type"
      })
  void rejectsAnInvalidFileWithTheReason(String lines, String reason) {
    assertThatThrownBy(() -> SqlProjection.parse("-- projection p\n" + lines.replace('~', '\n')))
        .isInstanceOf(ProjectionException.class)
        .hasMessageContaining(reason);
  }

  @Test
  void sqliteDoesNotSilentlyDropASecondStatement() throws Exception {
    try (Connection db = new JdbcDatabase("jdbc:sqlite::memory:").getConnection()) {
      var model =
          new ReadModel(db, Dialect.SQLITE, LiveProjection.NO_OWNER, TABLES, new HashMap<>());
      assertThatThrownBy(() -> model.update("DELETE FROM {t}; DELETE FROM {t}"))
          .hasMessageContaining("one by one");
      assertThatThrownBy(() -> model.update("DELETE FROM {u}"))
          .hasMessageContaining("{u} is not one of");
    }
  }

  /** Releases before 0.3.0 did not recognize this form, and H2 dropped the braces. */
  @Test
  void aPlainTableThatAnEarlierReleaseCreatedIsStillWritten() throws Exception {
    var bank = new Bank();
    var database = new JdbcDatabase("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
    var projector = Projector.of(bank.log, Bank.EVENTS, database);
    Projection handlers =
        Projection.named("names")
            .on(
                Opened.class,
                (event, db) -> db.update("INSERT INTO {names} VALUES (?)", event.account()));
    projector.inline(handlers.schema("CREATE TABLE names (a VARCHAR(9))")).close();

    try (var running =
            projector.inline(handlers.schema("CREATE TABLE IF NOT EXISTS {names} (a VARCHAR(9))"));
        Connection db = database.getConnection()) {
      assertThat(running.await(bank.deposit("ann"), ProjectionContract.LONG)).isTrue();
      assertThat(Database.query(db, "SELECT a FROM names", row -> row.getString(1)))
          .containsExactly("ann");
    }
  }
}
