package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.events.toolkit.EventStore;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.memory.MemoryEventLog;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.subscription.Backoff;
import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.PostgresServer;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Counts the work of parallel workers. The clock is frozen, so a period of serial execution ends
 * only if a test advances the clock.
 */
final class ParallelWorkersIT {
  record Charged(int plan) {}

  enum Mode {
    REBUILD,
    ASYNC
  }

  private static final int BATCH = 20;
  private static final int STREAMS = 16;

  @TempDir private static Path directory = Path.of("");
  private static @Nullable PostgresServer server;

  private final EventStore store =
      EventStore.over(new MemoryEventLog(), JsonEvents.of(Charged.class));
  private final AtomicLong nowMs = new AtomicLong();
  private final AtomicInteger calls = new AtomicInteger();
  private final AtomicInteger commits = new AtomicInteger();
  private final AtomicInteger eventsRead = new AtomicInteger();
  private final HikariDataSource pool = new HikariDataSource();
  private int events;

  @BeforeAll
  static void start() throws Exception {
    server = PostgresServer.start(directory, FreePorts.pick(), "fsync=off");
  }

  @AfterAll
  static void stop() throws Exception {
    if (server != null) {
      server.close();
    }
  }

  @AfterEach
  void closePool() {
    pool.close();
  }

  @ParameterizedTest
  @CsvSource({
    "POSTGRESQL, REBUILD, 1, 0",
    "POSTGRESQL, REBUILD, 7, 200",
    "POSTGRESQL, ASYNC, 51, 0",
    "H2, REBUILD, 51, 0",
    "H2, ASYNC, 7, 200",
    "SQLITE, REBUILD, 7, 0",
    "SQLITE, ASYNC, 7, 0"
  })
  void sharedRowsRepeatOnlyAFewBatches(Dialect dialect, Mode mode, int rows, int sharedFrom)
      throws Exception {
    var random = new Random(1);
    append(400, i -> i < sharedFrom ? -1 - i : random.nextInt(rows));

    run(pool(dialect), mode, 4, ParallelWorkersIT::charge);

    assertThat(calls).hasValueLessThanOrEqualTo(events + 2 * 4 * BATCH);
  }

  @ParameterizedTest
  @CsvSource({"POSTGRESQL, REBUILD", "POSTGRESQL, ASYNC", "H2, REBUILD", "H2, ASYNC"})
  void aRacingInsertIsNotAFailureOfItsEvent(Dialect dialect, Mode mode) throws Exception {
    append(2, i -> 0);

    run(pool(dialect), mode, 2, racing());

    assertThat(calls).hasValue(3);
  }

  @Test
  void aBatchIsRepeatedEvenIfItsHandlerCatchesTheConflict() throws Exception {
    append(2, i -> 0);
    Handler<Charged> racing = racing();

    run(
        pool(Dialect.H2),
        Mode.REBUILD,
        2,
        (event, db) -> {
          try {
            racing.on(event, db);
            db.connection();
          } catch (SQLException _) {
            // A careless handler would lose this charge.
          }
        });
  }

  @Test
  void aRebuildRunsInParallelAgainAfterTheSharingEnds() throws Exception {
    append(400, i -> i < 2 ? 0 : i);
    Handler<Charged> racing = racing();
    var both = new CountDownLatch(2);
    var parts = new AtomicInteger();

    run(
        pool(Dialect.H2),
        Mode.REBUILD,
        2,
        (event, db) -> {
          racing.on(event, db);
          if (event.plan() == 200) {
            parts.set(ProjectionRegistry.positions(db.connection(), "revenue", 2).size());
            nowMs.set(2_000);
          } else if (event.plan() > 300) {
            meet(both);
          }
        });

    assertThat(parts).hasValue(1);
  }

  @ParameterizedTest
  @CsvSource({"POSTGRESQL, REBUILD", "POSTGRESQL, ASYNC", "H2, REBUILD", "H2, ASYNC"})
  void independentRowsAreWrittenInParallelFromOneRead(Dialect dialect, Mode mode) throws Exception {
    append(7 * BATCH, i -> i);
    var all = new CountDownLatch(4);

    run(
        pool(dialect),
        mode,
        4,
        (event, db) -> {
          meet(all);
          charge(event, db);
        });

    assertThat(eventsRead).hasValueLessThan(2 * events);
  }

  @ParameterizedTest
  @EnumSource
  void moreWorkersThanConnectionsNeedFewMoreTransactions(Dialect dialect) throws Exception {
    append(800, i -> i);
    pool.setMaximumPoolSize(2);

    run(pool(dialect), Mode.REBUILD, STREAMS, ParallelWorkersIT::charge);

    assertThat(commits).hasValueLessThan(4 * events / BATCH);
    assertThat(eventsRead).hasValueLessThan(events * 3 / 2);
  }

