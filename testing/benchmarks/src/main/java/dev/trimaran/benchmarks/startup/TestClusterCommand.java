package dev.trimaran.benchmarks.startup;

import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.benchmarks.harness.SuiteCommand;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.machine.CpuMeter;
import dev.trimaran.benchmarks.process.Executables;
import dev.trimaran.benchmarks.process.Launcher;
import dev.trimaran.benchmarks.report.Metric;
import dev.trimaran.benchmarks.report.Phase;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.cluster.ServerGroup;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code trimaran bench test-cluster}. */
@Command(
    name = "test-cluster",
    mixinStandardHelpOptions = true,
    description = {
      "Measures the first start of a three-node test cluster in a new JVM.",
      "Uses the jars that './build -DskipTests package' last built in each checkout. Programs:"
          + " trimaran, released."
    },
    footer = {"", "Example:", "  trimaran bench test-cluster --released ../old/trimaran"})
public final class TestClusterCommand extends SuiteCommand {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);
  private static final Row ROW = Row.of("three nodes", Metric.START_SECONDS);
  private static final List<String> MODULES =
      List.of(
          "testing/testcluster",
          "testing/linearizability",
          "platform/base",
          "packaging/server-jars");
  private static final List<String> MODULES_OF_0_3 = List.of("testcluster", "linearizability");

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
    return "The time to build and start a test cluster with all three systems, in a new JVM with"
        + " default settings.";
  }

  @Override
  protected Contender contender(String name) throws IOException {
    Launcher launcher = launcher(name);
    String version = launcher.version().replaceFirst("\\D*(\\S+).*", "$1");
    Path checkout = launcher.path().toRealPath().resolveSibling("");
    List<String> jars = new ArrayList<>();
    for (String module : version.startsWith("0.3.") ? MODULES_OF_0_3 : MODULES) {
      String file = "trimaran-" + Path.of(module).getFileName() + "-" + version + ".jar";
      Path jar = checkout.resolve(module, "target", file);
      if (!Files.exists(jar)) {
        throw new IOException(
            jar
                + " was not found; run ./build -DskipTests package in a checkout of 0.3.0 or later");
      }
      jars.add(jar.toString());
    }
    jars.add(Executables.location(FirstTestCluster.class));
    String classPath = String.join(File.pathSeparator, jars);
    return new Contender(launcher.version(), true, turn -> measure(classPath, turn));
  }

  private static void measure(String classPath, Turn turn) throws IOException {
    ServerGroup group = turn.newGroup();
    Path result = group.directory().resolve("seconds");
    CpuMeter meter = turn.startMeter();
    group.run(
        Program.of("test", List.of(Executables.java(), "-cp", classPath))
            .with(FirstTestCluster.class.getName(), result.toString()),
        TIMEOUT);
    turn.record(
        ROW,
        Phase.WARM,
        Map.of(
            Metric.START_SECONDS, Double.parseDouble(Files.readString(result)),
            Metric.FOREIGN, meter.read().foreignPercent()));
  }
}
