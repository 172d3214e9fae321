package dev.trimaran.events.embedded;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.projection.Options;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.events.toolkit.subscription.Subscription;
import dev.trimaran.events.toolkit.worker.history.HeldEvents;
import dev.trimaran.testsupport.Await;
import java.sql.SQLException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Assertions;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.EnumSource;

/** No kind of worker delivers erased data or keeps it in an error text, on any kind of log. */
@ParameterizedClass
@EnumSource(
    value = LogKind.class,
    names = {"MEMORY", "EMBEDDED", "POSTGRES"})
class ErasedDataIT {
  record Registered(String customer, String email) {}

  record Billed(String customer) {}

  private static final String EMAIL = "ada@example.test";
  private static final JsonEvents UNDECLARED = JsonEvents.of(Registered.class, Billed.class);
  private static final JsonEvents EVENTS =
      UNDECLARED.subject(Registered.class, Registered::customer);

  private final LogFixture fixture;
  private final Map<String, List<String>> calls = new ConcurrentHashMap<>();
  private final CompletableFuture<Boolean> proceed = new CompletableFuture<>();
  private final HikariDataSource database;
  private final EventLog log;
  private EventStore store;

  ErasedDataIT(LogKind kind) throws Exception {
    fixture = new LogFixture(kind);
    database = fixture.newDatabase();
    log = fixture.newLog();
    store = fixture.closing(EventStore.over(log, EVENTS));
  }

  @AfterEach
  void close() throws Exception {
    proceed.complete(true);
    fixture.close();
  }

  private Projector projector() {
    return Projector.of(
        log,
        store.events(),
        database,
        Options.DEFAULT.withPoison(Backoff.NONE),
        InstantSource.system());
  }

  private <E> ProcessWorker<Integer, E> process(
      EventStore on, String name, Class<E> type, Consumer<E> code) {
    Decider<Input<E>, Integer, Action> decider =
        Decider.of(
            0,
            (input, state) -> {
              code.accept(((Input.Happened<E>) input).event());
              return List.of();
            },
            (state, action) -> state);
    return fixture.closing(
        on.worker(ProcessDefinition.of(name, decider).follows(type, event -> "1")).start());
  }

  /** Records a call, and blocks until the test releases it a second after the erasure. */
  private void call(String worker, Registered event) {
    calls.computeIfAbsent(worker, _ -> new CopyOnWriteArrayList<>()).add(event.email());
    proceed.join();
  }

  private Projection projection(String name) {
    return Projection.named(name).on(Registered.class, (event, db) -> call(name, event));
  }

  @Test
  void workersDoNotDeliverErasedDataFromABufferedPage() throws Exception {
    EventStore skipping = store;
    store =
        EventStore.over(
            log, EVENTS.forgotten(Registered.class, event -> new Registered("", "erased")));
    fixture.closing(projector().live(projection("live")));
    store.append(
        "a",
        ExpectedRevision.ANY,
        List.of(
            new Registered("b", "first"),
            new Registered("ada", EMAIL),
            new Registered("c", "last")));
    fixture.closing(
        store
            .handler("handler")
            .on(Registered.class, (event, call) -> call("handler", event))
            .start());
    process(store, "process", Registered.class, event -> call("process", event));
    process(skipping, "skipping", Registered.class, event -> call("skipping", event));
    fixture.closing(projector().async(projection("async"), 2));
    startRetries();
    catchUp(Projection.named("rebuild").on(Registered.class, (event, db) -> {}));
    background(() -> projector().rebuild(projection("rebuild"), 1, progress -> {}));
    var subscription = new Subscription(log, Query.types(Registered.class).in(EVENTS), 0);
    List<RecordedEvent> page = subscription.next(Await.TIMEOUT).events();
    Await.asserted(() -> assertThat(calls).hasSize(8));

    store.forget("ada");
    Await.pause(Duration.ofMillis(HeldEvents.MAX_AGE_MS));
    proceed.complete(true);
    for (RecordedEvent event : page) {
      call(
          "subscription", (Registered) store.events().read(subscription.refresh(event)).getFirst());
    }

    Await.until(
        "the last calls", () -> calls.values().stream().allMatch(each -> each.contains("last")));
    assertThat(calls.remove("skipping")).containsExactly("first", "last");
    calls.forEach((worker, emails) ->
        assertThat(emails).as(worker).containsExactly("first", "erased", "last"));
  }

