package dev.trimaran.events.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.HandlerWorker;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.PostgresServer;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Deploys an upcaster while workers run in the background, on every kind of log. */
class DeploymentContractIT {
  sealed interface Event {
    String order();
  }

  record Placed(String order) implements Event {}

  record Paid(String order) implements Event {}

  record Asked(String order) implements Event {}

  private static final JsonEvents EVENTS = JsonEvents.of(Event.class);
  private static final Duration LEASE = Duration.ofSeconds(2);

  private final List<String> inputs = new CopyOnWriteArrayList<>();
  private final List<Paid> receipts = new CopyOnWriteArrayList<>();

  @Test
  void deploysAnUpcasterOnTheInMemoryLog() throws Exception {
    deploy(new MemoryEventLog());
  }

  @Test
  void deploysAnUpcasterOnTheEmbeddedStore(@TempDir Path directory) throws Exception {
    try (var log = EmbeddedEvents.start(directory)) {
      deploy(log);
    }
  }

  @Test
  void deploysAnUpcasterOnPostgres(@TempDir Path directory) throws Exception {
    try (var server = PostgresServer.start(directory, FreePorts.pick(), "fsync=off");
        var pool = new HikariDataSource()) {
      pool.setJdbcUrl(server.url());
      try (var log = PostgresEventLog.open(pool)) {
        deploy(log);
      }
    }
  }

  private List<Action> decide(Input<Event> input, int state) {
    if (input instanceof Input.Happened(Placed _)) {
      return List.of(new Action.Remind("due", Duration.ZERO));
    }
    inputs.add(input instanceof Input.Happened<Event>(Event event) ? event.order() : "deadline");
    return List.of();
  }

  private HandlerWorker startHandler(EventStore store) {
    return store
        .handler("receipts")
        .lease(LEASE)
        .on(Paid.class, (event, call) -> receipts.add(event))
        .start();
  }

  private void deploy(EventLog log) throws Exception {
    var before = EventStore.over(log, EVENTS);
    var after = EventStore.over(log, EVENTS.changed("Paid", 1, data -> {}));
    Decider<Input<Event>, Integer, Action> decider =
        Decider.of(0, this::decide, (state, action) -> state);
    var process =
        ProcessDefinition.of("shop", decider).follows(Event.class, Event::order).lease(LEASE);
    after.append("bank", ExpectedRevision.ANY, List.of(new Paid("unreadable")));
    long writtenMs = System.currentTimeMillis();
    Await.until("timestamps advance", () -> System.currentTimeMillis() > writtenMs + 1);
    try (var old = before.worker(process).start();
        var oldHandler = startHandler(before)) {
      Await.until(
          "the event is stuck", () -> !old.stuck().isEmpty() && oldHandler.failure().isPresent());
      after.append(
          "orders",
          ExpectedRevision.ANY,
          List.of(new Placed("waiting"), new Asked("waiting"), new Asked("other")));
      Await.until("another process continues", () -> inputs.contains("other"));
      assertThat(inputs).containsExactly("other");

      try (var upgraded = after.worker(process).start();
          var handler = startHandler(after)) {
        Await.until(
            "the process catches up",
            () -> inputs.contains("waiting") && upgraded.failure().isEmpty());
        Await.until(
            "the handler catches up", () -> !receipts.isEmpty() && handler.failure().isEmpty());
        assertThat(inputs.stream().distinct())
            .containsExactly("other", "unreadable", "deadline", "waiting");
      }
    }
  }
}
