package dev.trimaran.events.toolkit.released;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.HandlerFunction;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.projection.Options;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.testsupport.Await;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;

/**
 * The application whose database is in {@code stuck.sql.gz}. Each of its workers has failed on some
 * events. Stored data depends on its names.
 */
final class StuckWorkers {

  /** The event {@code a2} is the second event of the stream {@code order-a}. */
  record Ordered(String id) {
    String order() {
      return id.substring(0, 1);
    }
  }

  /** Records an input that a process has handled, as both a command and an event. */
  record Noted(String input) {}

  static final JsonEvents EVENTS = JsonEvents.of(Ordered.class, Noted.class);

  /**
   * A time after the deadline {@code soon} of each process, and before its deadline {@code late}.
   */
  static final Instant BETWEEN_DEADLINES = Instant.parse("2060-01-01T00:00:00Z");

  /** The lease of the handler that crashes. Its successor must wait this long. */
  static final Duration LEASE = Duration.ofSeconds(2);

  private static final Decider<Noted, Integer, Noted> NOTES =
      Decider.of(0, (note, count) -> List.of(note), (count, note) -> count + 1);

  private StuckWorkers() {}

  /** Fills the empty database at a JDBC URL, and exits like a crashed application. */
  public static void main(String[] url) throws Exception {
    var database = new JdbcDatabase(url[0]);
    EventLog log = PostgresEventLog.builder(database).createSchema(true).open();
    EventStore store = EventStore.over(log, EVENTS);
    for (String id : List.of("a1", "b1", "c1", "d1", "a2", "b2", "c2", "d2", "a3", "b3", "c3")) {
      var event = new Ordered(id);
      store.append("order-" + event.order(), ExpectedRevision.ANY, List.of(event));
    }
    try (var worker = store.worker(reminders(Set.of("a2", "b soon")), clockAt(BETWEEN_DEADLINES))) {
      drain(worker);
    }
    long last = log.read(Read.matching(EventQuery.ALL)).last();
    try (var running = projector(log, database).async(orders(Set.of("a2", "b2")))) {
      running.await(last, Await.TIMEOUT);
    }
    failMail(store);
    blockWhileResuming(store);
    Runtime.getRuntime().halt(0);
  }

  /** Leaves three stuck streams, and a request to skip {@code c2} that has not been executed. */
  private static void failMail(EventStore store) {
    var admin = WorkerAdmin.handlers(store.log());
    HandlerFunction<Ordered> send =
        (event, call) -> failOn(Set.of("a2", "b2", "c2"), event.id(), call.idempotencyKey());
    try (var mail = store.handler("mail").on(Ordered.class, send).start()) {
      Await.until(
          "three streams are stuck",
          () ->
              mail.isActive()
                  && admin.list().stream()
                      .anyMatch(it -> it.stuck().size() == 3 && it.lag().orElseThrow() == 0));
    }
    admin.skip("mail", "order-c");
  }

  /** Leaves a stream whose retry of {@code a2} has succeeded, while {@code a3} is still waiting. */
  private static void blockWhileResuming(EventStore store) {
    var admin = WorkerAdmin.handlers(store.log());
    var isRepaired = new CountDownLatch(1);
    HandlerFunction<Ordered> ship =
        (event, call) -> {
          failOn(isRepaired.getCount() == 0 ? Set.of() : Set.of("a2"), event.id(), "shipping");
          if (event.id().equals("a3")) {
            new CountDownLatch(1).await();
          }
        };
    store.handler("shipping").lease(LEASE).on(Ordered.class, ship).start();
    Await.until(
        "a stream is stuck",
        () ->
            admin.list().stream()
                .anyMatch(it ->
                    it.name().equals("shipping")
                        && it.stuck().size() == 1
                        && it.lag().orElseThrow() == 0));
    isRepaired.countDown();
    Await.until("the stream is resuming", () -> admin.status("shipping").stuck().isEmpty());
  }

  static void failOn(Set<String> failing, String input, Object detail) {
    if (failing.contains(input)) {
      throw new IllegalStateException("rejected " + input + ": " + detail);
    }
  }

  /** Notes each input in {@code notes-ORDER}. An order's first event sets two deadlines. */
  static ProcessDefinition<Integer, Ordered> reminders(Set<String> failing) {
    Decider<Input<Ordered>, Integer, Action> decider =
        Decider.of(
            0,
            (input, actions) ->
                switch (input) {
                  case Input.Happened(Ordered event) when actions == 0 ->
                      List.of(
                          note(failing, event.order(), event.id()),
                          new Action.Remind("soon", Duration.ofDays(1)),
                          new Action.Remind("late", Duration.ofDays(30_000)));
                  case Input.Happened(Ordered event) ->
                      List.of(note(failing, event.order(), event.id()));
                  case Input.Expired(String order, String deadline) ->
                      List.of(note(failing, order, order + " " + deadline));
                  case Input.Refused<Ordered> refused -> List.of();
                },
            (actions, action) -> actions + 1);
    return ProcessDefinition.of("reminders", decider)
        .follows(Ordered.class, Ordered::order)
        .commands(Noted.class, NOTES);
  }

  private static Action note(Set<String> failing, String order, String input) {
    failOn(failing, input, "reminders");
    return new Action.Send("notes-" + order, new Noted(input));
  }

  static Projection orders(Set<String> failing) {
    return Projection.named("orders")
        .schema("CREATE TABLE {orders} (arrival SERIAL, id TEXT)")
        .on(
            Ordered.class,
            (event, db) -> {
              failOn(failing, event.id(), "orders");
              db.update("INSERT INTO {orders} (id) VALUES (?)", event.id());
            });
  }

  static Projector projector(EventLog log, DataSource database) {
    Options options = Options.DEFAULT.withPoison(Backoff.NONE);
    return Projector.of(log, EVENTS, database, options, InstantSource.system());
  }

  /** Returns a running clock that starts at the given time. */
  static InstantSource clockAt(Instant start) {
    return InstantSource.offset(InstantSource.system(), Duration.between(Instant.now(), start));
  }

  /** Runs a worker until it holds the lease and has nothing to do. */
  static void drain(ProcessWorker<?, ?> worker) {
    Await.until(
        "the worker is idle", () -> !worker.runOnce(Duration.ofMillis(50)) && worker.isActive());
  }
}
