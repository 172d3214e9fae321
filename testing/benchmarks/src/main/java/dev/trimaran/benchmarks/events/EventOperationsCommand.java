package dev.trimaran.benchmarks.events;

import dev.trimaran.base.Checks;
import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.benchmarks.harness.Reading;
import dev.trimaran.benchmarks.harness.Schedule;
import dev.trimaran.benchmarks.harness.ScheduleOptions;
import dev.trimaran.benchmarks.harness.SuiteCommand;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.process.Launcher;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Row;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran bench event-operations}. */
@Command(
    name = "event-operations",
    mixinStandardHelpOptions = true,
    description = {
      "Compares further operations of the event store with PostgreSQL.",
      "Measures large events, transactions, backward and filtered reads, and subscriptions. There is no"
          + " start-up period unless --first is given. Programs: trimaran, released, postgres."
    },
    footer = {"", "Example:", "  trimaran bench event-operations --rows backward,subscribers"})
public final class EventOperationsCommand extends SuiteCommand {

  private static final String POSTGRES = "postgres";

  @Mixin private final ScheduleOptions durations = new ScheduleOptions();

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

  private interface Work<T> {
    T run(OperationClient client) throws Exception;
  }

  @Override
  public List<String> programs() {
    return List.of(TRIMARAN, RELEASED, POSTGRES);
  }

  @Override
  protected List<String> competitors() {
    return List.of(POSTGRES);
  }

  private List<Operation> operations() {
    return Operation.ALL.stream()
        .filter(each -> only.stream().anyMatch(each.name()::contains))
        .toList();
  }

  private static Row row(Operation operation) {
    return Row.of(operation.name(), Metric.PER_SECOND);
  }

  @Override
  protected List<Row> rows() {
    List<String> names = Operation.ALL.stream().map(Operation::name).toList();
    for (String text : only) {
      Checks.argument(
          names.stream().anyMatch(name -> name.contains(text)),
          "no row contains \"" + text + "\"; the rows are: " + String.join("; ", names));
    }
    return operations().stream().map(EventOperationsCommand::row).toList();
  }

  @Override
  protected Schedule schedule() {
    return durations.schedule(isQuick(), 0.0, null);
  }

  @Override
  protected String method() {
    return "One node, one client, and events of 256 bytes. Throughput counts operations. An append for"
        + " subscribers ends when they have received its event. In PostgreSQL, a subscriber uses"
        + " LISTEN and then selects the new rows, and catches up with a cursor.";
  }

  @Override
  protected Contender contender(String name) throws IOException {
    if (name.equals(POSTGRES)) {
      Path binaries =
          postgres.isEmpty() ? PostgresSystem.newest() : Path.of(postgres).toAbsolutePath();
      // The JDBC driver needs a warm-up, like the clients of Trimaran.
      return new Contender(
          PostgresSystem.version(binaries), true, turn -> runPostgres(turn, binaries));
    }
    Launcher launcher = launcher(name);
    return new Contender(launcher.version(), true, turn -> runTrimaran(turn, launcher));
  }

  private void runPostgres(Turn turn, Path binaries) throws IOException, InterruptedException {
    var servers = new PostgresServers(binaries, turn.newGroup());
    try {
      servers.start(PostgresEvents.SCHEMA, 0);
      turn.markReady();
      fill(() -> new PostgresOperations(servers));
      servers.finishLoading();
      measure(turn, () -> new PostgresOperations(servers));
    } finally {
      servers.stop();
    }
  }

  private void runTrimaran(Turn turn, Launcher launcher) throws IOException, InterruptedException {
    try (var system =
        new TrimaranSystem(turn.newGroup(), launcher, 1, false, new EventData(0, 0))) {
      system.start();
      turn.markReady();
      fill(() -> new TrimaranOperations(system));
      measure(turn, () -> new TrimaranOperations(system));
    }
  }

  private static void fill(Callable<OperationClient> clients)
      throws IOException, InterruptedException {
    withClient(
        clients,
        client -> {
          client.fill();
          return true;
        });
  }

  private void measure(Turn turn, Callable<OperationClient> clients)
      throws IOException, InterruptedException {
    turn.measure(
        operations(),
        EventOperationsCommand::row,
        (operation, ramp, window, probe) ->
            Reading.of(
                withClient(clients, client -> client.measure(operation, ramp, window, probe)), 1));
  }

  private static <T> T withClient(Callable<OperationClient> clients, Work<T> work)
      throws IOException, InterruptedException {
    try (OperationClient client = clients.call()) {
      return work.run(client);
    } catch (InterruptedException e) {
      throw e;
    } catch (Exception e) {
      throw new IOException(e.getMessage(), e);
    }
  }
}