  private void background(Executable work) {
    Thread thread = Thread.ofPlatform().start(() -> Assertions.assertDoesNotThrow(work));
    fixture.<AutoCloseable>closing(thread::join);
  }

  private void catchUp(Projection projection) throws InterruptedException {
    try (var running = projector().inline(projection)) {
      running.await(log.read(Read.stream("a")).events().getLast().position(), Await.TIMEOUT);
    }
  }

  private void startRetries() throws Exception {
    var failing =
        Projection.named("retry").independentStreams().on(Registered.class, (event, db) -> fail());
    catchUp(failing);
    background(() -> projector().retry(projection("retry"), "a"));
    try (var _ = process(store, "backlog", Registered.class, event -> fail())) {
      reason(WorkerAdmin.processes(log), "backlog");
    }
    process(store, "backlog", Registered.class, event -> call("backlog", event));
    WorkerAdmin.processes(log).retry("backlog", "1");
  }

  private static void fail() {
    throw new IllegalStateException("the state has " + EMAIL);
  }

  private static String reason(WorkerAdmin admin, String name) {
    return Await.value(
            "a stuck key",
            () ->
                admin.list().stream()
                    .filter(each -> each.name().equals(name))
                    .flatMap(each -> each.stuck().stream())
                    .findFirst())
        .reason();
  }

  private List<String> reasons() {
    return List.of(
        reason(WorkerAdmin.handlers(log), "bills"),
        reason(WorkerAdmin.processes(log), "bills"),
        reason(Projector.admin(database), "bills"));
  }

  private static Projection failing(String name) {
    return Projection.named(name).on(Billed.class, (event, db) -> fail());
  }

  private List<AutoCloseable> startFailing() {
    return List.of(
        fixture.closing(
            store
                .handler("bills")
                .on(Billed.class, (event, call) -> fail())
                .retrying(Backoff.NONE)
                .start()),
        process(store, "bills", Billed.class, event -> fail()),
        fixture.closing(projector().async(failing("bills"))));
  }

  @Test
  void aFailureOnAnEventWithoutASubjectStoresItsOriginButNoMessage() throws Exception {
    var live = fixture.closing(projector().live(failing("live")));
    store.append("a", ExpectedRevision.ANY, List.of(new Billed("ada")));
    startFailing();
    List<String> texts = new ArrayList<>(reasons());
    assertThatThrownBy(() -> projector().retry(failing("bills"), "a")).hasMessageContaining(EMAIL);
    texts.addAll(reasons());
    texts.add(Await.value("the failure", live::failure).toString());
    var mail = Projection.named("mail").on(Billed.class, (event, db) -> db.effect("bill", "1"));
    catchUp(mail);
    projector().deliver(mail, effect -> fail());
    texts.add(outboxFailure());

    assertThat(texts)
        .allSatisfy(text ->
            assertThat(text)
                .doesNotContain(EMAIL)
                .contains("IllegalStateException", "fail(ErasedDataIT.java:"));
    assertThat(log.read(Read.matching(EventQuery.ALL)).events()).noneMatch(ErasedDataIT::hasEmail);
  }

  private static boolean hasEmail(RecordedEvent event) {
    return new String(event.event().data(), UTF_8).contains(EMAIL);
  }

  private String outboxFailure() throws SQLException {
    try (var db = database.getConnection();
        var rows = db.createStatement().executeQuery("SELECT failure FROM trimaran_outbox")) {
      rows.next();
      return rows.getString(1);
    }
  }

