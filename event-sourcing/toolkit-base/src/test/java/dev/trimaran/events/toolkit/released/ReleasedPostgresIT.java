package dev.trimaran.events.toolkit.released;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.HandlerFunction;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.projection.Quarantined;
import dev.trimaran.events.toolkit.released.StuckWorkers.Noted;
import dev.trimaran.events.toolkit.released.StuckWorkers.Ordered;
import dev.trimaran.events.toolkit.released.ToolLibrary.Charge;
import dev.trimaran.events.toolkit.released.ToolLibrary.Charged;
import dev.trimaran.events.toolkit.released.ToolLibrary.Dues;
import dev.trimaran.events.toolkit.released.ToolLibrary.Lent;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.PostgresServer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.zip.GZIPInputStream;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.FieldSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Applications continue with the PostgreSQL databases of earlier releases, and repeat no work. */
class ReleasedPostgresIT {

  private static final String RELEASE_0_4 = "0bab055";
  private static final String RELEASE_0_5 = "89e8945";
  private static final String RELEASE_0_6 = "2b22e38";
  private static final String RELEASE_0_7 = "f93007c";
  private static final String RELEASE_0_8 = "c0412c9";

  /** The first and the last release with stuck workers. The long checks cover the others. */
  static final List<String> RELEASES = List.of(RELEASE_0_4, RELEASE_0_8);

  private static final Instant AFTER_ALL_DEADLINES = Instant.parse("2300-01-01T00:00:00Z");

  /** The position of the last event in the streams {@code order-*}. */
  private static final long LAST_ORDER = 110;

  private static PostgresServer server;

  private final List<String> calls = new CopyOnWriteArrayList<>();

  @BeforeAll
  static void start(@TempDir Path directory) throws Exception {
    server = PostgresServer.start(directory, FreePorts.pick(), "fsync=off");
  }

  @AfterAll
  static void stop() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  @ParameterizedTest
  @CsvSource({RELEASE_0_4 + ", 106", RELEASE_0_5 + ", 117"})
  void readsEventsTagsSnapshotsAndCommandIds(String release, long taggedPosition) throws Exception {
    EventLog log = open(restore(release, "postgres"));
    try (EventStore store =
        release.equals(RELEASE_0_4) ? ToolLibrary.store(log) : ExtendedToolLibrary.store(log)) {
      var replayed = new AtomicInteger();
      // Only an application without conversions uses a snapshot that does not record them.
      assertThat(
              ToolLibrary.store(log).state("dues-m1", ToolLibrary.dues(replayed::incrementAndGet)))
          .isEqualTo(new Dues(321));
      assertThat(replayed).as("events after the snapshot").hasValue(1);
      assertThat(store.state("dues-m1", ToolLibrary.DUES)).isEqualTo(new Dues(321));

      store.handle("dues-m1", ToolLibrary.DUES, new Charge(1), ToolLibrary.FIRST_CHARGE);
      assertThat(store.read("dues-m1"))
          .containsExactly(new Charged(1), new Charged(20), new Charged(300));

      var tagged = Read.matching(Query.tagged("member:m2").in(ToolLibrary.EVENTS));
      assertThat(store.log().read(tagged).events())
          .extracting(
              RecordedEvent::position,
              RecordedEvent::stream,
              RecordedEvent::revision,
              it -> it.event().tags())
          .containsExactly(
              tuple(taggedPosition, "tool-säge", 0L, List.of("tool:säge", "member:m2")));
      ToolLibrary.lend(store, "saw", "m3");
      assertThat(store.read("tool-saw")).containsExactly(new Lent("saw", "m1"));
    }
  }

