package dev.trimaran.benchmarks.events;

import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.benchmarks.harness.Schedule;
import dev.trimaran.benchmarks.harness.ScheduleOptions;
import dev.trimaran.benchmarks.harness.SuiteCommand;
import dev.trimaran.benchmarks.process.Launcher;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Row;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran bench workers}. */
@Command(
    name = "workers",
    mixinStandardHelpOptions = true,
    description = {
      "Measures handlers and process managers that call a slow service.",
      "The log is in PostgreSQL, and each call takes 50 ms. There is no start-up period unless --first"
          + " is given. Programs: trimaran, released, ceiling (threads that only make the calls)."
    },
    footer = {"", "Example:", "  trimaran bench workers --concurrency 1,64"})
public final class WorkersCommand extends SuiteCommand {

  private static final String CEILING = "ceiling";
  private static final Duration CALL = Duration.ofMillis(50);
  private static final int MAX_CONCURRENCY = 256;

  @Mixin private final ScheduleOptions durations = new ScheduleOptions();

  @Option(
      names = "--concurrency",
      paramLabel = "N",
      split = ",",
      description = "Comma-separated list of the numbers of concurrent calls (default: 64).")
  private List<Integer> concurrency = List.of(64);

  @Option(
      names = "--postgres",
      paramLabel = "DIR",
      description = "Directory of the PostgreSQL executables (default: the newest version).")
  private String postgres = "";

  @Override
  public List<String> programs() {
    return List.of(TRIMARAN, RELEASED, CEILING);
  }

  @Override
  protected List<String> competitors() {
    return List.of(CEILING);
  }

  private List<WorkerLoad> workloads() {
    return Stream.of(WorkerLoad.Kind.values())
        .flatMap(kind -> concurrency.stream().map(count -> new WorkerLoad(kind, count, CALL)))
        .toList();
  }

  private static Row row(WorkerLoad load) {
    String worker = load.kind() == WorkerLoad.Kind.HANDLER ? "handler" : "process manager";
    return Row.of(worker + ", concurrency " + load.concurrency(), Metric.PER_SECOND);
  }

  @Override
  protected List<Row> rows() {
    requireRange("--concurrency", concurrency, 1, MAX_CONCURRENCY);
    return workloads().stream().map(WorkersCommand::row).toList();
  }

  @Override
  protected Schedule schedule() {
    return durations.schedule(isQuick(), 0.0, 0.5);
  }

  @Override
  protected String method() {
    return "A worker with a pool of 10 connections catches up on one event per stream, and makes one"
        + " call of 50 ms for each. A process stores one step, and sends one command, which makes"
        + " the call and appends one event. Throughput counts calls.";
  }

  @Override
  protected Contender contender(String name) throws IOException {
    if (name.equals(CEILING)) {
      return new Contender(
          "plain threads",
          false,
          turn -> turn.measure(workloads(), WorkersCommand::row, WorkerLoad::ceiling));
    }
    Path binaries =
        postgres.isEmpty() ? PostgresSystem.newest() : Path.of(postgres).toAbsolutePath();
    Launcher launcher = launcher(name);
    Toolkit toolkit = Toolkit.load(launcher.classPath());
    return new Contender(
        launcher.version() + " on " + PostgresSystem.version(binaries),
        true,
        turn -> {
          if (!toolkit.hasConcurrency()) {
            turn.note("has no concurrency setting, so it makes one call at a time");
          }
          var servers = new PostgresServers(binaries, turn.newGroup());
          try {
            servers.start(toolkit.schemaSql(), 0);
            turn.markReady();
            turn.measure(
                workloads(),
                WorkersCommand::row,
                (load, ramp, window, probe) -> load.run(toolkit, servers, ramp, window, probe));
          } finally {
            servers.stop();
          }
        });
  }
}
