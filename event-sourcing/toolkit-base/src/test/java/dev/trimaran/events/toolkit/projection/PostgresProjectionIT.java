package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.io.loopback.FreePorts;
import dev.trimaran.testsupport.Await;
import dev.trimaran.testsupport.PostgresServer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicBoolean;
import javax.sql.DataSource;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests projections on PostgreSQL, including cases that need a database server. */
final class PostgresProjectionIT extends FaultContract {

  @TempDir private static Path directory = Path.of("");
  private static @Nullable PostgresServer server;
  private @Nullable DataSource database;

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

  @BeforeEach
  void create() throws SQLException {
    database = new JdbcDatabase(Objects.requireNonNull(server).newSchema());
  }

  @Override
  DataSource database() {
    return Objects.requireNonNull(database);
  }

  /** The owner holds locks that its successor needs, so the server terminates its session. */
  @Test
  void aStandbyReplacesAnOwnerThatIsPausedInATransaction() throws Exception {
    long last = bank.deposit("ann", 1, 2, 3);
    var armed = new AtomicBoolean();
    var paused = new CountDownLatch(1);
    var resumed = new CountDownLatch(1);
    Projection sleepy =
        Bank.BALANCES.on(
            Bank.Deposited.class,
            (event, db) -> {
              Bank.deposit(event, db);
              if (armed.compareAndSet(true, false)) {
                db.connection(); // Flushes the pending statements.
                paused.countDown();
                resumed.await();
              }
            });
    Options brief = QUICK.withLease(Duration.ofMillis(300));
    InstantSource stopped = InstantSource.fixed(Instant.EPOCH); // Prevents lease renewals.
    Projector first = Projector.of(bank.log, Bank.EVENTS, database(), brief, stopped);

    armed.set(true);
    try (var sleeper = first.async(sleepy)) {
      paused.await();
      try (var heir = projector().async(Bank.BALANCES)) {
        assertThat(heir.await(last, LONG)).as(heir.failure().toString()).isTrue();
        resumed.countDown();
        assertThat(heir.await(bank.deposit("ann", 4), LONG)).isTrue();
      }
      assertThat(sleeper.await(bank.deposit("ann", 5), LONG)).isTrue();
    }

    assertThat(Bank.shown(database())).isEqualTo(bank.expected());
  }

  /** A long read delays the swap, but later readers must not queue behind the swap. */
  @Test
  void aSwapWaitsForALongTransactionWithoutBlockingOtherReaders() throws Exception {
    Projector projector = projector();
    try (var running = projector.inline(Bank.BALANCES);
        Connection reader = database().getConnection()) {
      assertThat(running.await(bank.deposit("ann", 1), LONG)).isTrue();
      reader.setAutoCommit(false);
      assertThat(Bank.shown(reader)).hasSize(1);
      var filled = new CountDownLatch(1);
      var rebuild =
          new FutureTask<>(() -> {
            projector.rebuild(Bank.BALANCES, 1, _ -> filled.countDown());
            return true;
          });
      Thread.ofPlatform().start(rebuild);
      Await.until("the new tables are filled", () -> filled.getCount() == 0 || rebuild.isDone());
      for (int i = 0; i < 100; i++) {
        assertThat(Bank.shown(database())).isEqualTo(bank.expected());
      }
      assertThat(rebuild).isNotDone();
      reader.commit();
      rebuild.get();
      assertThat(Bank.shown(reader)).isEqualTo(bank.expected());
    }
  }
}
