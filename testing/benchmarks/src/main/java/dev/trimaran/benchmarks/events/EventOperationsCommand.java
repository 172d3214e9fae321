package dev.trimaran.benchmarks.events;

import dev.trimaran.base.Checks;
import dev.trimaran.benchmarks.events.Operation.History;
import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.benchmarks.harness.Reading;
import dev.trimaran.benchmarks.harness.Schedule;
import dev.trimaran.benchmarks.harness.ScheduleOptions;
import dev.trimaran.benchmarks.harness.SuiteCommand;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.benchmarks.process.Launcher;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Row;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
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
  private static final String TYPE = "benchmark";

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

  private int runs;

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
      return new Contender(
          PostgresSystem.version(binaries), false, turn -> runPostgres(turn, binaries));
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
    int gap = History.LONG.events / History.SPARSE.events;
    withClient(
        clients,
        client -> {
          for (long i = 0; i < History.SPARSE.events; i++) {
            extend(client, History.LONG, i * gap, gap);
            extend(client, History.SPARSE, i, 1);
          }
          for (long i = 0; i < History.LARGE.events; i++) {
            extend(client, History.LARGE, i, 1);
          }
          return true;
        });
  }

  private static void extend(OperationClient client, History history, long length, int events)
      throws Exception {
    client.append(List.of(history.stream), length, history.type, events, data(history.dataBytes));
  }

  private void measure(Turn turn, Callable<OperationClient> clients)
      throws IOException, InterruptedException {
    Turn.Load<Operation> load =
        (operation, ramp, window, probe) -> {
          Work<LoadResult> work =
              client ->
                  operation instanceof Operation.Read read
                      ? client.measure(read, ramp, window, probe)
                      : new ClosedLoop().run(List.of(call(client, operation)), ramp, window, probe);
          return Reading.of(withClient(clients, work), 1);
        };
    turn.measure(operations(), EventOperationsCommand::row, load);
  }

  private ClosedLoop.Call call(OperationClient client, Operation operation) throws Exception {
    return switch (operation) {
      case Operation.Read _ ->
          throw new IllegalArgumentException("the client measures reads itself");
      case Operation.CatchUp _ -> () -> client.catchUp(History.LONG);
      case Operation.Append append -> appends(client, append);
      case Operation.Deliver deliver -> deliveries(client, deliver);
    };
  }

  private ClosedLoop.Call appends(OperationClient client, Operation.Append append) {
    List<String> streams = newStreams(append.streams());
    byte[] data = data(append.dataBytes());
    var length = new AtomicInteger();
    return () -> {
      client.append(streams, length.getAndAdd(append.events()), TYPE, append.events(), data);
      return true;
    };
  }

  private ClosedLoop.Call deliveries(OperationClient client, Operation.Deliver deliver)
      throws Exception {
    List<String> streams = newStreams(deliver.streams());
    var received = new Semaphore(0);
    int perConnection = deliver.subscribers() / deliver.connections();
    for (int first = 0; first < deliver.subscribers(); first += perConnection) {
      IntStream subscribers = IntStream.range(first, first + perConnection);
      client.subscribe(
          subscribers.mapToObj(i -> streams.get(i % streams.size())).toList(), received);
    }
    byte[] data = data(History.LONG.dataBytes);
    var appended = new AtomicInteger();
    return () -> {
      int number = appended.getAndIncrement();
      client.append(
          List.of(streams.get(number % streams.size())), number / streams.size(), TYPE, 1, data);
      return received.tryAcquire(
          deliver.subscribers() / streams.size(),
          OperationClient.TIMEOUT_SECONDS,
          TimeUnit.SECONDS);
    };
  }

  private List<String> newStreams(int count) {
    runs++;
    return IntStream.range(0, count).mapToObj(i -> RequestFields.stream("run" + runs, i)).toList();
  }

  /** The data is random, so that PostgreSQL cannot compress it. */
  private static byte[] data(int bytes) {
    byte[] data = new byte[bytes];
    new SplittableRandom(49).nextBytes(data);
    return data;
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
