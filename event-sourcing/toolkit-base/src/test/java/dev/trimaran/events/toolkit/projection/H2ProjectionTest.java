package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.projection.Bank.Deposited;
import dev.trimaran.testsupport.Await;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.CountDownLatch;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Projections into H2, in a file that stays open between connections. */
@Tag("slow")
final class H2ProjectionTest extends FaultContract {

  @TempDir private Path directory = Path.of("");

  @Override
  DataSource database() {
    return new JdbcDatabase(
        "jdbc:h2:" + directory.resolve("read-models") + ";DB_CLOSE_DELAY=-1;LOCK_TIMEOUT=5000");
  }

  /** Events after a slow event are applied, but the reported position excludes them. */
  @Test
  void thePositionDoesNotPassTheFirstUnappliedEvent() throws Exception {
    var held = new CountDownLatch(1);
    var release = new CountDownLatch(1);
    Projection slow =
        Bank.BALANCES.on(
            Deposited.class,
            (event, db) -> {
              if (event.amount() == 13) {
                held.countDown();
                release.await();
              }
              Bank.deposit(event, db);
            });
    try (var running = projector().async(slow, 2)) {
      long first = bank.deposit("slow", 13);
      held.await();
      long last = 0;
      for (int account = 0; account < 20; account++) { // Some belong to the other worker.
        last = bank.deposit("quick-" + account, 1);
      }
      Await.until("the other worker commits", () -> !Bank.shown(database()).isEmpty());
      assertThat(Projector.list(database()).getFirst().position()).isLessThanOrEqualTo(first);
      release.countDown();
      assertThat(running.await(last, LONG)).isTrue();
      assertThat(Projector.list(database()).getFirst().position()).isGreaterThan(last);
      assertThat(Bank.shown(database())).isEqualTo(bank.expected());
    } finally {
      release.countDown();
    }
  }

  @Test
  void theDataSourcePassesCredentialsToTheDriver() throws SQLException {
    try (Connection db = database().getConnection()) {
      Dialect.execute(db, "CREATE USER ann PASSWORD 'secret' ADMIN");
    }
    try (Connection db = database().getConnection("ann", "secret")) {
      assertThat(db.getMetaData().getUserName()).isEqualTo("ANN");
    }
  }

  @AfterEach
  void shutDown() throws SQLException {
    try (Connection db = database().getConnection()) {
      Dialect.execute(db, "SHUTDOWN");
    }
  }
}
