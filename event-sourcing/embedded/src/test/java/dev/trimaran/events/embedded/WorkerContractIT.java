package dev.trimaran.events.embedded;

import static dev.trimaran.events.embedded.ContractWorker.EVENTS;
import static dev.trimaran.events.embedded.ContractWorker.LEASE;
import static dev.trimaran.events.embedded.ContractWorker.NAME;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.embedded.ContractWorker.Added;
import dev.trimaran.events.embedded.ContractWorker.Definition;
import dev.trimaran.events.embedded.ContractWorker.Event;
import dev.trimaran.events.embedded.ContractWorker.Kind;
import dev.trimaran.events.embedded.ContractWorker.Old;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.Stuck;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.testsupport.Await;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * The rules of docs/internals/toolkit.md, for every kind of worker on every kind of log. The
 * embedded store is a node of the real server, which is used through the remote client.
 */
@ParameterizedClass
@EnumSource(
    value = LogKind.class,
    names = {"MEMORY", "EMBEDDED", "POSTGRES"})
class WorkerContractIT {

  private final LogFixture fixture;
  private final HikariDataSource database;
  private final FailoverLog log;
  private final List<String> calls = new CopyOnWriteArrayList<>();
  private final CompletableFuture<Boolean> proceed = new CompletableFuture<>();

  WorkerContractIT(LogKind logKind) throws Exception {
    fixture = new LogFixture(logKind);
    database = fixture.newDatabase();
    log = new FailoverLog(fixture.newLog());
  }

  @AfterEach
  void close() throws Exception {
    proceed.complete(true);
    fixture.close();
  }

  @Test
  void aDeadlineDoesNotOvertakeAnEventThatWasWrittenDuringACall() throws Exception {
    var offset = new AtomicReference<>(Duration.ZERO);
    Decider<Input<Event>, Integer, Action> decider =
        Decider.of(
            0,
            (input, actions) -> {
              calls.add(
                  input instanceof Input.Happened<Event>(Event event) ? event.text() : "deadline");
              if (actions > 0) {
                return List.of();
              }
              write(log, "a2");
              offset.set(Duration.ofDays(2));
              return List.of(new Action.Remind("fine", Duration.ofDays(1)));
            },
            (actions, action) -> actions + 1);
    write(log, "a1");
    try (var worker =
        EventStore.over(log, EVENTS)
            .worker(
                ProcessDefinition.of(NAME, decider).follows(Old.class, Old::key),
                () -> Instant.now().plus(offset.get()))) {
      Await.until("the worker is idle", () -> !worker.runOnce(Duration.ZERO));
    }
    assertThat(calls).containsExactly("a1", "a2", "deadline");
  }

  @ParameterizedTest
  @EnumSource
  void stopsWhenTheLogLosesEventsAndCatchesUpAfterARestartOrReset(Kind kind) throws Exception {
    var worker = start(kind, text -> {});
    write(log, "a1");
    awaitHandled(kind, "a1");
    int kept = log.appends();
    write(log, "b1", "b2");
    awaitHandled(kind, "a1", "b1", "b2");
    String[] refill = IntStream.range(0, 20).mapToObj(i -> "c" + i).toArray(String[]::new);
    EventLog replica = fixture.newLog();
    log.failOver(replica, kept, () -> write(replica, refill));

    Await.asserted(() ->
        assertThat(worker.problem())
            .contains("lost events", kind == Kind.PROJECTION ? "reset" : "Restart"));
    assertThat(handled(kind)).doesNotContain(refill);
    worker.close().run();
    Projector.reset(database, NAME);
    start(kind, text -> {});
    Await.asserted(() -> assertThat(handled(kind)).contains("a1").endsWith(refill));
  }

  @ParameterizedTest
  @EnumSource
  void checkpointsWithinAPageAndKeepsItsLeaseWhileCallsAreSlow(Kind kind) throws Exception {
    long first = write(log, "a1");
    write(log, "b1");
    start(
        kind,
        text -> {
          if (text.equals("a1")) {
            Await.pause(LEASE.multipliedBy(3).dividedBy(2));
          } else {
            proceed.join();
          }
        });
    Await.until("the first event is saved", () -> savedPosition(kind) > first);
    Set<Object> renewals = new HashSet<>();
    Await.until(
        "the lease is renewed",
        () ->
            renewals.add(
                    kind == Kind.PROJECTION
                        ? column("SELECT lease_until_ms FROM trimaran_projections")
                        : log.appends())
                && renewals.size() > 3);
    proceed.complete(true);
    awaitHandled(kind, "a1", "b1");
  }