  @Test
  void aHandlerAndAProjectionContinueFromTheirCheckpoints() throws Exception {
    DataSource database = restore(RELEASE_0_4, "postgres");
    List<String> projected = new CopyOnWriteArrayList<>();
    try (EventStore store = ToolLibrary.store(open(database))) {
      long last = ToolLibrary.lend(store, "drill", "m3");
      var projector = Projector.of(store.log(), ToolLibrary.EVENTS, database);
      HandlerFunction<Lent> send = (lent, call) -> calls.add(lent.tool());
      try (var loans = projector.async(ToolLibrary.loans(projected));
          var mail = store.handler("loan-mail").on(Lent.class, send).start()) {
        assertThat(loans.await(last, Await.TIMEOUT)).isTrue();
        assertThat(mail.await(last, Await.TIMEOUT)).isTrue();
      }
    }
    assertThat(calls).containsExactly("drill");
    assertThat(projected).containsExactly("drill");
    assertThat(column(database, "SELECT tool || ' ' || member FROM loans"))
        .containsExactlyInAnyOrder("saw m1", "säge m2", "drill m3");
  }

  @Test
  void processesKeepTheirStateAndDeadlines() throws Exception {
    List<String> streams = List.of("fees-m1", "fees-m2", "fees-m3");
    try (EventStore store = ToolLibrary.store(open(restore(RELEASE_0_4, "postgres")))) {
      ToolLibrary.lend(store, "drill", "m3");
      try (var worker = store.worker(ToolLibrary.FEES)) {
        StuckWorkers.drain(worker);
        assertThat(worker.stuck()).isEmpty();
      }
      assertThat(streams).map(store::read).containsOnly(List.of(new Charged(50)));
      try (var worker = store.worker(ToolLibrary.FEES, StuckWorkers.clockAt(AFTER_ALL_DEADLINES))) {
        StuckWorkers.drain(worker);
        assertThat(worker.stuck()).isEmpty();
      }
      assertThat(streams).map(store::read).containsOnly(List.of(new Charged(50), new Charged(900)));
    }
  }

  @Test
  void anErasedSubjectStaysErasedAndAnotherCanBeErased() throws Exception {
    DataSource database = restore(RELEASE_0_5, "postgres");
    String named =
        "SELECT stream FROM trimaran.events"
            + " WHERE position('Ada Kept' IN data) + position('Bo Gone' IN data) > 0";
    try (EventStore store = ExtendedToolLibrary.store(open(database))) {
      assertThat(store.state("profile-m9", ExtendedToolLibrary.PROFILE).name()).isEqualTo("erased");
      assertThat(store.forget("m9")).isFalse();
      assertThat(store.state("profile-m1", ExtendedToolLibrary.PROFILE).name())
          .isEqualTo("Ada Kept");
      assertThat(column(database, named)).as("the event and the snapshot").hasSize(2);
      assertThat(store.forget("m1")).isTrue();
    }
    assertThat(column(database, named)).isEmpty();
  }

  @Test
  void aHandlerAndAProjectionRepeatOnlyTheirStuckEvent() throws Exception {
    DataSource database = restore(RELEASE_0_5, "postgres");
    String rows = "SELECT tool || ' ' || member FROM loans";
    assertThat(column(database, rows)).containsExactlyInAnyOrder("rake m5", "saw m1", "säge m2");
    List<String> projected = new CopyOnWriteArrayList<>();
    Map<String, String> keys = new ConcurrentHashMap<>();
    HandlerFunction<Lent> send =
        (lent, call) -> {
          calls.add(lent.tool());
          keys.put(lent.tool(), call.idempotencyKey().toString());
        };
    try (EventStore store = ExtendedToolLibrary.store(open(database))) {
      assertThat(stuckKeys(Projector.admin(database), "loans")).containsExactly("tool-axe");
      assertThat(stuckKeys(WorkerAdmin.handlers(store.log()), "loan-mail"))
          .containsExactly("tool-axe");
      var projector = Projector.of(store.log(), ExtendedToolLibrary.EVENTS, database);
      var projection = ToolLibrary.loans(projected);
      projector.retry(projection, "tool-axe");
      long last = ToolLibrary.lend(store, "drill", "m3");
      try (var loans = projector.async(projection);
          var mail = store.handler("loan-mail").on(Lent.class, send).start()) {
        assertThat(loans.await(last, Await.TIMEOUT)).isTrue();
        assertThat(mail.await(last, Await.TIMEOUT)).isTrue();
      }
    }
    assertThat(projected).containsExactly("axe", "drill");
    assertThat(calls).containsExactlyInAnyOrder("axe", "drill");
    assertThat(keys)
        .containsEntry("axe", column(database, "SELECT axe_key FROM mail_service").getFirst());
    assertThat(column(database, rows))
        .containsExactlyInAnyOrder("axe m4", "drill m3", "rake m5", "saw m1", "säge m2");
  }

