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
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import dev.trimaran.io.loopback.FreePorts;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import picocli.CommandLine.Command;

/** {@code trimaran bench up}. */
@Command(
    name = "up",
    mixinStandardHelpOptions = true,
    description =
        "Measures how long 'trimaran up' takes to start three nodes. Programs: trimaran, released.",
    footer = {"", "Example:", "  trimaran bench up --released ../old/trimaran"})
public final class UpCommand extends SuiteCommand {

  private static final int NODES = 3;
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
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
    ServerGroup group = turn.newGroup();
    Path cluster = group.directory().resolve("cluster");
    Program up =
        launcher
            .command("up")
            .with("--dir", cluster.toString(), "--port-base", "" + FreePorts.pickBase());
    // The nodes outlive the command that starts them, so the group cannot kill them.
    var killer = new Thread(() -> kill(cluster));
    Runtime.getRuntime().addShutdownHook(killer);
    try {
      var meter = new CpuMeter(() -> nodes(cluster).stream().map(ProcessHandle::pid).toList());
      group.run(up, TIMEOUT);
      CpuReading cpu = meter.read();
      if (nodes(cluster).size() != NODES) {
        throw new IOException("up has exited, but " + nodes(cluster).size() + " nodes are running");
      }
      turn.record(
          ROW,
          Phase.WARM,
          Map.of(
              Metric.START_SECONDS, cpu.wall(),
              Metric.NODE_CPU_SECONDS, cpu.servers() / NODES,
              Metric.FOREIGN, cpu.foreignPercent()));
    } finally {
      kill(cluster);
      Runtime.getRuntime().removeShutdownHook(killer);
    }
  }

  /** Returns the running nodes, whose process IDs {@code up} writes into their directories. */
  private static List<ProcessHandle> nodes(Path cluster) {
    List<ProcessHandle> nodes = new ArrayList<>();
    for (int node = 1; node <= NODES; node++) {
      Path file = cluster.resolve("n" + node).resolve("process");
      try (Stream<String> lines = Files.exists(file) ? Files.lines(file) : Stream.empty()) {
        lines.findFirst().map(Long::parseLong).flatMap(ProcessHandle::of).ifPresent(nodes::add);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
    return nodes;
  }

  private static void kill(Path cluster) {
    List<ProcessHandle> nodes = nodes(cluster);
    nodes.forEach(ProcessHandle::destroyForcibly);
    // The wait is short, because a killed orphan counts as alive until init has reaped it.
    CompletableFuture.allOf(
            nodes.stream().map(ProcessHandle::onExit).toArray(CompletableFuture<?>[]::new))
        .completeOnTimeout(null, 500, TimeUnit.MILLISECONDS)
        .join();
  }
}
