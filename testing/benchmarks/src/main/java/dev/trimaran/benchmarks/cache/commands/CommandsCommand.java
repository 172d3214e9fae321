package dev.trimaran.benchmarks.cache.commands;

import dev.trimaran.base.Checks;
import dev.trimaran.benchmarks.cache.commands.CommandRows.Workload;
import dev.trimaran.benchmarks.cache.server.CacheProgram;
import dev.trimaran.benchmarks.cache.server.CacheSuiteCommand;
import dev.trimaran.benchmarks.cache.server.RunningCache;
import dev.trimaran.benchmarks.harness.Reading;
import dev.trimaran.benchmarks.harness.Schedule;
import dev.trimaran.benchmarks.harness.ScheduleOptions;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.chaos.process.resp.RespClient;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code trimaran bench commands}. */
@Command(
    name = "commands",
    mixinStandardHelpOptions = true,
    description = {
      "Compares many kinds of cache commands with Valkey or Redis.",
      "One connection sends pipelines, so the results show the cost of the commands themselves. This"
          + " suite has no start-up period unless --first sets one. Programs: trimaran, released,"
          + " valkey, redis."
    },
    footer = {"", "Example:", "  trimaran bench commands --rows GET,ZRANGE --seconds 1"})
public final class CommandsCommand extends CacheSuiteCommand {

  @Mixin private final ScheduleOptions durations = new ScheduleOptions();

  @Option(
      names = "--rows",
      paramLabel = "COMMAND",
      split = ",",
      description = "Comma-separated list of the commands to measure, such as GET (default: all).")
  private List<String> commands = List.of();

  private List<Workload> selected(CommandRows rows) {
    List<String> known = rows.all().stream().map(CommandsCommand::command).distinct().toList();
    List<String> wanted = commands.stream().map(name -> name.toUpperCase(Locale.ROOT)).toList();
    for (String name : wanted) {
      Checks.argument(
          known.contains(name),
          "unknown row " + name + "; choose from " + String.join(", ", known));
    }
    return rows.all().stream()
        .filter(each -> wanted.isEmpty() || wanted.contains(command(each)))
        .toList();
  }

  private static String command(Workload workload) {
    return workload.name().split(" ", 2)[0];
  }

  @Override
  protected List<Row> rows() {
    return selected(new CommandRows()).stream().map(Workload::row).toList();
  }

  @Override
  protected Schedule schedule() {
    return durations.schedule(isQuick(), 0.0, 0.05);
  }

  @Override
  protected String method() {
    return "One connection repeats a pipeline of up to 200 requests, on "
        + Row.count(CommandRows.SIZE, "key")
        + " and on collections with as many elements.";
  }

  @Override
  protected void measure(CacheProgram program, Turn turn) throws IOException, InterruptedException {
    RunningCache server = RunningCache.start(program, turn.newGroup());
    turn.markReady();
    var rows = new CommandRows();
    try (var pipeline = new Pipeline(server.address());
        var client = new RespClient(server.address())) {
      rows.load(pipeline);
      turn.measure(
          selected(rows),
          Workload::row,
          (workload, ramp, window, probe) -> {
            ByteBuffer batch = workload.batch();
            repeat(pipeline, batch, ramp);
            probe.opened();
            double perSecond = workload.depth() * repeat(pipeline, batch, window);
            probe.closed();
            // The pipeline does not parse replies, and an error would be faster than a result.
            if (!client.call("INFO", "stats").contains("total_error_replies:0")) {
              throw new IOException(
                  workload.name() + " failed: " + client.call("INFO", "errorstats"));
            }
            return new Reading(perSecond, Double.NaN, Double.NaN, 0, "");
          });
    }
  }

  /** Sends a batch until the time has passed, and returns the batches per second. */
  private static double repeat(Pipeline pipeline, ByteBuffer batch, Duration time)
      throws IOException {
    long start = System.nanoTime();
    long batches = 0;
    long elapsed;
    do {
      pipeline.send(batch);
      batches++;
      elapsed = System.nanoTime() - start;
    } while (elapsed < time.toNanos());
    return batches * 1e9 / elapsed;
  }
}