  @ParameterizedTest
  @EnumSource
  void anyFailureAffectsOnlyItsOwnStream(Kind kind) {
    @SuppressWarnings("serial")
    class Unprintable extends RuntimeException {
      @Override
      public String getMessage() {
        throw new IllegalStateException("no message");
      }
    }
    write(log, "a1", "b1", "c1", "d1", "a2", "e1");
    var worker =
        start(
            kind,
            text -> {
              Thread.currentThread().interrupt();
              switch (text) {
                case "a1" -> throw new AssertionError("impossible");
                case "b1" -> throw new IllegalStateException("\0\uD800".repeat(1_000));
                case "c1" -> throw new Unprintable();
                case "d1" ->
                    throw new EventLogException(EventLogException.Kind.UNAVAILABLE, "another log");
                default -> {}
              }
            });
    awaitHandled(kind, "e1");
    Await.asserted(() -> assertThat(worker.problem()).contains("impossible"));
  }

  @ParameterizedTest
  @EnumSource
  void reportsACallThatDoesNotReturn(Kind kind) {
    write(log, "a1");
    var worker = start(kind, text -> proceed.join());
    Await.asserted(
        () -> assertThat(worker.problem()).contains("the call for a has not returned for"));
    Await.asserted(() ->
        assertThat(admin(kind).status(NAME).hung())
            .extracting(call -> call.key())
            .containsExactly("a"));
    proceed.complete(true);
    Await.until(
        "the report ends",
        () -> worker.problem().isEmpty() && admin(kind).status(NAME).hung().isEmpty());
  }

  @ParameterizedTest
  @EnumSource
  void aCallThatIgnoresItsTimeoutBlocksOnlyItsOwnStream(Kind kind) throws Exception {
    var attempts = new AtomicInteger();
    var wasInterrupted = new AtomicBoolean();
    write(log, "a1", "a2");
    start(
        kind,
        new Definition(
            Old.class,
            text -> {
              if (text.equals("a1") && attempts.incrementAndGet() == 1) {
                Await.pause(Await.TIMEOUT);
                wasInterrupted.set(Thread.interrupted());
                proceed.join();
                throw new IllegalStateException("too late");
              }
            },
            LEASE));
    Await.asserted(() ->
        assertThat(admin(kind).status(NAME).stuck().toString()).contains("call timeout of 300 ms"));
    write(log, "b1");
    retryUntil(kind, () -> wasInterrupted.get() && handled(kind).contains("b1"));
    Await.pause(LEASE);
    assertThat(attempts).hasValue(1);
    proceed.complete(true);
    retryUntil(kind, () -> handled(kind).contains("a2"));
    assertThat(handled(kind).stream().distinct()).containsExactly("b1", "a1", "a2");
  }

  /** Retries everything, because any call can time out on a busy machine. */
  private void retryUntil(Kind kind, Callable<Boolean> condition) {
    Await.that("the retries succeed")
        .pollInterval((polls, previous) -> Duration.ofMillis(100L * polls))
        .ignoreException(IllegalArgumentException.class)
        .until(() -> {
          admin(kind).status(NAME).stuck().forEach(stuck -> admin(kind).retry(NAME, stuck.key()));
          return condition.call();
        });
  }

  @ParameterizedTest
  @EnumSource
  void deliversAnAddedTypeDuringADeploymentAndAfterARollback(Kind kind) {
    var store = EventStore.over(log, EVENTS);
    var newer = new Definition(Event.class, text -> {}, null);
    start(kind, text -> {});
    write(log, "a1");
    awaitHandled(kind, "a1");
    var deployed = start(kind, newer);
    store.append("a", ExpectedRevision.ANY, List.of(new Added("a2")));
    awaitHandled(kind, "a1", "a2");

    deployed.close().run();
    store.append("a", ExpectedRevision.ANY, List.of(new Added("a3"), new Old("a4")));
    awaitHandled(kind, "a1", "a2", "a4");
    Await.asserted(
        () -> assertThat(admin(kind).status(NAME).missedTypes()).containsExactly("Added"));
    start(kind, newer);
    awaitHandled(kind, "a1", "a2", "a4", "a3");
    Await.asserted(() -> assertThat(admin(kind).status(NAME).missedTypes()).isEmpty());
  }

