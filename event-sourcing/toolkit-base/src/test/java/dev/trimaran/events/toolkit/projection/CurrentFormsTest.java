package dev.trimaran.events.toolkit.projection;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.VersionedEvent;
import dev.trimaran.testsupport.Await;
import java.math.BigDecimal;
import java.sql.Connection;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;

/** The form in which a SQL projection receives renamed, changed and erased events. */
class CurrentFormsTest {
  record Paid(BigDecimal amount, String currency) {
    Paid {
      currency = currency.toUpperCase(Locale.ROOT);
    }
  }

  record Tipped(int amount) {}

  private static final String CURRENT = "-- events current";
  private static final String VERSION_2 = "{\"schemaVersion\":2}";
  private static final String ERASED = "{\"$shredded\":true}";
  private static final JsonEvents EVOLVED = evolve(JsonEvents.of(Paid.class, Tipped.class));

  private final EventLog log = new MemoryEventLog();
  private final DataSource database =
      new JdbcDatabase("jdbc:h2:mem:" + UUID.randomUUID() + ";DB_CLOSE_DELAY=-1");
  private long last;

  private static JsonEvents evolve(JsonEvents events) {
    return events
        .renamed("MoneyIn", "Paid")
        .changed("Paid", 1, data -> data.put("currency", "eur"))
        .split(
            "Settled",
            1,
            List.of("Paid", "Tipped"),
            old ->
                List.of(
                    new VersionedEvent("Paid", 1, old.data()),
                    new VersionedEvent("Tipped", 1, old.data())))
        .removed("Noted");
  }

  private static Projection payments(String form, String types) {
    return SqlProjection.parse(
        """
        -- projection payments
        %s
        CREATE TABLE {payments} (n INT AUTO_INCREMENT, line VARCHAR);
        -- on %s
        INSERT INTO {payments} (line) VALUES (CONCAT_WS(' ', :$type, :amount, :currency, :extra));
        """
            .formatted(form, types));
  }

  private void append(String type, String data, String metadata) {
    var event =
        new ProposedEvent(
            UUID.randomUUID(),
            type,
            ContentType.JSON,
            data.replace('\'', '"').getBytes(UTF_8),
            metadata.getBytes(UTF_8),
            List.of());
    last =
        ((AppendResult.Written)
                log.append(Append.to("order-1", ExpectedRevision.ANY, List.of(event))))
            .position();
  }

  private void appendHistory() {
    append("MoneyIn", "{'amount':12345678901234567.89}", "{}");
    append("Noted", "{}", "{}");
    append("Settled", "{'amount':2}", "{}");
    append("Paid", "{'amount':3,'currency':'usd','extra':'x'}", VERSION_2);
  }

  private Projector projector(JsonEvents events) {
    return Projector.of(log, events, database, ProjectionContract.QUICK, InstantSource.system());
  }

  private List<String> run(JsonEvents events, Projection projection) throws Exception {
    try (var running = projector(events).inline(projection);
        Connection db = database.getConnection()) {
      assertThat(running.await(last, Await.TIMEOUT)).as(() -> "" + running.failure()).isTrue();
      return Database.query(db, "SELECT line FROM payments ORDER BY n", row -> row.getString(1));
    }
  }

  @Test
  void statementsReceiveTheValuesThatJavaCodeReceives() throws Exception {
    appendHistory();
    List<Tipped> tips = new ArrayList<>();
    Projection mixed =
        payments(CURRENT, "Paid, Noted").on(Tipped.class, (tip, db) -> tips.add(tip));

    assertThat(run(EVOLVED, mixed))
        .containsExactly("Paid 12345678901234567.89 EUR", "Paid 2 EUR", "Paid 3 USD x");
    assertThat(tips).containsExactly(new Tipped(2));
  }

  @Test
  void convertsTypesThatHaveNoClass() throws Exception {
    appendHistory();

    assertThat(run(evolve(JsonEvents.of()), payments(CURRENT, "Paid")))
        .containsExactly("Paid 12345678901234567.89 eur", "Paid 2 eur", "Paid 3 usd x");
  }

  @Test
  void keepsTheStoredFormOnRequest() throws Exception {
    appendHistory();

    assertThat(run(EVOLVED, payments("-- events stored", "MoneyIn, Noted, Paid")))
        .containsExactly("MoneyIn 12345678901234567.89", "Noted", "Paid 3 usd x");
  }

  @Test
  void rejectsOnlyAConvertedTypeWithoutAChosenForm() {
    projector(EVOLVED).inline(payments(CURRENT, "Paid")).close();
    projector(EVOLVED).inline(payments("", "Other")).close();

    Projection undecided = payments("", "Other, MoneyIn, Paid, Tipped, Noted");
    assertThatThrownBy(() -> projector(EVOLVED).inline(undecided))
        .hasMessageContainingAll("[MoneyIn, Paid, Tipped, Noted]", CURRENT, "-- events stored");
  }

