package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.time.Duration;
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
    Projection hanging =
        Projection.named("hanging")
            .callTimeout(Duration.ofMillis(300))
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
    try (var running = projector().async(hanging)) {
      assertThat(running.await(last, LONG)).isTrue();
    }
    assertThat(calls).hasValue(1);
    assertThat(Projector.list(database()).getFirst().quarantined())
        .extracting(Quarantined::stream)
        .contains("account-slow");
  }
}
