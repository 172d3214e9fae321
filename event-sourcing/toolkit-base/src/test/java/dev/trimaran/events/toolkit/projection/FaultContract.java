package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.projection.Bank.Deposited;
import dev.trimaran.testsupport.Seeds;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Despite faults, a read model matches the log, effects occur once, and reads succeed. */
abstract class FaultContract extends VersionContract {

  /** Limits the appends during a rebuild, so that even a slow rebuild finishes. */
  private static final int MAX = 10_000;

  /** Asserts that each deposit of each account has produced exactly one effect. */
  private void assertEachEffectOnce() {
    List<String> payloads = new ArrayList<>();
    var keys = new HashSet<String>();
    projector()
        .deliver(
            Bank.BALANCES,
            effect -> {
              payloads.add(effect.payload());
              keys.add(effect.key());
            });
    assertThat(payloads).doesNotHaveDuplicates().hasSize(bank.deposits());
    assertThat(keys).hasSize(payloads.size());
  }

  static LongStream seeds() {
    return Seeds.range(1);
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  void appliesEachEventOnceDespiteCrashesAroundCommits(long seed) throws Exception {

    var random = new Random(seed);
    var left = new AtomicInteger(12);
    var chances = new AtomicInteger();
    var deadly =
        new FaultyDatabase.Fault() {
          @Override
          public void before() throws SQLException {
            die("before");
          }

          @Override
          public void after() throws SQLException {
            die("after");
          }

          private synchronized void die(String when) throws SQLException {
            // One fault does not depend on the seed, so that every run has one.
            boolean due = chances.incrementAndGet() == 20 || random.nextInt(5) == 0;
            if (due && left.getAndDecrement() > 0) {
              throw new SQLException("killed " + when + " its commit", "08006");
            }
          }
        };
    Projector projector =
        Projector.of(
            bank.log,
            Bank.EVENTS,
            FaultyDatabase.over(database(), deadly),
            QUICK.withBatch(20),
            InstantSource.system());
    long last = 0;
    for (int i = 0; i < 300; i++) {
      last = bank.deposit("a" + random.nextInt(9), random.nextInt(100));
    }

    try (var running = projector.async(Bank.BALANCES, 2)) {
      assertThat(running.await(last, LONG)).as(running.failure().toString()).isTrue();
    }

    assertThat(left).hasValueLessThan(12);
    assertThat(Bank.shown(database())).isEqualTo(bank.expected());
    assertEachEffectOnce();
  }

  @Test
  void anOwnerThatWasPausedPastItsLeaseCannotWrite() throws Exception {
    long last = bank.deposit("ann", 1, 2, 3);
    var pause = new PausingLog(bank.log);
    InstantSource then = InstantSource.fixed(Instant.EPOCH);
    InstantSource now = InstantSource.fixed(Instant.EPOCH.plus(QUICK.lease()));
    Projector first = Projector.of(pause, Bank.EVENTS, database(), QUICK, then);
    Projector second = Projector.of(bank.log, Bank.EVENTS, database(), QUICK, now);

    try (var sleeper = first.async(Bank.BALANCES)) {
      pause.awaitPaused(); // The owner has read the events, but has not applied them yet.
      try (var heir = second.async(Bank.BALANCES)) {
        assertThat(heir.await(last, LONG)).as(heir.failure().toString()).isTrue();
        pause.resume();
        assertThat(heir.await(bank.deposit("ann", 4), LONG)).isTrue();
      }
      assertThat(sleeper.await(bank.deposit("ann", 5), LONG)).isTrue(); // It regains the lease.
    }

    assertThat(Bank.shown(database())).isEqualTo(bank.expected());
    assertEachEffectOnce();
  }

  @ParameterizedTest(name = "seed {0}")
  @MethodSource("seeds")
  @Tag("seeded")
  void aRebuildDuringAppendsDoesNotAffectReaders(long seed) throws Exception {
    var random = new Random(seed);
    Projector projector = projector();
    var stop = new AtomicBoolean();
    bank.deposit("a0", 1);
    try (var running = projector.async(Bank.BALANCES, 2);
        var threads = Executors.newThreadPerTaskExecutor(Thread.ofPlatform().factory())) {
      assertThat(running.await(0, LONG)).as(running.failure().toString()).isTrue();
      Future<Integer> reader = threads.submit(() -> read(stop));
      Future<Long> writer =
          threads.submit(() -> {
            long last = 0;
            for (int i = 0; i < 400 || (i < MAX && !stop.get()); i++) {
              last = bank.deposit("a" + random.nextInt(9), random.nextInt(100));
              if (i % 50 == 0) {
                assertThat(running.await(last, LONG)).isTrue(); // Throttles the writer.
              }
            }
            return last;
          });
      List<Progress> progress = new ArrayList<>();
      try {
        projector.rebuild(Bank.BALANCES, 3, progress::add);
        projector.rebuild(Bank.BALANCES, 1, progress::add);
      } finally {
        stop.set(true);
      }
      assertThat(running.await(writer.get(), LONG)).as(running.failure().toString()).isTrue();

      assertThat(reader.get()).as("reads").isPositive();
      assertThat(progress.getLast().position()).isEqualTo(progress.getLast().head());
      assertThat(Projector.list(database()).getFirst().generation()).isEqualTo(3);
      assertThat(Bank.shown(database())).isEqualTo(bank.expected());
      assertEachEffectOnce();
    }
  }

  /** Reads until stopped, and asserts that the number of deposits never decreases. */
  private int read(AtomicBoolean stop) throws SQLException {
    int reads = 0;
    long before = 0;
    try (Connection db = database().getConnection()) {
      do {
        long now =
            Database.query(db, "SELECT SUM(deposits) FROM balances", row -> row.getLong(1))
                .getFirst();
        assertThat(now).isGreaterThanOrEqualTo(before);
        before = now;
        reads++;
      } while (!stop.get());
    }
    return reads;
  }

  @Test
  void aFailedRebuildLeavesTheReadModelUnchanged() throws Exception {
    Projector projector = projector();
    Projection broken =
        Bank.BALANCES.on(
            Deposited.class,
            (event, db) -> {
              if (event.amount() == 13) {
                throw new IllegalStateException("unlucky");
              }
              Bank.deposit(event, db);
            });
    try (var running = projector.async(Bank.BALANCES)) {
      assertThat(running.await(bank.deposit("ann", 1, 13, 2), LONG)).isTrue();

      assertThatThrownBy(() -> projector.rebuild(broken, 2, _ -> {}))
          .isInstanceOf(ProjectionException.class)
          .hasMessageContaining("unlucky");

      assertThat(running.await(bank.deposit("ann", 3), LONG)).isTrue();
    }
    assertThat(Projector.list(database()).getFirst().generation()).isEqualTo(1);
    assertThat(Bank.shown(database())).isEqualTo(bank.expected());
    assertEachEffectOnce();
  }

  @Test
  void aRebuildWithAFixedHandlerProducesTheMissingEffects() throws Exception {
    Projector projector = projector();
    var cured = new AtomicBoolean();
    Projection fixed =
        Bank.BALANCES
            .independentStreams()
            .on(
                Deposited.class,
                (event, db) -> {
                  if (event.amount() == 13 && !cured.get()) {
                    throw new IllegalStateException("unlucky");
                  }
                  Bank.deposit(event, db);
                });
    try (var running = projector.async(fixed)) {
      bank.deposit("ann", 1, 13, 2);
      assertThat(running.await(bank.deposit("bob", 4), LONG)).isTrue();
      cured.set(true);
      projector.rebuild(fixed, 1, _ -> {});
      assertThat(running.await(bank.deposit("ann", 5), LONG)).isTrue();
    }
    assertThat(Bank.shown(database())).isEqualTo(bank.expected());
    assertEachEffectOnce();
  }

  @Test
  void aRebuildDropsTablesThatTheNewVersionOmits() throws Exception {
    Projection first = Bank.BALANCES.schema("CREATE TABLE {totals} (amount BIGINT NOT NULL)");
    long last = bank.deposit("ann", 1);
    try (var running = projector().inline(first)) {
      assertThat(running.await(last, LONG)).isTrue();
    }
    assertThat(rows("totals")).isZero();

    projector().rebuild(Bank.BALANCES.version(2), 1, _ -> {});

    for (String gone : List.of("totals", "totals_g1")) {
      assertThatThrownBy(() -> rows(gone)).isInstanceOf(SQLException.class);
    }
    assertThat(Bank.shown(database())).isEqualTo(bank.expected());
  }

  @Test
  void aProjectionStartsOnceAConflictingTableIsDropped() throws Exception {
    long last = bank.deposit("ann", 1);
    try (Connection db = database().getConnection()) {
      Dialect.execute(db, "CREATE TABLE balances (somebody INT)");
    }
    try (var running = projector().inline(Bank.BALANCES)) {
      assertThatThrownBy(() -> running.await(last, Duration.ofMillis(1)))
          .isInstanceOf(ProjectionException.class);
      try (Connection db = database().getConnection()) {
        Dialect.execute(db, "DROP TABLE balances");
      }
      assertThat(running.await(last, LONG)).isTrue();
    }
    assertThat(Bank.shown(database())).isEqualTo(bank.expected());
  }

  private long rows(String table) throws SQLException {
    try (Connection db = database().getConnection()) {
      return Database.query(db, "SELECT COUNT(*) FROM " + table, row -> row.getLong(1)).getFirst();
    }
  }

  @Test
  void rejectsATableThatBelongsToAnotherProjection() throws Exception {
    long last = bank.deposit("ann", 1);
    try (var running = projector().inline(Bank.BALANCES)) {
      assertThat(running.await(last, LONG)).isTrue();
    }
    Projection thief =
        Projection.named("thief").schema("CREATE TABLE {Balances} (account VARCHAR(50))");
    try (var running = projector().inline(thief)) {
      assertThatThrownBy(() -> running.await(last, LONG))
          .isInstanceOf(ProjectionException.class)
          .hasMessageContaining(
              "table Balances of projection thief belongs to projection balances");
    }
    assertThat(Bank.shown(database())).isEqualTo(bank.expected());
  }
}