  @Test
  void aRebuildAdaptsToTheServersConnectionLimit() throws Exception {
    append(400, i -> i);
    String url = Objects.requireNonNull(server).newSchema();
    try (Connection db = new JdbcDatabase(url).getConnection()) {
      Dialect.execute(db, "CREATE ROLE limited LOGIN CONNECTION LIMIT 6");
      Dialect.execute(db, "GRANT ALL ON SCHEMA " + db.getSchema() + " TO limited");
    }

    run(
        new JdbcDatabase(url + "&user=limited"),
        Mode.REBUILD,
        STREAMS,
        (event, db) -> {
          if (event.plan() < STREAMS) {
            db.query("SELECT pg_sleep(0.1)", row -> true);
          }
          charge(event, db);
        });
  }

  @Test
  void aHungTransactionDelaysOtherPartitionsOnlyForALimitedTime() throws Exception {
    var projector = Projector.of(store.log(), store.events(), pool(Dialect.H2));
    var gate =
        new WriteGate(
            projector.adapter(revenue((event, db) -> {}), 2).context, Duration.ofMillis(20));
    try (var _ = gate.enter(true)) {
      Thread other = Thread.ofPlatform().start(() -> gate.enter(true).close());
      assertThat(other.join(Await.TIMEOUT)).isTrue();
    }
  }

  /** Returns a handler whose first two calls both find that their row is missing. */
  private static Handler<Charged> racing() {
    var both = new CountDownLatch(2);
    return (event, db) -> {
      boolean exists = exists(event, db);
      meet(both);
      write(event, db, exists);
    };
  }

  private static void meet(CountDownLatch latch) throws InterruptedException {
    latch.countDown();
    assertThat(latch.await(Await.TIMEOUT.toMillis(), TimeUnit.MILLISECONDS)).isTrue();
  }

  private static void charge(Charged event, ReadModel db) throws SQLException {
    write(event, db, exists(event, db));
  }

  private static boolean exists(Charged event, ReadModel db) throws SQLException {
    return !db.query("SELECT 1 FROM {revenue} WHERE id = ?", row -> true, event.plan()).isEmpty();
  }

  private static void write(Charged event, ReadModel db, boolean exists) throws SQLException {
    db.update(
        exists
            ? "UPDATE {revenue} SET charges = charges + 1 WHERE id = ?"
            : "INSERT INTO {revenue} VALUES (?, 1)",
        event.plan());
  }

  /** Consecutive events belong to consecutive partitions, because the names are single letters. */
  private void append(int count, IntUnaryOperator plan) {
    for (int i = 0; i < count; i++) {
      store.append(
          Character.toString('a' + i % STREAMS),
          ExpectedRevision.ANY,
          List.of(new Charged(plan.applyAsInt(i))));
    }
    events = count;
  }

  private DataSource pool(Dialect dialect) throws SQLException {
    pool.setMinimumIdle(1);
    pool.setJdbcUrl(
        switch (dialect) {
          case POSTGRESQL -> Objects.requireNonNull(server).newSchema();
          case H2 -> "jdbc:h2:mem:" + UUID.randomUUID();
          case SQLITE ->
              "jdbc:sqlite:" + directory.resolve(UUID.randomUUID() + ".db") + "?synchronous=OFF";
        });
    return FaultyDatabase.over(
        pool,
        new FaultyDatabase.Fault() {
          @Override
          public void before() {}

          @Override
          public void after() {
            commits.incrementAndGet();
          }
        });
  }

  private static Projection revenue(Handler<Charged> handler) {
    return Projection.named("revenue")
        .schema("CREATE TABLE {revenue} (id INT PRIMARY KEY, charges INT)")
        .on(Charged.class, handler);
  }

  /** Applies all events, without any retries of a failed event, and checks the result. */
  private void run(DataSource database, Mode mode, int workers, Handler<Charged> handler)
      throws Exception {
    var options = new Options(Duration.ofMinutes(10), BATCH, Backoff.NONE);
    var projector =
        Projector.of(
            countingLog(),
            store.events(),
            database,
            options,
            () -> Instant.ofEpochMilli(nowMs.get()));
    Projection projection =
        revenue((event, db) -> {
          calls.incrementAndGet();
          handler.on(event, db);
        });
    try (var running =
        mode == Mode.ASYNC
            ? projector.async(projection, workers)
            : projector.inline(revenue((event, db) -> {}))) {
      assertThat(running.await(events - 1, Await.TIMEOUT)).isTrue();
    }
    if (mode == Mode.REBUILD) {
      commits.set(0);
      eventsRead.set(0);
      projector.rebuild(projection, workers, progress -> {});
    }
    try (Connection db = database.getConnection()) {
      assertThat(Database.query(db, "SELECT SUM(charges) FROM revenue", row -> row.getInt(1)))
          .containsExactly(events);
    }
  }

  private EventLog countingLog() {
    return (EventLog)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {EventLog.class},
            (proxy, method, arguments) -> {
              try {
                Object result = method.invoke(store.log(), arguments);
                // An idle worker keeps reading the last event, to verify the log's history.
                if (result instanceof Page page && page.events().size() > 1) {
                  eventsRead.addAndGet(page.events().size());
                }
                return result;
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }
}
