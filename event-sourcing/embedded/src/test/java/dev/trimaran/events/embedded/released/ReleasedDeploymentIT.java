package dev.trimaran.events.embedded.released;

import static dev.trimaran.events.embedded.released.ReleasedDatabase.column;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.embedded.LogFixture;
import dev.trimaran.events.embedded.LogKind;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.decider.StreamState;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.HandlerFunction;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.SqlProjection;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * An application finishes a deployment that it began with release 0.8.0. The database has version 5
 * of the log's functions, and the following data:
 *
 * <ul>
 *   <li>202 {@link Added} and three {@link Expired} events, which {@code stillWriting} stored in
 *       their previous forms. The first event has a command ID.
 *   <li>Version 1 of the projection {@code items}, and a rebuild of version 2 whose builder
 *       crashed.
 *   <li>A handler that is stuck on carts 2 and 3, and requests to skip both events.
 * </ul>
 */
class ReleasedDeploymentIT {

  sealed interface Event {}

  record Added(String cart, int cents) implements Event {}

  record Expired(String cart) implements Event {}

  interface Billing {
    record Added(String invoice) {}
  }

  private static final UUID FIRST_COMMAND = UUID.fromString("00000000-0000-4000-8000-000000000007");

  private static final JsonEvents EVENTS =
      JsonEvents.of(Event.class, Billing.Added.class)
          .named(Billing.Added.class, "InvoiceAdded")
          .changed("Added", 1, data -> data.put("cents", 100 * data.remove("euros").asInt()))
          .renamed("Canceled", "Expired")
          .tagged(Expired.class, event -> List.of("state:expired"));

  private static final Decider<Event, Integer, Event> TOTAL =
      Decider.of(
          0,
          (event, total) -> List.of(event),
          (total, event) -> event instanceof Added added ? total + added.cents() : total);

  private static final Projection TAXED_ITEMS =
      Projection.named("items")
          .version(2)
          .schema("CREATE TABLE {items} (cart VARCHAR(20), cents INT, taxed INT)")
          .on(
              Added.class,
              (added, db) ->
                  db.update(
                      "INSERT INTO {items} VALUES (?, ?, ?)",
                      added.cart(),
                      added.cents(),
                      2 * added.cents()));

  private static final Projection BUYERS =
      SqlProjection.parse(
          """
          -- projection buyers
          -- events current
          CREATE TABLE {buyers} (cart VARCHAR(20), buyer VARCHAR(20));
          -- on Expired
          INSERT INTO {buyers} VALUES (:cart, :$metadata.user-id);
          """);

  private final LogFixture fixture = new LogFixture(LogKind.POSTGRES);
  private DataSource database;
  private PostgresEventLog log;
  private EventStore store;

  /** Returns the commit of the release that wrote the database. */
  String release() {
    return "c0412c9";
  }

  /** The functions of release 0.8.0 need no migration. */
  PostgresEventLog open(DataSource restored) {
    return PostgresEventLog.builder(restored).createSchema(false).open();
  }

  @BeforeEach
  void restore() throws Exception {
    database = fixture.pool(ReleasedDatabase.restore(release()));
    log = open(database);
    store = fixture.closing(EventStore.over(log, EVENTS));
  }

  @AfterEach
  void close() {
    fixture.close();
  }

  @Test
  void readsEventsThatWereStoredInTheirPreviousForms() {
    assertThat(storedForm("cart-1")).isEqualTo("Added {\"cart\":\"1\",\"euros\":3}");
    assertThat(store.load("cart-1", TOTAL)).isEqualTo(new StreamState<>(700, 1));
    assertThat(storedForm("cart-2")).isEqualTo("Canceled {\"cart\":\"2\"}");
    assertThat(store.read("cart-2")).containsExactly(new Expired("2"));
    assertThat(store.read("invoice-1")).containsExactly(new Billing.Added("R1"));
    assertThat(log.read(Read.matching(Query.tagged("state:expired").in(EVENTS))).events())
        .map(RecordedEvent::stream)
        .containsExactly("cart-2", "cart-3", "cart-4");
  }