  /** Without subjects, the workers store the same texts as release 0.5.0. */
  private void storeMessages() throws Exception {
    store = EventStore.over(log, UNDECLARED);
    store.append("a", ExpectedRevision.ANY, List.of(new Billed("ada")));
    List<AutoCloseable> workers = startFailing();
    assertThat(reasons()).allMatch(text -> text.contains(EMAIL));
    for (AutoCloseable worker : workers) {
      worker.close();
    }
    store = EventStore.over(log, EVENTS);
  }

  @Test
  void aNewLeaseHolderRemovesStoredErrorMessages() throws Exception {
    storeMessages();
    try (var db = database.getConnection()) {
      db.createStatement()
          .execute(
              "INSERT INTO trimaran_outbox VALUES ('bills', 1, 0, 0, 'a', '', 'bill', '1', 1, 0, '"
                  + EMAIL
                  + "')");
    }
    startFailing();
    Await.asserted(() -> {
      assertThat(reasons())
          .allSatisfy(
              text -> assertThat(text).doesNotContain(EMAIL).contains("IllegalStateException"));
      assertThat(outboxFailure()).doesNotContain(EMAIL);
    });
    assertThat(reasons().getLast()).startsWith("Billed, event 0 of a: ");
  }

  /** PostgreSQL never removes the last row of a stream, even of a deleted stream. */
  @Test
  void aDeletedWorkerLeavesNoMessageInItsLastRecords() throws Exception {
    storeMessages();
    WorkerAdmin.handlers(log).delete("bills");
    WorkerAdmin.processes(log).delete("bills");
    Map<String, RecordedEvent> last = new HashMap<>();
    log.read(Read.matching(EventQuery.ALL))
        .events()
        .forEach(event -> last.put(event.stream(), event));
    assertThat(last.values()).noneMatch(ErasedDataIT::hasEmail);
  }

  /**
   * The process is in the newest snapshot, in the older snapshot, or only in replaced snapshots.
   */
  @Test
  void erasingAProcessRemovesItsDeadlinesFromAllSnapshots() throws Exception {
    var admin = WorkerAdmin.processes(log);
    for (int laterSnapshots = 0; laterSnapshots <= 2; laterSnapshots++) {
      String name = "plan" + laterSnapshots;
      var definition =
          ProcessDefinition.of(
                  name,
                  Decider.<Input<Billed>, Integer, Action>of(
                      0, (input, state) -> remind(input), (state, action) -> state))
              .follows(Billed.class, event -> event.customer().split(" ", -1)[0])
              .fromNow();
      try (var worker = store.worker(definition)) {
        bill(worker, List.of());
        bill(worker, List.of(new Billed("bob"), new Billed("ada")));
        List<Billed> enoughForASnapshot = Collections.nCopies(16, new Billed("eve"));
        bill(worker, enoughForASnapshot);
        bill(worker, List.of(new Billed("ada leaves")));
        for (int i = 0; i < laterSnapshots; i++) {
          bill(worker, enoughForASnapshot);
        }
      }
      if (laterSnapshots == 1) {
        admin.eraseEnded(name, false);
      } else {
        admin.erase(name, "ada", false);
      }
    }
    LogFixture.scavenge(log);
    assertThat(log.read(Read.matching(EventQuery.ALL).atMost(Read.MAX_EVENTS)).events())
        .filteredOn(ErasedDataIT::hasEmail)
        .extracting(RecordedEvent::stream)
        .isEmpty();
  }

  private static List<Action> remind(Input<Billed> input) {
    return List.of(
        switch (((Input.Happened<Billed>) input).event().customer()) {
          case "ada" -> new Action.Remind(EMAIL, Duration.ofDays(1));
          case "ada leaves" -> new Action.End();
          default -> new Action.Remind("pay", Duration.ofDays(1));
        });
  }

  private void bill(ProcessWorker<?, ?> worker, List<Billed> events) throws InterruptedException {
    if (!events.isEmpty()) {
      store.append("bills", ExpectedRevision.ANY, events);
    }
    boolean hasAdvanced;
    do {
      hasAdvanced = worker.runOnce(Duration.ZERO);
    } while (hasAdvanced);
  }
}
