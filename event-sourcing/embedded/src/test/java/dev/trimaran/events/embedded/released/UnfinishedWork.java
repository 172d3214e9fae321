package dev.trimaran.events.embedded.released;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.events.embedded.EmbeddedEvents;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.ContentType;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.projection.JdbcDatabase;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * The application of {@link ReleasedUnfinishedWorkIT}. Stored data depends on its names, so they
 * must not change.
 */
final class UnfinishedWork {

  sealed interface Order {
    String order();
  }

  record Placed(String order) implements Order {}

  record Paid(String order) implements Order {}

  /** Makes a desk send commands, whose names determine their outcomes. */
  record Asked(String desk, List<String> commands) {}

  record Command(String name) {}

  record Noted(int number) {}

  /** The first deployment cannot read the second version of {@link Paid}. */
  private static final JsonEvents FIRST_EVENTS =
      JsonEvents.of(Order.class, Asked.class, Noted.class);

  static final JsonEvents EVENTS = FIRST_EVENTS.changed("Paid", 1, data -> {});

  /** The inputs and commands that the processes have handled. */
  final List<String> calls = new CopyOnWriteArrayList<>();

  private final EventStore store;
  private final boolean hasBugs;

  UnfinishedWork(EventStore store, boolean hasBugs) {
    this.store = store;
    this.hasBugs = hasBugs;
  }

  /**
   * Fills an empty PostgreSQL database or an embedded store, with the release that is on the class
   * path.
   *
   * @param target a JDBC URL or a directory
   */
  public static void main(String[] target) throws Exception {
    try (EventLog log =
        target[0].startsWith("jdbc:")
            ? PostgresEventLog.builder(new JdbcDatabase(target[0])).createSchema(true).open()
            : EmbeddedEvents.start(Path.of(target[0]))) {
      var store = EventStore.over(log, EVENTS);
      writeDeletedStreams(store);

      append(store, "orders", new Placed("a"), new Placed("b"));
      append(store, "bank", new Paid("a"));
      var first = new UnfinishedWork(EventStore.over(log, FIRST_EVENTS), true);
      first.run(first.shop(), Instant.now().plus(Duration.ofDays(8)));

      append(store, "inbox", new Asked("rejections", List.of("unexpected", "next")));
      first.run(first.desk("rejections"), Instant.now());

      append(store, "inbox", new Asked("resets", List.of("first")));
      append(store, "inbox", new Asked("resets", List.of("second", "broken", "last")));
      first.run(first.desk("resets"), Instant.now());
      WorkerAdmin.processes(log).reset("resets");
    }
  }

  /** Each stream has two deleted events. Only {@code recreated} has a later event. */
  private static void writeDeletedStreams(EventStore store) {
    for (String stream : List.of("deleted", "recreated")) {
      append(store, stream, new Noted(0), new Noted(1));
      store.log().delete(stream, ExpectedRevision.ANY);
    }
    append(store, "recreated", new Noted(2));
    writeMetadata(store.log(), "deleted", "{\"$maxCount\":100}");
    writeMetadata(store.log(), "recreated", "{\"$maxCount\":100}");
  }

  static void append(EventStore store, String stream, Object... events) {
    store.append(stream, ExpectedRevision.ANY, List.of(events));
  }

  static void writeMetadata(EventLog log, String stream, String json) {
    var event =
        new ProposedEvent(
            UUID.randomUUID(),
            "$metadata",
            ContentType.JSON,
            json.getBytes(UTF_8),
            new byte[0],
            List.of());
    log.append(Append.to("$$" + stream, ExpectedRevision.ANY, List.of(event)));
  }

  /** Runs a process manager at a fixed time, until it has no more work. */
  void run(ProcessDefinition<?, ?> definition, Instant now) {
    try (var worker = store.worker(definition, () -> now)) {
      for (int round = 0; round < 3; round++) {
        Await.until("the worker is idle", () -> !worker.runOnce(Duration.ZERO));
      }
    }
  }

  /** An order expires unless it is paid within a week. */
  ProcessDefinition<Integer, Order> shop() {
    return ProcessDefinition.<Integer, Order>of(
            "shop", Decider.of(0, (input, state) -> decideOrder(input), (state, action) -> state))
        .follows(Order.class, Order::order);
  }

  private List<Action> decideOrder(Input<Order> input) {
    if (input instanceof Input.Happened(Placed _)) {
      return List.of(new Action.Remind("unpaid", Duration.ofDays(7)));
    } else if (input instanceof Input.Happened(Paid(String order))) {
      calls.add(order + " paid");
      return List.of(new Action.Cancel("unpaid"));
    } else if (input instanceof Input.Expired(String order, String _)) {
      calls.add(order + " expired");
    }
    return List.of();
  }

  /** Its commands write no events, so only its own records show that a command has run. */
  ProcessDefinition<Integer, Asked> desk(String name) {
    return ProcessDefinition.<Integer, Asked>of(
            name, Decider.of(0, (input, state) -> decideDesk(input), (state, action) -> state))
        .follows(Asked.class, asked -> asked.desk().equals(name) ? "1" : null)
        .commands(
            Command.class,
            Decider.of(0, (command, state) -> execute(command.name()), (state, event) -> state));
  }

  private List<Action> decideDesk(Input<Asked> input) {
    if (input instanceof Input.Happened(Asked asked)) {
      return asked.commands().stream()
          .<Action>map(name -> new Action.Send(name, new Command(name)))
          .toList();
    } else if (input instanceof Input.Refused(Command(String name), String reason)) {
      failIfBuggy();
      calls.add(name + " was rejected: " + reason);
    }
    return List.of();
  }

  private List<Noted> execute(String command) {
    if (command.equals("broken")) {
      failIfBuggy();
    }
    calls.add(command);
    if (command.equals("unexpected")) {
      throw new IllegalStateException("no funds");
    }
    return List.of();
  }

  private void failIfBuggy() {
    if (hasBugs) {
      throw new AssertionError("a bug");
    }
  }
}
