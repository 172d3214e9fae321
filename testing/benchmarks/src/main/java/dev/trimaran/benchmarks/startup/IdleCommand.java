package dev.trimaran.benchmarks.startup;

import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.benchmarks.harness.SuiteCommand;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.machine.CompilerMeter;
import dev.trimaran.benchmarks.machine.CpuMeter;
import dev.trimaran.benchmarks.machine.CpuReading;
import dev.trimaran.benchmarks.process.Launcher;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Phase;
import dev.trimaran.benchmarks.report.Row;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trimaran bench idle}. */
@Command(
    name = "idle",
    mixinStandardHelpOptions = true,
    description =
        "Measures the CPU use of a node that receives no requests. Programs: trimaran, released.",
    footer = {"", "Example:", "  trimaran bench idle --released ../old/trimaran"})
public final class IdleCommand extends SuiteCommand {
  private static final Row ROW = Row.of("one of three nodes", Metric.SERVER_PERCENT);

  @Option(
      names = "--rest",
      paramLabel = "SECONDS",
      description = "Time between the start of the cluster and the measurement (default: 30).")
  private int restSeconds = 30;

  @Option(
      names = "--window",
      paramLabel = "SECONDS",
      description = "Duration of the measurement (default: 20).")
  private int windowSeconds = 20;

  @Override
  public List<String> programs() {
    return List.of(TRIMARAN, RELEASED);
  }

  @Override
  protected List<String> competitors() {
    return List.of();
  }

  @Override
  protected List<Row> rows() {
    requireRange("--rest", List.of(restSeconds), 0, 3600);
    requireRange("--window", List.of(windowSeconds), 1, 3600);
    return List.of(ROW);
  }

  @Override
  protected String method() {
    return "The CPU use per node of `trimaran up --cache-shards 256`, in percent of one core and"
        + " including the JIT compiler, over %s s after a rest of %s s."
            .formatted(windowSeconds, restSeconds);
  }

  @Override
  protected Contender contender(String name) throws IOException {
    Launcher launcher = launcher(name);
    return new Contender(launcher.version(), true, turn -> measure(launcher, turn));
  }

  private void measure(Launcher launcher, Turn turn) throws IOException, InterruptedException {
    try (var cluster = new UpCluster(launcher, turn.newGroup())) {
      cluster.start("--cache-shards", "256");
      TimeUnit.SECONDS.sleep(restSeconds);
      var compilers = new CompilerMeter(cluster.pids());
      var meter = new CpuMeter(cluster::pids);
      TimeUnit.SECONDS.sleep(windowSeconds);
      CpuReading cpu = meter.read();
      cluster.checkRunning();
      turn.record(
          ROW,
          Phase.WARM,
          Map.of(
              Metric.SERVER_PERCENT, 100 * cpu.servers() / cpu.wall() / UpCluster.NODES,
              Metric.COMPILER, compilers.percent() / UpCluster.NODES,
              Metric.FOREIGN, cpu.foreignPercent()));
    }
  }
}
