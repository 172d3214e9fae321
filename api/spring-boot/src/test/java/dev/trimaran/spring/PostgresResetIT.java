package dev.trimaran.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.memory.ManualClock;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.ProcessWorker;
import dev.trimaran.events.toolkit.projection.Projection;
import dev.trimaran.events.toolkit.projection.Projector;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.spring.events.EventHandler;
import dev.trimaran.spring.events.RunningHandlers;
import dev.trimaran.spring.events.RunningProcesses;
import dev.trimaran.spring.events.RunningProjections;
import dev.trimaran.spring.events.TestEvents;
import dev.trimaran.spring.events.TransactionalEvents;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.PostgresServer;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.boot.transaction.autoconfigure.TransactionAutoConfiguration;
import org.springframework.context.ApplicationContext;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.transaction.PlatformTransactionManager;
import org.springframework.transaction.support.TransactionTemplate;

/** Tests the reset and the manual clock that an application's tests use on PostgreSQL. */
class PostgresResetIT {
  private static final String DISPOSABLE = "trimaran.events.postgresql.disposable=true";
  private static final Instant START = Instant.parse("2020-01-01T00:00:00Z");
  private static final Duration TERM = Duration.ofDays(14);

  @TempDir private static Path directory = Path.of("");
  private static PostgresServer server;

  sealed interface Event {}

  record Lent(String book) implements Event {}

  record Overdue(String book) implements Event {}

  record Recall(String book) {}

  private static final Projection LOANS =
      Projection.named("loans")
          .schema("CREATE TABLE {loans} (book VARCHAR PRIMARY KEY)")
          .on(Lent.class, (e, db) -> db.update("INSERT INTO {loans} VALUES (?)", e.book()));

  private static final Decider<Recall, Integer, Event> RECALLS =
      Decider.of(0, (recall, n) -> List.of(new Overdue(recall.book())), (n, event) -> n + 1);

  static class Mail {
    final List<String> books = new CopyOnWriteArrayList<>();

    @EventHandler("mail")
    void on(Lent lent) {
      books.add(lent.book());
    }
  }

  @BeforeAll
  static void start() throws Exception {
    server = PostgresServer.start(directory, FreePorts.pick(), "fsync=off");
  }

  @AfterAll
  static void stop() throws Exception {
    server.close();
  }

  private static ProcessDefinition<Integer, Lent> reminders() {
    Decider<Input<Lent>, Integer, Action> decider =
        Decider.of(
            0,
            (input, state) ->
                List.of(
                    input instanceof Input.Expired<Lent>(String book, var deadline)
                        ? new Action.Send(book, new Recall(book))
                        : new Action.Remind("term", TERM)),
            (state, action) -> state);
    return ProcessDefinition.of("reminders", decider)
        .follows(Lent.class, Lent::book)
        .commands(Recall.class, RECALLS);
  }

  private static ApplicationContextRunner library(String url) {
    return Applications.runner()
        .withConfiguration(
            AutoConfigurations.of(
                DataSourceAutoConfiguration.class,
                DataSourceTransactionManagerAutoConfiguration.class,
                TransactionAutoConfiguration.class))
        .withBean(
            JsonEvents.class,
            () -> JsonEvents.of(Event.class).tagged(Lent.class, e -> List.of("book:" + e.book())))
        .withBean(Projection.class, () -> LOANS)
        .withBean(ProcessDefinition.class, PostgresResetIT::reminders)
        .withBean(Mail.class)
        .withPropertyValues(
            "trimaran.events.postgresql.enabled=true",
            "spring.datasource.url=" + url,
            "spring.datasource.hikari.maximum-pool-size=2");
  }

  private static long lend(EventStore store, String book) {
    var result = store.append(book, ExpectedRevision.NO_STREAM, List.of(new Lent(book)));
    return ((AppendResult.Written) result).position();
  }

  /** Returns when all workers have handled the loan. */
  private static void lend(ApplicationContext context, String book) throws InterruptedException {
    long position = lend(context.getBean(EventStore.class), book);
    var projection = context.getBean(RunningProjections.class).get("loans");
    assertThat(projection.await(position, Await.TIMEOUT)).isTrue();
    assertThat(context.getBean(RunningHandlers.class).get("mail").await(position, Await.TIMEOUT))
        .isTrue();
    Await.until("the process", () -> reminders(context).lag().orElseThrow().inputs() == 0);
  }

  private static ProcessWorker<?, ?> reminders(ApplicationContext context) {
    return context.getBean(RunningProcesses.class).get("reminders");
  }

  private static List<String> loans(ApplicationContext context) {
    return new JdbcTemplate(context.getBean(DataSource.class))
        .query("SELECT book FROM loans ORDER BY 1", (row, n) -> row.getString(1));
  }