  @Test
  void failsAnEventWhoseFieldIsMisspelledInTheStatement() throws Exception {
    append("Paid", "{'amount':1,'currency':'a','currencys':'b','extro':'c','extra2':'d'}", "{}");
    Projection payments = payments("", "Paid");
    assertThat(run(JsonEvents.of(), payments)).containsExactly("Paid 1 a");

    for (String field : List.of("Amount", "amounts", "amuont", "a_mount")) {
      append("Paid", "{'" + field + "':1}", "{}");
      assertThatThrownBy(() -> run(JsonEvents.of(), payments))
          .hasMessageContainingAll(":amount would be NULL", "write :" + field);
      projector(JsonEvents.of()).skip(payments, "order-1");
    }
  }

  @Test
  void distinguishesTheDirectiveFromComments() {
    assertThat(
            List.of(CURRENT, "  --Events: CURRENT;\r", "--\u00a0events\tcurrent -- with upcasters"))
        .allMatch(line -> SqlProjection.usesCurrentForms(payments(line, "Paid")));
    assertThat(List.of("-- events", "-- events current in May", "/*\n-- events current\n*/"))
        .noneMatch(line -> SqlProjection.usesCurrentForms(payments(line, "Paid")));
    assertThatThrownBy(() -> payments(CURRENT + "\n-- events stored", "Paid"))
        .hasMessageContaining("remove one");
  }

  @Test
  void rejectsAnObsoleteTypeName() {
    for (String type : List.of("MoneyIn", "Settled")) {
      assertThatThrownBy(() -> projector(EVOLVED).async(payments(CURRENT, type)))
          .hasMessageContaining("'-- on " + type + "' would never run");
    }
  }

  @Test
  void aNewerVersionWaitsForAnInstanceWithTheUpcaster() throws Exception {
    append("Paid", "{'amount':3,'currency':'USD'}", VERSION_2);

    assertThatThrownBy(() -> run(JsonEvents.of(), payments(CURRENT, "Paid")))
        .hasMessageContaining("has stopped");
    assertThat(run(EVOLVED, payments(CURRENT, "Paid"))).containsExactly("Paid 3 USD");
  }

  @Test
  void aProgramWithoutTheApplicationsSerializerLeavesConvertedTablesAlone() throws Exception {
    append("MoneyIn", "{'amount':1}", "{}");
    Projection payments = payments(CURRENT, "Paid");
    run(EVOLVED, payments);
    projector(EVOLVED).rebuild(payments, 2, _ -> {});
    Projector cli = projector(JsonEvents.of());

    assertThatThrownBy(() -> cli.rebuild(payments, 1, _ -> {}))
        .hasMessageContaining("in that application");
    assertThatThrownBy(() -> cli.retry(payments, "order-1"))
        .hasMessageContaining("in that application");
    try (var running = cli.async(payments)) {
      assertThat(running.failure().orElseThrow()).hasMessageContaining("in that application");
    }
    assertThat(run(JsonEvents.of(Paid.class), payments))
        .as("a rollback")
        .containsExactly("Paid 1 EUR");
  }

  @Test
  void aRebuildThatNeedsAnErasedEventNamesTheRemedy() throws Exception {
    append("MoneyIn", "", ERASED);
    append("Tipped", "{'amount':1}", "{}");
    assertThat(run(EVOLVED, payments(CURRENT, "Paid"))).isEmpty();
    Handler<Tipped> needsPayment =
        (tip, db) ->
            assertThat(db.query("SELECT n FROM {payments}", row -> row.getInt(1))).isNotEmpty();
    Projection inSql = payments(CURRENT, "Paid").on(Tipped.class, needsPayment);
    Projection inJava =
        payments("", "Other").on(Paid.class, (paid, db) -> {}).on(Tipped.class, needsPayment);

    for (Projection projection : List.of(inSql, inJava)) {
      assertThatThrownBy(() -> projector(EVOLVED).rebuild(projection, 2, _ -> {}))
          .hasMessageContainingAll("erased events of [MoneyIn]", "JsonEvents.forgotten");
    }

    JsonEvents replacing =
        EVOLVED.forgotten(Paid.class, erased -> new Paid(BigDecimal.ZERO, "XXX"));
    assertThatThrownBy(() -> projector(replacing).rebuild(inJava, 1, _ -> {}))
        .hasMessageNotContaining("erased");
    projector(replacing).rebuild(inSql, 1, _ -> {});
    assertThat(run(replacing, inSql)).containsExactly("Paid 0 XXX");
  }
}