  @Test
  void onlyProcessesThatHaveNotEndedReachTheirDeadlines() throws Exception {
    List<String> lent = List.of("fees-m1", "fees-m2", "fees-m3");
    List<String> returned = List.of("fees-m4", "fees-m5");
    try (EventStore store = ExtendedToolLibrary.store(open(restore(RELEASE_0_5, "postgres")))) {
      assertThat(stuckKeys(WorkerAdmin.processes(store.log()), "fees")).containsExactly("axe");
      ToolLibrary.lend(store, "drill", "m3");
      try (var worker = store.worker(ExtendedToolLibrary.FEES)) {
        StuckWorkers.drain(worker);
        assertThat(worker.retry("axe")).isTrue();
        assertThat(worker.stuck()).isEmpty();
      }
      assertThat(lent).map(store::read).containsOnly(List.of(new Charged(50)));
      assertThat(returned).map(store::read).containsOnly(List.of(new Charged(50)));
      try (var worker =
          store.worker(ExtendedToolLibrary.FEES, StuckWorkers.clockAt(AFTER_ALL_DEADLINES))) {
        StuckWorkers.drain(worker);
        assertThat(worker.stuck()).isEmpty();
      }
      assertThat(lent).map(store::read).containsOnly(List.of(new Charged(50), new Charged(900)));
      assertThat(returned).map(store::read).containsOnly(List.of(new Charged(50)));
    }
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  void aHandlerRetriesAndSkipsItsStuckStreams(String release) throws Exception {
    try (EventStore store = EventStore.over(open(restore(release, "stuck")), StuckWorkers.EVENTS)) {
      var admin = WorkerAdmin.handlers(store.log());
      List<Stuck> stuck = admin.status("mail").stuck();
      assertThat(stuck)
          .extracting(Stuck::key, Stuck::position)
          .containsExactlyInAnyOrder(
              tuple("order-a", 104L), tuple("order-b", 105L), tuple("order-c", 106L));

      admin.skip("mail", "order-b"); // The release has stored the same request for order-c.
      Map<String, UUID> keys = new ConcurrentHashMap<>();
      HandlerFunction<Ordered> send =
          (event, call) -> {
            StuckWorkers.failOn(Set.of("b2", "c2"), event.id(), "still broken");
            calls.add(event.id());
            keys.put(event.id(), call.idempotencyKey());
          };
      try (var mail = store.handler("mail").on(Ordered.class, send).start()) {
        assertThat(mail.await(LAST_ORDER, Await.TIMEOUT)).isTrue();
      }
      assertThat(calls)
          .containsExactlyInAnyOrder("a2", "a3", "b3", "c3")
          .containsSubsequence("a2", "a3");
      assertThat(admin.status("mail").stuck()).isEmpty();
      assertThat(stuck)
          .as("the stored error contains the idempotency key that the release used")
          .anyMatch(it -> it.reason().endsWith("rejected a2: " + keys.get("a2")));
    }
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  void aHandlerFinishesAStreamThatWasResumingAtACrash(String release) throws Exception {
    HandlerFunction<Ordered> ship = (event, call) -> calls.add(event.id());
    try (EventStore store = EventStore.over(open(restore(release, "stuck")), StuckWorkers.EVENTS);
        var shipping =
            store.handler("shipping").lease(StuckWorkers.LEASE).on(Ordered.class, ship).start()) {
      assertThat(shipping.await(LAST_ORDER, Await.TIMEOUT)).isTrue();
    }
    assertThat(calls).containsExactly("a3");
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  void aProjectionRetriesAndSkipsItsQuarantinedStreams(String release) throws Exception {
    DataSource database = restore(release, "stuck");
    assertThat(Projector.list(database).getFirst().quarantined())
        .allMatch(it -> it.error().contains("rejected"))
        .extracting(Quarantined::stream, Quarantined::revision, Quarantined::position)
        .containsExactlyInAnyOrder(tuple("order-a", 1L, 104L), tuple("order-b", 1L, 105L));
    try (EventStore store = EventStore.over(open(database), StuckWorkers.EVENTS)) {
      var orders = StuckWorkers.orders(Set.of());
      Projector projector = StuckWorkers.projector(store.log(), database);
      try (var running = projector.async(orders)) {
        assertThat(running.await(LAST_ORDER, Await.TIMEOUT)).isTrue();
        projector.retry(orders, "order-a");
        projector.skip(orders, "order-b");
        Await.asserted(
            () -> assertThat(Projector.list(database).getFirst().quarantined()).isEmpty());
      }
    }
    assertThat(column(database, "SELECT id FROM orders ORDER BY arrival"))
        .containsExactlyInAnyOrder("a1", "a2", "a3", "b1", "b3", "c1", "c2", "c3", "d1", "d2")
        .containsSubsequence("a1", "a2", "a3");
  }

  @ParameterizedTest
  @FieldSource("RELEASES")
  void stuckProcessesReceiveTheirMissedEventsAndDeadlines(String release) throws Exception {
    var reminders = StuckWorkers.reminders(Set.of());
    try (EventStore store = EventStore.over(open(restore(release, "stuck")), StuckWorkers.EVENTS)) {
      try (var worker =
          store.worker(reminders, StuckWorkers.clockAt(StuckWorkers.BETWEEN_DEADLINES))) {
        StuckWorkers.drain(worker);
        assertThat(worker.stuck())
            .allMatch(it -> it.reason().contains("rejected " + it.key()))
            .extracting(Stuck::key)
            .containsExactlyInAnyOrder("a", "b");
        assertThat(notes(store, "a")).containsExactly("a1");
        assertThat(notes(store, "b")).containsExactly("b1", "b2", "b3");

        assertThat(worker.retry("a")).isTrue();
        assertThat(worker.retry("b")).isTrue();
        StuckWorkers.drain(worker);
        assertThat(notes(store, "a")).containsExactly("a1", "a2", "a3", "a soon");
        assertThat(notes(store, "b")).containsExactly("b1", "b2", "b3", "b soon");
      }
      try (var worker = store.worker(reminders, StuckWorkers.clockAt(AFTER_ALL_DEADLINES))) {
        StuckWorkers.drain(worker);
        assertThat(worker.stuck()).isEmpty();
      }
      for (String order : List.of("a", "b", "c")) {
        assertThat(notes(store, order))
            .containsExactly(order + 1, order + 2, order + 3, order + " soon", order + " late");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {RELEASE_0_5, RELEASE_0_6, RELEASE_0_7})
  @Tag("older-releases")
  void theStuckWorkersOfTheOtherReleasesContinue(String release) throws Exception {
    aHandlerRetriesAndSkipsItsStuckStreams(release);
    calls.clear();
    aHandlerFinishesAStreamThatWasResumingAtACrash(release);
    aProjectionRetriesAndSkipsItsQuarantinedStreams(release);
    stuckProcessesReceiveTheirMissedEventsAndDeadlines(release);
  }

  private static List<String> stuckKeys(WorkerAdmin admin, String worker) {
    return admin.status(worker).stuck().stream().map(Stuck::key).toList();
  }

  private static List<String> notes(EventStore store, String order) {
    return store.read("notes-" + order).stream().map(event -> ((Noted) event).input()).toList();
  }

  private static DataSource restore(String release, String dump) throws Exception {
    Path file = Path.of("src/test/resources/released", release, dump + ".sql.gz");
    var database = new JdbcDatabase(server.newDatabase());
    try (var sql = new GZIPInputStream(Files.newInputStream(file));
        var connection = database.getConnection();
        var statement = connection.createStatement()) {
      statement.execute(new String(sql.readAllBytes(), UTF_8));
    }
    return database;
  }

  /** Migrates the functions of the releases before 0.8.0. */
  private static EventLog open(DataSource database) {
    return PostgresEventLog.open(database);
  }

  private static List<String> column(DataSource database, String query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (var connection = database.getConnection();
        var statement = connection.createStatement();
        var rows = statement.executeQuery(query)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }
}