  private static List<Instant> times(ApplicationContext context, String stream) {
    return context.getBean(EventLog.class).read(Read.stream(stream)).events().stream()
        .map(RecordedEvent::created)
        .toList();
  }

  private static void reset(ApplicationContext context) {
    context.getBean(TestEvents.class).reset();
  }

  private static void assertEmpty(ApplicationContext context) {
    assertThat(loans(context)).isEmpty();
    assertThat(context.getBean(EventLog.class).read(Read.matching(EventQuery.ALL)).events())
        .allMatch(event -> event.stream().matches("(process|handler):.*"));
    assertThat(context.getBean(EventStore.class).state(Query.tagged("book:a"), RECALLS)).isZero();
  }

  @Test
  void measuresCommandsLockWaitsAndPools() throws Exception {
    library(server.newSchema())
        .withPropertyValues("trimaran.events.postgresql.schema=measured")
        .withBean(MeterRegistry.class, SimpleMeterRegistry::new)
        .run(context -> {
          EventStore store = context.getBean(EventStore.class);
          MeterRegistry meters = context.getBean(MeterRegistry.class);
          lend(context, "a");
          var transactions =
              new TransactionTemplate(context.getBean(PlatformTransactionManager.class));
          CompletableFuture<?> blocked =
              transactions.execute(_ -> {
                store.handle("a", RECALLS, new Recall("a"));
                var other =
                    CompletableFuture.runAsync(
                        () -> store.handle("b", RECALLS, new Recall("b")),
                        Thread::startVirtualThread);
                var database = new JdbcTemplate(context.getBean(DataSource.class));
                Await.until(
                    "a blocked writer",
                    () ->
                        !database
                            .queryForList("SELECT 1 FROM pg_locks WHERE NOT granted")
                            .isEmpty());
                Await.pause(Duration.ofMillis(300));
                return other;
              });
          Objects.requireNonNull(blocked).join();

          assertThat(
                  meters
                      .get("trimaran.command")
                      .tags("command", "PostgresResetIT.Recall", "outcome", "accepted")
                      .timer()
                      .count())
              .isEqualTo(2);
          assertThat(meters.get("trimaran.command.replayed").summary().totalAmount()).isEqualTo(1);
          assertThat(meters.get("trimaran.events.lock.wait").timer().max(TimeUnit.MILLISECONDS))
              .isGreaterThanOrEqualTo(300);
          assertThat(meters.get("hikaricp.connections.max").gauges())
              .extracting(gauge -> gauge.getId().getTag("pool"))
              .contains("trimaran-events", "trimaran-projections");
        });
  }

  /** Each round would fail if it met an event, a row, a checkpoint or a deadline of the last. */
  private static void runThreeTests(ApplicationContext context) throws InterruptedException {
    EventStore store = context.getBean(EventStore.class);
    ManualClock clock = context.getBean(ManualClock.class);
    for (int test = 0; test < 3; test++) {
      reset(context);
      assertEmpty(context);
      context.getBean(Mail.class).books.clear();
      lend(context, "a");
      clock.advance(TERM.dividedBy(2));
      lend(context, "pending-" + test);
      assertThat(store.read("a")).containsExactly(new Lent("a"));
      clock.advance(TERM.dividedBy(2));
      Await.until("the deadline", () -> store.read("a").size() == 2);
      assertThat(times(context, "a")).containsExactly(clock.instant().minus(TERM), clock.instant());
      assertThat(store.read("pending-" + (test - 1))).isEmpty();
      assertThat(store.state(Query.tagged("book:a"), RECALLS)).isOne();
      assertThat(loans(context)).containsExactly("a", "pending-" + test);
      assertThat(context.getBean(Mail.class).books).containsExactly("a", "pending-" + test);
    }
  }

  @Test
  void resetsEveryContextOnTheDatabaseAndActivatesTheWorkersOfTheCaller() throws Exception {
    String url = server.newDatabase();
    library(server.newDatabase())
        .run(unrelated -> {
          lend(unrelated, "kept");
          library(url + "&ApplicationName=cached")
              .run(cached -> {
                lend(cached, "a");
                library(url)
                    .withPropertyValues(DISPOSABLE)
                    .withBean(ManualClock.class, () -> new ManualClock(START))
                    .run(context -> {
                      runThreeTests(context);
                      assertThat(reminders(cached).isActive()).isFalse();
                      reset(context);
                    });
                assertEmpty(cached);
                lend(cached, "a");
                assertThat(cached.getBean(Mail.class).books).containsExactly("a", "a");
              });
          lend(unrelated, "later");
          assertThat(loans(unrelated)).containsExactly("kept", "later");
          assertThat(unrelated.getBean(Mail.class).books).containsExactly("kept", "later");
        });
  }

