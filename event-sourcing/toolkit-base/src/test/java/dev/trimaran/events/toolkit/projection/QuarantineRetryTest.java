package dev.trimaran.events.toolkit.projection;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.Selection;
import dev.trimaran.events.toolkit.projection.Bank.Deposited;
import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests retries of quarantined streams under faults. */
final class QuarantineRetryTest {

  private static final String STREAM = "account-bad";

  @TempDir private Path directory = Path.of("");
  private final Bank bank = new Bank();
  private final AtomicLong now = new AtomicLong(1_000_000);
  private final InstantSource clock = () -> Instant.ofEpochMilli(now.get());

  /** The fifth event, a deposit of 13, has failed; three more wait behind it. */
  @BeforeEach
  void quarantine() throws Exception {
    Projection unlucky =
        handling((event, db) -> {
          if (event.amount() == 13) {
            throw new IllegalStateException("unlucky");
          }
        });
    try (var running = projector(bank.log).inline(unlucky)) {
      long last = bank.deposit("bad", 1, 2, 3, 13, 4, 5, 6);
      ProjectionWorkers.awaitPassed(running, last);
    }
  }

  private static Projection handling(Handler<Deposited> first) {
    return Bank.BALANCES
        .independentStreams()
        .on(
            Deposited.class,
            (event, db) -> {
              first.on(event, db);
              Bank.deposit(event, db);
            });
  }

  private DataSource database() {
    return new JdbcDatabase(
        "jdbc:sqlite:" + directory.resolve("read-models.db") + "?synchronous=OFF");
  }

  private Projector projector(EventLog log) {
    return Projector.of(log, Bank.EVENTS, database(), ProjectionContract.QUICK, clock);
  }

  /** A lagging node, whose local reads return only the first events of a stream. */
  private EventLog lagging(int known) {
    return (EventLog)
        Proxy.newProxyInstance(
            EventLog.class.getClassLoader(),
            new Class<?>[] {EventLog.class},
            (proxy, method, arguments) -> {
              if (arguments[0] instanceof Read read
                  && read.selection() instanceof Selection.Stream
                  && !read.latest()) {
                Page page = bank.log.read(read);
                var seen = page.events().stream().filter(one -> one.revision() < known).toList();
                return new Page(seen, Math.max(read.from(), known), true, known - 1);
              }
              return method.invoke(bank.log, arguments);
            });
  }

  @Test
  void aRetryOnALaggingNodeAppliesAllQuarantinedEvents() throws Exception {
    projector(lagging(6)).retry(Bank.BALANCES, STREAM);

    assertThat(Bank.shown(database())).isEqualTo(bank.expected());
  }

  @Test
  void renewsTheLeaseDuringASlowRetry() {
    List<Long> left = new ArrayList<>();
    Projection slow =
        handling((event, db) -> {
          String lease = "SELECT lease_until_ms FROM trimaran_projections";
          left.add(db.query(lease, row -> row.getLong(1)).getFirst() - now.get());
          now.addAndGet(ProjectionContract.QUICK.lease().toMillis() / 2);
        });

    projector(bank.log).retry(slow, STREAM);

    assertThat(left).hasSize(4).allMatch(millis -> millis > 0);
  }

  @Test
  void onlyAFailedEventCanBeSkipped() throws Exception {
    Projection cutOff =
        handling((event, db) -> {
          if (event.amount() == 5) {
            throw new SQLException("the connection is gone", "08006");
          }
        });
    assertThatThrownBy(() -> projector(bank.log).skip(cutOff, STREAM))
        .hasMessageContaining("the connection is gone");

    assertThatThrownBy(() -> projector(bank.log).skip(Bank.BALANCES, STREAM))
        .isInstanceOf(ProjectionException.class)
        .hasMessageContaining("event 6 of account-bad has not failed");
    projector(bank.log).retry(Bank.BALANCES, STREAM);

    long all = 0;
    for (int amount : new int[] {1, 2, 3, 4, 5, 6}) {
      all = all * 3 + amount;
    }
    assertThat(Bank.shown(database())).containsEntry("bad", all);
  }

  // ---- streams that are deleted or truncated during the quarantine

  /** Appends more events and waits for the read model to catch up. */
  private void goOn(String account, long... amounts) throws Exception {
    try (var running = projector(bank.log).inline(Bank.BALANCES)) {
      ProjectionWorkers.awaitPassed(running, bank.deposit(account, amounts));
    }
  }

  private void retriedAsARebuildWould(Projection projection, Options options) throws Exception {
    Projector.of(bank.log, Bank.EVENTS, database(), options, clock).retry(projection, STREAM);
    assertThat(Bank.shown(database())).isEqualTo(bank.expected());
    assertThat(Projector.list(database()).getFirst().quarantined()).isEmpty();
    projector(bank.log).rebuild(Bank.BALANCES, 1, _ -> {});
    assertThat(Bank.shown(database())).isEqualTo(bank.expected());
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 100})
  void retriesTheQuarantinedEventsOfADeletedStream(int batch) throws Exception {
    goOn("good", 7, 8);
    bank.log.delete(STREAM, ExpectedRevision.ANY);
    goOn("good", 9);

    retriedAsARebuildWould(Bank.BALANCES, ProjectionContract.QUICK.withBatch(batch));
  }

  @ParameterizedTest
  @ValueSource(ints = {1, 2, 100})
  void retriesTheEventsOfARecreatedStreamInOrder(int batch) throws Exception {
    bank.log.delete(STREAM, ExpectedRevision.ANY);
    goOn("good", 7);
    goOn("bad", 8, 9);

    retriedAsARebuildWould(Bank.BALANCES, ProjectionContract.QUICK.withBatch(batch));
  }

  @ParameterizedTest
  @ValueSource(longs = {5, 7, 100})
  void retriesTheQuarantinedEventsOfATruncatedStream(long before) throws Exception {
    bank.log.truncate(STREAM, before);

    retriedAsARebuildWould(Bank.BALANCES, ProjectionContract.QUICK);
  }

  @Test
  void aRetryCompletesIfItsStreamIsDeletedConcurrently() throws Exception {
    Projection deleting =
        handling((event, db) -> {
          if (event.amount() == 4) {
            bank.log.delete(STREAM, ExpectedRevision.ANY);
          }
        });

    retriedAsARebuildWould(deleting, ProjectionContract.QUICK.withBatch(1));
  }

  private long leaseUntil() {
    try (Connection db = database().getConnection()) {
      String lease = "SELECT lease_until_ms FROM trimaran_projections";
      return Database.query(db, lease, row -> row.getLong(1)).getFirst();
    } catch (SQLException e) {
      throw new AssertionError(e);
    }
  }

  /** The events of one stream may be far apart in the global log. */
  @Test
  void renewsTheLeaseWhileScanningUnrelatedEvents() throws Exception {
    goOn("good", 1, 2, 3, 4, 5, 6, 7, 8);
    goOn("bad", 9);
    bank.log.delete(STREAM, ExpectedRevision.ANY);
    List<Long> left = new ArrayList<>();
    EventLog slow =
        FaultyLog.over(
            bank.log,
            () -> {
              now.addAndGet(ProjectionContract.QUICK.lease().toMillis() / 4);
              left.add(leaseUntil() - now.get());
            });

    Options options = ProjectionContract.QUICK.withBatch(1);
    Projector.of(slow, Bank.EVENTS, database(), options, clock).retry(Bank.BALANCES, STREAM);

    assertThat(left).hasSizeGreaterThan(8).allMatch(millis -> millis > 0);
    assertThat(Bank.shown(database())).isEqualTo(bank.expected());
  }
}
