package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.projection.Bank.Deposited;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.logging.Logger;
import javax.sql.DataSource;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ProjectionListenerTest {

  @TempDir private Path directory = Path.of("");

  private final Bank bank = new Bank();
  private final BlockingQueue<String> heard = new LinkedBlockingQueue<>();

  private final ProjectionListener listener =
      new ProjectionListener() {
        @Override
        public void progressed(String projection, int events, long behind, int quarantined) {
          heard.add(events + " events, " + behind + " behind, " + quarantined + " quarantined");
        }

        @Override
        public void failed(String projection, Throwable reason) {
          heard.add(projection + " failed: " + reason.getMessage());
        }

        @Override
        public void ended(String projection) {
          heard.add(projection + " ended");
          throw new IllegalStateException("a listener that fails stops nothing");
        }
      };

  private Projector projector(int batch) {
    DataSource database = new JdbcDatabase("jdbc:sqlite:" + directory.resolve("heard.db"));
    Options options = ProjectionContract.QUICK.withBatch(batch);
    return Projector.of(bank.log, Bank.EVENTS, database, options, InstantSource.system())
        .reportingTo(listener);
  }

  private List<String> drain() {
    List<String> all = new ArrayList<>();
    heard.drainTo(all);
    return all;
  }

  @Test
  void aProjectionReportsItsProgressAndLag() throws Exception {
    long last = bank.deposit("ann", 1, 2);
    try (var running = projector(1).inline(Bank.BALANCES)) {
      assertThat(running.await(last, ProjectionContract.LONG)).isTrue();
    }
    assertThat(drain())
        .containsExactly(
            "0 events, 3 behind, 0 quarantined", // before the first batch
            "1 events, 2 behind, 0 quarantined",
            "1 events, 1 behind, 0 quarantined",
            "1 events, 0 behind, 0 quarantined",
            "balances ended");
  }

  @Test
  void reportsAFailureAndItsQuarantinedStream() throws Exception {
    Projection broken =
        Bank.BALANCES.on(
            Deposited.class,
            (event, db) -> {
              throw new IllegalStateException("unlucky");
            });
    try (var running = projector(100).async(broken, 2)) {
      ProjectionWorkers.awaitPassed(running, bank.deposit("ann", 13));
      while (!heard.take().equals("balances failed: unlucky")) {}
      while (!heard.take().endsWith("1 quarantined")) {}
    }
    assertThat(drain()).endsWith("balances ended");
  }

  @Test
  void aFullDiskIsLoggedOnceAlthoughTheCheckpointCanBeRead() throws Exception {
    var attempts = new AtomicInteger();
    Projection full =
        Bank.BALANCES.on(
            Deposited.class,
            (event, db) -> {
              if (attempts.incrementAndGet() <= 3) {
                throw new SQLException("the disk is full", "53100", 13);
              }
            });
    var warnings = new AtomicInteger();
    Logger logger = Logger.getLogger(Projector.class.getName());
    logger.setFilter(entry -> {
      warnings.incrementAndGet();
      return false;
    });
    long last = bank.deposit("ann", 1);
    try (var running = projector(100).async(full, 1)) {
      assertThat(running.await(last, ProjectionContract.LONG)).isTrue();
      assertThat(warnings).hasValue(1);
    } finally {
      logger.setFilter(null);
    }
    assertThat(attempts).hasValue(4);
  }

  @Test
  void aLiveProjectionReportsItsProgress() throws Exception {
    Projection watch = Projection.named("watch").on(Deposited.class, (event, db) -> {});
    try (var _ = projector(100).live(watch)) {
      bank.deposit("ann", 1, 2);
      // A slow page is reported in parts.
      String report = "";
      int events = 0;
      while (events < 2) {
        report = heard.take();
        events += Character.digit(report.charAt(0), 10);
      }
      assertThat(events).isEqualTo(2);
      assertThat(report).endsWith(" events, 0 behind, 0 quarantined");
    }
    assertThat(drain()).endsWith("watch ended");
  }
}