  @Test
  void needsOnlyThePrivilegesToChangeRowsAndNamesAMissingOne() throws Exception {
    String url = server.newDatabase();
    var owner = new JdbcTemplate(new DriverManagerDataSource(url));
    owner.execute(PostgresEventLog.schemaSql("trimaran") + Projector.schemaSql(LOANS));
    owner.execute(
        """
        CREATE ROLE clerk LOGIN; GRANT USAGE ON SCHEMA trimaran TO clerk;
        GRANT SELECT, INSERT, UPDATE, DELETE ON ALL TABLES IN SCHEMA trimaran, public TO clerk
        """);
    library(url.replace("user=test", "user=clerk"))
        .withPropertyValues(DISPOSABLE, "trimaran.events.postgresql.create-schema=false")
        .withBean(ManualClock.class, () -> new ManualClock(START))
        .run(context -> {
          runThreeTests(context);
          owner.execute("REVOKE DELETE ON loans_g1 FROM clerk");
          assertThatThrownBy(() -> reset(context)).hasMessageContainingAll("loans_g1", "denied");
          owner.execute("GRANT DELETE ON loans_g1 TO clerk");
          owner.execute("REVOKE DELETE ON trimaran.event_tags FROM clerk");
          assertThatThrownBy(() -> reset(context)).hasMessageContainingAll("event_tags", "DELETE");
          owner.execute(
              """
              GRANT DELETE ON trimaran.event_tags TO clerk;
              ALTER TABLE trimaran.events ENABLE ROW LEVEL SECURITY;
              CREATE POLICY everything ON trimaran.events USING (true);
              CREATE POLICY keep ON trimaran.events AS RESTRICTIVE FOR DELETE USING (false)
              """);
          assertThatThrownBy(() -> reset(context)).hasMessageContaining("row-level security");
          owner.execute("DROP POLICY keep ON trimaran.events");
          reset(context);
          assertEmpty(context);
          lend(context, "a");
        });
  }

  @Test
  void rejectsAResetUnlessTheDatabaseIsDisposable() throws Exception {
    ApplicationContextRunner library = library(server.newDatabase());
    library.run(context -> {
      lend(context, "a");
      assertThatThrownBy(() -> reset(context)).hasMessageContaining(DISPOSABLE);
      assertThat(context.getBean(EventStore.class).read("a")).hasSize(1);
      assertThat(loans(context)).containsExactly("a");
    });
    library
        .withPropertyValues(
            DISPOSABLE, "trimaran.events.in-memory=true", "trimaran.events.auto-start=false")
        .run(context ->
            assertThatThrownBy(() -> reset(context)).hasMessageContaining("in PostgreSQL"));
  }

  @Test
  void emptiesTheReadModelsOfStoppedProjections() throws Exception {
    ApplicationContextRunner library = library(server.newDatabase()).withPropertyValues(DISPOSABLE);
    library.run(context -> lend(context, "a"));
    library
        .withPropertyValues("trimaran.events.auto-start=false")
        .run(context -> {
          reset(context);
          assertEmpty(context);
          context.start();
          lend(context, "b");
          context.stop();
          reset(context);
          assertEmpty(context);
          context.start();
          lend(context, "b");
          assertThat(loans(context)).containsExactly("b");
        });
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aManualClockAppliesToTransactionsAndToTheApplicationsOwnWorker(boolean inMemory)
      throws Exception {
    library(server.newDatabase())
        .withPropertyValues(
            "trimaran.events.in-memory=" + inMemory, "trimaran.events.auto-start=false")
        .withBean(ManualClock.class, () -> new ManualClock(START))
        .run(context -> {
          EventStore store = context.getBean(EventStore.class);
          TransactionalEvents events = context.getBean(TransactionalEvents.class);
          context
              .getBean(TransactionTemplate.class)
              .executeWithoutResult(transaction -> lend(events.store(), "a"));
          try (var worker = store.worker(reminders().fromStart())) {
            for (Duration step : List.of(TERM.minusMillis(1), Duration.ofMillis(1))) {
              context.getBean(ManualClock.class).advance(step);
              while (worker.runOnce(Duration.ZERO)) {}
            }
          }
          assertThat(times(context, "a")).containsExactly(START, START.plus(TERM));
        });
  }

  @Test
  void ignoresOtherClockBeans() throws Exception {
    Instant future = Instant.parse("2999-01-01T00:00:00Z");
    library(server.newDatabase())
        .withBean(Clock.class, () -> Clock.fixed(future, ZoneOffset.UTC))
        .run(context -> {
          lend(context, "a");
          assertThat(times(context, "a")).singleElement().matches(future::isAfter);
        });
  }
}
