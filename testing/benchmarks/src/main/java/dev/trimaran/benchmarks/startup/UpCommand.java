package dev.trimaran.benchmarks.startup;

import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.benchmarks.harness.SuiteCommand;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.machine.CpuMeter;
import dev.trimaran.benchmarks.machine.CpuReading;
import dev.trimaran.benchmarks.process.Launcher;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Phase;
import dev.trimaran.benchmarks.report.Row;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code trimaran bench up}. */
@Command(
    name = "up",
    mixinStandardHelpOptions = true,
    description =
        "Measures how long 'trimaran up' takes to start three nodes. Programs: trimaran, released.",
    footer = {"", "Example:", "  trimaran bench up --released ../old/trimaran"})
public final class UpCommand extends SuiteCommand {

  private static final Row ROW =
      Row.of("three nodes", Metric.START_SECONDS, Metric.NODE_CPU_SECONDS);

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
    return List.of(ROW);
  }

  @Override
  protected String method() {
    return "The time from starting `trimaran up` in an empty directory until it exits, and the CPU"
        + " time that each node has used by then.";
  }

  @Override
  protected Contender contender(String name) throws IOException {
    Launcher launcher = launcher(name);
    return new Contender(launcher.version(), true, turn -> measure(launcher, turn));
  }

  private static void measure(Launcher launcher, Turn turn) throws IOException {
    try (var cluster = new UpCluster(launcher, turn.newGroup())) {
      var meter = new CpuMeter(cluster::pids);
      cluster.start();
      CpuReading cpu = meter.read();
      cluster.checkRunning();
      turn.record(
          ROW,
          Phase.WARM,
          Map.of(
              Metric.START_SECONDS, cpu.wall(),
              Metric.NODE_CPU_SECONDS, cpu.servers() / UpCluster.NODES,
              Metric.FOREIGN, cpu.foreignPercent()));
    }
  }
}
