package dev.trimaran.events.embedded;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.decider.Decider;
import dev.trimaran.events.toolkit.decider.Query;
import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.StreamAppend;
import dev.trimaran.events.toolkit.postgres.PostgresEventLog;
import dev.trimaran.events.toolkit.process.Action;
import dev.trimaran.events.toolkit.process.HandlerFunction;
import dev.trimaran.events.toolkit.process.Input;
import dev.trimaran.events.toolkit.process.ProcessDefinition;
import dev.trimaran.events.toolkit.process.WorkerAdmin;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.testsupport.Await;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests parallel calls that compete for a stream, a tag or a connection pool. */
class ParallelWorkersIT {
  private static final int CALLS = 32;

  record Ordered(String order, int line) {}

  record Numbered(String order, int number) {}

  private static final JsonEvents EVENTS =
      JsonEvents.of(Ordered.class, Numbered.class)
          .tagged(Numbered.class, event -> List.of("ledger:1"));

  private final AtomicInteger decisions = new AtomicInteger();
  private final AtomicInteger retries = new AtomicInteger();

  @ParameterizedTest
  @EnumSource
  void parallelCommandsForOneStreamOrTagNeedFewRetries(LogKind kind) throws Exception {
    try (var fixture = new LogFixture(kind)) {
      EventStore store = EventStore.over(fixture.newLog(), EVENTS);
      long last = order(store.log(), 1);
      var worker =
          fixture.closing(store.worker(numbering(ledger(new CountDownLatch(CALLS)))).start());
      awaitNumbers(store, CALLS);
      assertThat(worker.stuck()).isEmpty();
      assertThat(decisions.getAndSet(0)).isLessThan(3 * CALLS);

      var ledger = ledger(new CountDownLatch(CALLS));
      handle(
          store,
          CALLS,
          last,
          (event, call) ->
              store.decide(
                  Query.tagged("ledger:1").or(Query.tagged("order:" + event.order())),
                  ledger,
                  event));
      awaitNumbers(store, 2 * CALLS);
      assertThat(decisions.get()).isLessThan(3 * CALLS);
    }
  }

  @Test
  void theOrderTheContextAndTheIdempotencyKeysDoNotDependOnTheConcurrency() throws Exception {
    try (var fixture = new LogFixture(LogKind.MEMORY)) {
      EventStore store = EventStore.over(fixture.newLog(), EVENTS);
      long last = order(store.log(), 5);
      List<Map<String, String>> runs = new ArrayList<>();
      for (int concurrency : List.of(1, CALLS)) {
        Map<String, String> calls = new ConcurrentHashMap<>();
        handle(
            store,
            concurrency,
            last,
            (event, call) ->
                calls.merge(
                    call.stream(),
                    event + " " + call.idempotencyKey() + EventContext.current(),
                    String::concat));
        runs.add(calls);
        WorkerAdmin.handlers(store.log()).reset("numbers");
      }
      assertThat(runs.getLast()).hasSize(CALLS).isEqualTo(runs.getFirst());
    }
  }

  @Test
  void workersLimitTheirConcurrentRequestsToASmallConnectionPool() throws Exception {
    var borrowers = new AtomicInteger();
    var maxBorrowers = new AtomicInteger();
    try (var fixture = new LogFixture(LogKind.POSTGRES)) {
      HikariDataSource pool =
          fixture.closing(
              new HikariDataSource() {
                @Override
                public Connection getConnection() throws SQLException {
                  maxBorrowers.accumulateAndGet(borrowers.incrementAndGet(), Math::max);
                  try {
                    return super.getConnection();
                  } finally {
                    borrowers.decrementAndGet();
                  }
                }
              });
      pool.setJdbcUrl(LogFixture.postgres().url());
      pool.setMaximumPoolSize(2);
      EventStore store =
          fixture.closing(
              EventStore.over(PostgresEventLog.builder(pool).schema("small_pool").open(), EVENTS));
      long last = order(store.log(), 1);
      var ledger = ledger(new CountDownLatch(2 * CALLS));
      fixture.closing(store.worker(numbering(ledger)).start());
      handle(store, CALLS, last, (event, call) -> store.handle("ledger-1", ledger, event));
      awaitNumbers(store, 2 * CALLS);
    }
    // The parallel calls share one read and one append. LISTEN and this thread need one connection
    // each, and each worker needs three: for its lease, its next page and its lag.
    assertThat(maxBorrowers.get()).isLessThanOrEqualTo(10);
  }

  /** Returns a decider whose first decisions all see the same state. */
  private Decider<Ordered, Integer, Numbered> ledger(CountDownLatch together) {
    return Decider.of(
        0,
        (command, count) -> {
          decisions.incrementAndGet();
          together.countDown();
          try {
            together.await();
          } catch (InterruptedException e) {
            throw new AssertionError(e);
          }
          return List.of(new Numbered(command.order(), count));
        },
        (count, event) -> count + 1);
  }

  private static ProcessDefinition<Integer, Ordered> numbering(
      Decider<Ordered, Integer, Numbered> ledger) {
    Decider<Input<Ordered>, Integer, Action> process =
        Decider.of(
            0,
            (input, state) ->
                List.of(new Action.Send("ledger-1", ((Input.Happened<Ordered>) input).event())),
            (state, action) -> state);
    return ProcessDefinition.of("numbering", process)
        .concurrency(CALLS)
        .follows(Ordered.class, Ordered::order)
        .commands(Ordered.class, ledger);
  }

  private void handle(
      EventStore store, int concurrency, long last, HandlerFunction<Ordered> function)
      throws InterruptedException {
    try (var handler =
        store
            .handler("numbers")
            .concurrency(concurrency)
            .on(Ordered.class, (event, call) -> retries.addAndGet(call.attempt() - 1))
            .on(Ordered.class, function)
            .start()) {
      assertThat(handler.await(last, Await.TIMEOUT)).isTrue();
    }
    assertThat(retries).hasValue(0);
  }

  private static long order(EventLog log, int lines) {
    List<StreamAppend> writes = new ArrayList<>();
    for (int i = 0; i < CALLS; i++) {
      String order = "order-" + i;
      writes.add(
          new StreamAppend(
              order,
              ExpectedRevision.ANY,
              IntStream.range(0, lines)
                  .mapToObj(line ->
                      EVENTS.write(UUID.randomUUID(), new Ordered(order, line), EventContext.NONE))
                  .toList()));
    }
    return ((AppendResult.Written) log.append(new Append(writes, null))).position();
  }

  private static void awaitNumbers(EventStore store, int count) {
    Await.until("every order has a number", () -> store.read("ledger-1").size() >= count);
    assertThat(store.read("ledger-1"))
        .extracting("number")
        .isEqualTo(IntStream.range(0, count).boxed().toList());
  }
}