  @Test
  void theFunctionsCheckCommandIdsAndRevisions() throws Exception {
    var repeated =
        store.handle(
            "cart-1", ExpectedRevision.NO_STREAM, TOTAL, new Added("1", 300), FIRST_COMMAND);
    assertThat(repeated.events()).isEmpty();
    try (var connection = database.getConnection()) {
      connection.setAutoCommit(false);
      EventStore joined = store.withLog(log.inTransaction(connection));
      assertThat(joined.append("cart-1", ExpectedRevision.exactly(0), List.of(new Added("1", 9))))
          .isInstanceOf(AppendResult.Refused.class);
      joined.handle("cart-1", ExpectedRevision.exactly(1), TOTAL, new Added("1", 55));
      connection.commit();
      joined.handle("cart-1", TOTAL, new Added("1", 1000));
      connection.rollback();
    }
    assertThat(store.load("cart-1", TOTAL)).isEqualTo(new StreamState<>(755, 2));
  }

  @Test
  void finishesTheRebuildOfACrashedBuilder() throws Exception {
    var projector = Projector.of(log, EVENTS, database);
    assertThat(column(database, "SELECT count(*) || ' ' || sum(cents) FROM items"))
        .containsExactly("202 20700");
    assertThat(projector.needsRebuild(TAXED_ITEMS)).isTrue();

    projector.rebuild(TAXED_ITEMS, 1, progress -> {});
    long last = store.handle("cart-1", TOTAL, new Added("1", 55)).position();
    try (var items = projector.async(TAXED_ITEMS)) {
      assertThat(items.await(last, Await.TIMEOUT)).isTrue();
    }
    String totals = "SELECT count(*) || ' ' || sum(cents) || ' ' || sum(taxed) FROM items";
    assertThat(column(database, totals)).containsExactly("203 20755 41510");
    assertThat(column(database, "SELECT count(*) FROM empty"))
        .as("a read model whose tables were only created")
        .containsExactly("0");
  }

  @Test
  void continuesAProjectionOfAMetadataKeyWithAHyphen() throws Exception {
    long last = expire("5");
    try (var buyers = Projector.of(log, EVENTS, database).async(BUYERS)) {
      assertThat(buyers.await(last, Await.TIMEOUT)).isTrue();
    }
    assertThat(column(database, "SELECT cart || ' ' || buyer FROM buyers"))
        .containsExactlyInAnyOrder("2 u2", "3 u3", "4 u4", "5 u5");
  }

  @Test
  void aHandlerExecutesThePendingSkips() throws Exception {
    var admin = WorkerAdmin.handlers(log);
    assertThat(admin.status("mail").stuck())
        .map(Stuck::key)
        .containsExactlyInAnyOrder("cart-2", "cart-3");
    expire("2");
    long last = expire("5");
    List<String> mailed = new CopyOnWriteArrayList<>();
    HandlerFunction<Expired> send = (expired, call) -> mailed.add(expired.cart());
    try (var mail = store.handler("mail").on(Expired.class, send).start()) {
      assertThat(mail.await(last, Await.TIMEOUT)).isTrue();
      Await.until(
          "the streams have resumed",
          () -> mailed.size() >= 2 && admin.status("mail").stuck().isEmpty());
    }
    assertThat(mailed).containsExactlyInAnyOrder("2", "5");
  }

  private long expire(String cart) {
    return Metadata.NONE
        .with("user-id", "u" + cart)
        .call(() -> store.handle("cart-" + cart, TOTAL, new Expired(cart)).position());
  }

  private String storedForm(String stream) {
    RecordedEvent first = log.read(Read.stream(stream)).events().getFirst();
    return first.type() + " " + new String(first.event().data(), UTF_8);
  }
}
