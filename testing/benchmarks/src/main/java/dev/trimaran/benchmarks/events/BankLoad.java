package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.harness.Reading;
import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Row;
import java.io.IOException;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.LongAdder;
import javax.sql.DataSource;

/** One row of {@link ToolkitCommand}. */
record BankLoad(Kind kind, int threads, int delayMicros) {

  static final String SCHEMA = "CREATE TABLE receipts (account text);";

  enum Kind {
    COMMAND("command with an ID"),
    TRANSACTION("command in the application's transaction"),
    CATCH_UP("a projection catches up"),
    VISIBLE("command, until the read model shows it (jdbc: in the same transaction)");

    private final String title;

    Kind(String title) {
      this.title = title;
    }
  }

  /** A program whose log has been filled. Its pool reports to {@code trips}. */
  record Target(Bank bank, DataSource pool, RoundTrips trips, int filledEvents) {}

  Row row() {
    return Row.of(
        kind.title
            + (kind == Kind.CATCH_UP ? "" : ", " + Row.count(threads, "thread"))
            + (delayMicros == 0 ? "" : ", delay " + delayMicros + " us"),
        Metric.PER_SECOND,
        Metric.ROUND_TRIPS);
  }

  Reading run(Target target, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws IOException, InterruptedException {
    target.trips.setDelay(Duration.ofNanos(1_000L * delayMicros));
    Runnable stop = kind == Kind.VISIBLE ? target.bank.startBalances() : () -> {};
    try {
      return kind == Kind.CATCH_UP ? catchUp(target, probe) : send(target, ramp, window, probe);
    } catch (SQLException e) {
      throw new IOException(e.getMessage(), e);
    } finally {
      stop.run();
    }
  }

  private static Reading catchUp(Target target, LoadGenerator.Probe probe)
      throws SQLException, InterruptedException {
    long trips = target.trips.count();
    probe.opened();
    long start = System.nanoTime();
    target.bank.catchUp();
    double perSecond = target.filledEvents * 1e9 / (double) (System.nanoTime() - start);
    probe.closed();
    double each = 1e3 * (double) (target.trips.count() - trips) / target.filledEvents;
    return new Reading(perSecond, Double.NaN, Double.NaN, 0, "", target.filledEvents, each);
  }

  private Reading send(Target target, Duration ramp, Duration window, LoadGenerator.Probe probe)
      throws InterruptedException {
    var commands = new LongAdder();
    List<ClosedLoop.Call> calls = new ArrayList<>();
    for (int i = 0; i < threads; i++) {
      String prefix = "account-" + UUID.randomUUID().toString().substring(0, Long.BYTES) + "-";
      var own = new LongAdder();
      calls.add(() -> {
        send(target, prefix + own.sum() / Bank.ACCOUNT_EVENTS);
        own.increment();
        commands.increment();
        return true;
      });
    }
    long trips = target.trips.count();
    return Reading.of(new ClosedLoop().run(calls, ramp, window, probe), 1)
        .withRoundTrips((double) (target.trips.count() - trips) / (double) commands.sum());
  }

  private void send(Target target, String account) throws SQLException, InterruptedException {
    if (kind == Kind.COMMAND) {
      target.bank.withdraw(account);
    } else if (kind == Kind.VISIBLE) {
      target.bank.depositVisibly(account);
    } else {
      try (Connection db = target.pool.getConnection();
          PreparedStatement receipt = db.prepareStatement("INSERT INTO receipts VALUES (?)")) {
        db.setAutoCommit(false);
        receipt.setString(1, account);
        receipt.execute();
        target.bank.withdraw(db, account);
        db.commit();
      }
    }
  }
}
