package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.worker.WorkerClock;
import dev.trimaran.events.toolkit.worker.WorkerRunner;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Projections into SQLite. */
final class SqliteProjectionTest extends FaultContract {

  @TempDir private Path directory = Path.of("");

  @Override
  DataSource database() {
    return new JdbcDatabase(
        "jdbc:sqlite:" + directory.resolve("read-models.db") + "?synchronous=OFF");
  }

  @Test
  void anEventInTheMiddleOfABatchTimesOutOnlyOnce() throws Exception {
    var calls = new AtomicInteger();
    // The timeout is longer than a test may run, so only the hanging call's clock jump reaches it.
    Duration timeout = Duration.ofMinutes(10);
    var clock =
        new WorkerClock(
            () -> WorkerClock.SYSTEM.nowMs() + calls.get() * timeout.toMillis(),
            InstantSource.system());
    Projection hanging =
        Projection.named("hanging")
            .independentStreams()
            .callTimeout(timeout)
            .onType(
                "Deposited",
                (event, db) -> {
                  if (event.stream().equals("account-slow")) {
                    calls.incrementAndGet();
                    new CountDownLatch(1).await();
                  }
                });
    bank.deposit("ann", new long[14]);
    bank.deposit("slow", 1);
    long last = bank.deposit("bob", 1);
    Options options = QUICK.withLease(timeout.multipliedBy(100));
    var projector = Projector.of(bank.log, Bank.EVENTS, database(), options, clock.wall());
    var runner = new WorkerRunner(ProjectionWorkers.of(projector, hanging, 1, clock));
    runner.start();
    try {
      assertThat(runner.await(core -> core.handledBefore() > last, LONG)).isTrue();
    } finally {
      runner.close(true);
    }
    assertThat(calls).hasValue(1);
    assertThat(Projector.list(database()).getFirst().quarantined())
        .extracting(Quarantined::stream)
        .contains("account-slow");
  }
}
