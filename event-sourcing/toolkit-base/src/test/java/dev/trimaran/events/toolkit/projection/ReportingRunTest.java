package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;

import dev.trimaran.events.toolkit.log.ForwardingEventLog;
import dev.trimaran.events.toolkit.log.ProjectionReport;
import dev.trimaran.events.toolkit.log.ProjectionReport.State;
import dev.trimaran.events.toolkit.projection.Bank.Deposited;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ReportingRunTest {

  @TempDir private Path directory = Path.of("");

  private final Bank bank = new Bank();
  private final BlockingQueue<ProjectionReport> heard = new LinkedBlockingQueue<>();

  private Projector projector(String file, Consumer<ProjectionReport> store) {
    var log =
        new ForwardingEventLog(bank.log) {
          @Override
          public void report(ProjectionReport report) {
            store.accept(report);
          }
        };
    var database = new JdbcDatabase("jdbc:sqlite:" + directory.resolve(file));
    Options options = Options.DEFAULT.withPoison(ProjectionContract.QUICK.poison());
    return Projector.of(log, Bank.EVENTS, database, options, InstantSource.system());
  }

  private void hear(String name, State state, long position, long quarantined) throws Exception {
    var wanted = new ProjectionReport(name, state, position, quarantined);
    while (!heard.take().equals(wanted)) {}
  }

  @Test
  @Tag("slow")
  void onlyTheOwnerReportsPositionQuarantineAndShutdown() throws Exception {
    Projection broken =
        Bank.BALANCES.on(
            Deposited.class,
            (event, db) -> {
              throw new IllegalStateException("unlucky");
            });
    long last = bank.deposit("ann", 13);
    List<ProjectionReport> ofStandby = new CopyOnWriteArrayList<>();
    try (var _ = projector("a.db", heard::add).async(broken, 2)) {
      hear("balances", State.RUNNING, last + 1, 1);
      try (var standby = projector("a.db", ofStandby::add).async(broken)) {
        ProjectionWorkers.awaitPassed(standby, last);
      }
    }
    hear("balances", State.STOPPED, last + 1, 1);
    assertThat(ofStandby).isEmpty();
  }

  @Test
  void reportsFailingAtThePositionOfAStop() throws Exception {
    Projection broken = Bank.BALANCES.on(Deposited.class, (event, db) -> db.update("no SQL"));
    long last = bank.deposit("ann", 13);
    try (var _ = projector("a.db", heard::add).async(broken)) {
      hear("balances", State.FAILING, last, 1);
    }
  }

  @Test
  void reportsFailingIfTheDatabaseIsUnavailable() throws Exception {
    try (var _ = projector("absent/a.db", heard::add).async(Bank.BALANCES)) {
      hear("balances", State.FAILING, -1, 0);
    }
  }

  @Test
  void aLiveProjectionReportsItsPosition() throws Exception {
    Projection watch = Projection.named("watch").on(Deposited.class, (event, db) -> {});
    try (var _ = projector("a.db", heard::add).live(watch)) {
      hear("watch", State.RUNNING, bank.deposit("ann", 1, 2) + 1, 0);
    }
  }

  @Test
  void aBlockedOrFailedReportDoesNotAffectTheProjection() throws Exception {
    var answered = new CompletableFuture<Boolean>();
    Consumer<ProjectionReport> store =
        report -> {
          heard.add(report);
          answered.join();
          throw new IllegalStateException("refused");
        };
    long last = bank.deposit("ann", 1);
    try (var running = projector("a.db", store).inline(Bank.BALANCES)) {
      assertThat(running.await(last, ProjectionContract.LONG)).isTrue();
      heard.take();
      last = bank.deposit("ann", 2);
      assertThat(running.await(last, ProjectionContract.LONG)).isTrue();
      answered.complete(true);
      hear("balances", State.RUNNING, last + 1, 0);
      assertThat(running.failure()).isEmpty();
    }
  }
}
