package dev.trimaran.benchmarks.events;

import com.zaxxer.hikari.HikariDataSource;
import dev.trimaran.base.Checks;
import dev.trimaran.benchmarks.events.BankLoad.Kind;
import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.benchmarks.harness.Schedule;
import dev.trimaran.benchmarks.harness.ScheduleOptions;
import dev.trimaran.benchmarks.harness.SuiteCommand;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.process.Launcher;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.remote.RemoteEventLog;
import java.io.IOException;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import javax.sql.DataSource;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran bench toolkit}. */
@Command(
    name = "toolkit",
    mixinStandardHelpOptions = true,
    description = {
      "Compares the toolkit's commands and read models with code written by hand.",
      "There is no start-up period unless --first is given. Programs: trimaran (the log is in"
          + " PostgreSQL), trimaran-store (the log is in an event store of one node), released, jdbc"
          + " (plain JDBC on a plain table)."
    },
    footer = {"", "Example:", "  trimaran bench toolkit --delay 1000 --threads 32"})
public final class ToolkitCommand extends SuiteCommand {

  private static final String STORE = "trimaran-store";
  private static final String JDBC = "jdbc";
  private static final int MAX_THREADS = 256;
  private static final int MAX_DELAY_MICROS = 100_000;

  /** The connections of a projection, its lease and its listener. */
  private static final int SPARE_CONNECTIONS = 8;

  @Mixin private final ScheduleOptions durations = new ScheduleOptions();

  @Option(
      names = "--threads",
      paramLabel = "N",
      split = ",",
      description = "Comma-separated list of the numbers of threads (default: 1,32).")
  private List<Integer> threads = List.of(1, 32);

  @Option(
      names = "--delay",
      paramLabel = "MICROS",
      split = ",",
      description =
          "Comma-separated list of the microseconds that each round trip is delayed (default: 0,1000).")
  private List<Integer> delays = List.of(0, 1000);

  @Option(
      names = "--rows",
      paramLabel = "TEXT",
      split = ",",
      description = "Measure only the rows whose name contains one of these comma-separated texts.")
  private List<String> only = List.of("");

  @Option(
      names = "--postgres",
      paramLabel = "DIR",
      description = "Directory of the PostgreSQL executables (default: the newest version).")
  private String postgres = "";

  /** Opens a program's application, and measures it. */
  private interface Program {
    void run(Run run) throws IOException, InterruptedException, SQLException;
  }

  @Override
  public List<String> programs() {
    return List.of(TRIMARAN, STORE, RELEASED, JDBC);
  }

  @Override
  protected List<String> competitors() {
    return List.of(JDBC, STORE);
  }

  private List<BankLoad> workloads() {
    List<BankLoad> all = new ArrayList<>();
    for (int delay : delays) {
      for (Kind kind : Kind.values()) {
        for (int count : kind == Kind.CATCH_UP ? List.of(1) : threads) {
          all.add(new BankLoad(kind, count, delay));
        }
      }
    }
    all.removeIf(load -> only.stream().noneMatch(load.row().name()::contains));
    return all;
  }

  @Override
  protected List<Row> rows() {
    requireRange("--threads", threads, 1, MAX_THREADS);
    requireRange("--delay", delays, 0, MAX_DELAY_MICROS);
    List<Row> rows = workloads().stream().map(BankLoad::row).toList();
    for (String text : only) {
      Checks.argument(
          rows.stream().anyMatch(row -> row.name().contains(text)),
          "no row contains \""
              + text
              + "\"; try \"an ID\", \"application\", \"catches\" or \"shows\"");
    }
    return rows;
  }

  @Override
  protected Schedule schedule() {
    return durations.schedule(isQuick(), 0.0, null);
  }

  private int filledEvents() {
    return isQuick() ? 10_000 : 200_000;
  }

  @Override
  protected String method() {
    return "A command reads a stream of up to 19 events, and appends one. A transaction also inserts"
        + " one row. A new projection catches up on "
        + Row.count(filledEvents(), "event")
        + ", with one upsert for each. Projections are asynchronous, and their tables are in"
        + " PostgreSQL. Round trips are statements, commits and calls of the event store, for each"
        + " command or for 1,000 events. Each thread has a connection.";
  }

  @Override
  protected Contender contender(String name) throws IOException {
    Path binaries =
        postgres.isEmpty() ? PostgresSystem.newest() : Path.of(postgres).toAbsolutePath();
    String database = PostgresSystem.version(binaries);
    if (name.equals(JDBC)) {
      return contender(
          database, binaries, JdbcBank.SCHEMA, run -> run.measure(new JdbcBank(run.pool), true));
    }
    Launcher launcher = launcher(name);
    if (name.equals(STORE)) {
      return contender(
          launcher.version() + " with read models in " + database,
          binaries,
          "",
          run -> runOnStore(run, launcher));
    }
    Toolkit toolkit = Toolkit.load(launcher.classPath());
    return contender(
        launcher.version() + " on " + database,
        binaries,
        toolkit.schemaSql(),
        run -> {
          toolkit.open(run.pool);
          try {
            run.measure(toolkit.bank(run.pool), true);
          } finally {
            toolkit.close();
          }
        });
  }

  private static void runOnStore(Run run, Launcher launcher)
      throws IOException, InterruptedException, SQLException {
    try (var store =
        new TrimaranSystem(run.servers.group(), launcher, 1, false, new EventData(0, 0))) {
      store.start();
      try (EventLog log = RemoteEventLog.connect(store.leader())) {
        run.measure(new ToolkitBank(run.trips.wrap(log, EventLog.class), run.pool), false);
      }
    }
  }

  private Contender contender(String version, Path binaries, String schema, Program program) {
    return new Contender(
        version,
        true,
        turn -> {
          var servers = new PostgresServers(binaries, turn.newGroup());
          try (var pool = new HikariDataSource()) {
            servers.start(BankLoad.SCHEMA + schema, 0);
            pool.setJdbcUrl(servers.url());
            pool.setMaximumPoolSize(threads.stream().reduce(1, Math::max) + SPARE_CONNECTIONS);
            program.run(new Run(turn, servers, pool));
          } catch (SQLException e) {
            throw new IOException(e.getMessage(), e);
          } finally {
            servers.stop();
          }
        });
  }

  private final class Run {
    private final Turn turn;
    private final PostgresServers servers;
    private final RoundTrips trips = new RoundTrips();
    private final DataSource pool;

    Run(Turn turn, PostgresServers servers, DataSource source) {
      this.turn = turn;
      this.servers = servers;
      this.pool = trips.wrap(source, DataSource.class);
    }

    void measure(Bank bank, boolean hasTransactions)
        throws IOException, InterruptedException, SQLException {
      bank.fill(filledEvents() / Bank.ACCOUNT_EVENTS);
      servers.finishLoading();
      turn.markReady();
      var target = new BankLoad.Target(bank, pool, trips, filledEvents());
      turn.measure(
          workloads().stream()
              .filter(load -> hasTransactions || load.kind() != Kind.TRANSACTION)
              .toList(),
          BankLoad::row,
          (load, ramp, window, probe) -> load.run(target, ramp, window, probe));
    }
  }
}