  @ParameterizedTest
  @EnumSource
  void anIdleWorkerWritesNothingAndHoldsNoConnection(Kind kind) {
    start(kind, text -> {});
    start(kind, text -> {});
    write(log, "a1");
    awaitHandled(kind, "a1");
    Await.until(
        "two leases pass without a write",
        () -> {
          int before = log.appends();
          Await.pause(LEASE.multipliedBy(2));
          return log.appends() == before;
        });
    Await.until(
        "all connections are in the pool",
        () -> !database.isRunning() || database.getHikariPoolMXBean().getActiveConnections() == 0);
    write(log, "a2");
    awaitHandled(kind, "a1", "a2");
  }

  @ParameterizedTest
  @EnumSource
  void anOperatorCanRetrySkipResetAndDelete(Kind kind) {
    WorkerAdmin admin = admin(kind);
    write(log, "a1", "b1", "a2", "b2");
    var worker = start(kind, text -> assertThat(proceed).isDone());
    Await.asserted(() ->
        assertThat(admin.list())
            .flatMap(status -> status.stuck())
            .extracting(Stuck::key)
            .containsExactly("a", "b"));
    assertThatThrownBy(() -> admin.status("other")).hasMessageContaining("[contract]");
    assertThatThrownBy(() -> admin.retry(NAME, "c")).hasMessageContaining("is not stuck");
    proceed.complete(true);
    admin.retry(NAME, "a");
    awaitHandled(kind, "a1", "a2");
    admin.skip(NAME, "b");
    awaitHandled(kind, "a1", "a2", "b2");
    Await.asserted(() -> assertThat(admin.status(NAME).stuck()).isEmpty());

    worker.close().run();
    calls.clear();
    admin.reset(NAME);
    worker = start(kind, text -> {});
    write(log, "c1");
    awaitHandled(
        kind,
        kind == Kind.PROCESS ? new String[] {"c1"} : new String[] {"a1", "b1", "a2", "b2", "c1"});
    worker.close().run();
    admin.delete(NAME);
    assertThat(admin.list()).isEmpty();
    start(kind, text -> {});
    assertThat(admin.list()).hasSize(1);
  }

  private ContractWorker start(Kind kind, Consumer<String> code) {
    return start(kind, new Definition(Old.class, code, null));
  }

  private ContractWorker start(Kind kind, Definition definition) {
    var worker = ContractWorker.start(kind, definition, log, database, calls);
    fixture.closing(worker.close()::run);
    return worker;
  }

  private WorkerAdmin admin(Kind kind) {
    return switch (kind) {
      case HANDLER -> WorkerAdmin.handlers(log);
      case PROCESS -> WorkerAdmin.processes(log);
      case PROJECTION -> Projector.admin(database);
    };
  }

  private static long write(EventLog target, String... texts) {
    long position = -1;
    for (String text : texts) {
      var event = new Old(text);
      position =
          ((AppendResult.Written)
                  EventStore.over(target, EVENTS)
                      .append(event.key(), ExpectedRevision.ANY, List.of(event)))
              .position();
    }
    return position;
  }

  private long savedPosition(Kind kind) throws SQLException {
    if (kind == Kind.PROJECTION) {
      return Long.parseLong(column("SELECT next_position FROM trimaran_checkpoints").getFirst());
    }
    return log
        .read(Read.stream(kind.name().toLowerCase(Locale.ROOT) + ":" + NAME))
        .events()
        .stream()
        .mapToLong(
            event -> EVENTS.mapper().readTree(event.event().data()).path("position").asLong())
        .reduce(0, Math::max);
  }

  /** A standby may take over on a busy machine, and repeat a call. It must not repeat a row. */
  private List<String> handled(Kind kind) throws SQLException {
    return kind == Kind.PROJECTION
        ? column("SELECT id FROM handled ORDER BY arrival")
        : calls.stream().distinct().toList();
  }

  private void awaitHandled(Kind kind, String... texts) {
    Await.asserted(() -> assertThat(handled(kind)).containsExactly(texts));
  }

  private List<String> column(String query) throws SQLException {
    List<String> values = new ArrayList<>();
    try (var db = database.getConnection();
        var rows = db.createStatement().executeQuery(query)) {
      while (rows.next()) {
        values.add(rows.getString(1));
      }
    }
    return values;
  }
}
