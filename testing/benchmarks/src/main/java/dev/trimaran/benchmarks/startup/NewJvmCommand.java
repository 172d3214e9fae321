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
import java.util.List;
import java.util.Map;

/**
 * A suite whose main class runs in a new JVM, and writes the seconds that it has measured to a
 * file.
 */
abstract class NewJvmCommand extends SuiteCommand {
  private static final Duration TIMEOUT = Duration.ofSeconds(90);

  private final Row row;
  private final Class<?> main;

  NewJvmCommand(String row, Class<?> main) {
    this.row = Row.of(row, Metric.START_SECONDS);
    this.main = main;
  }

  /** Returns the class path that an application would have. */
  abstract List<String> jars(Launcher launcher) throws IOException;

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
    return List.of(row);
  }

  @Override
  protected Contender contender(String name) throws IOException {
    Launcher launcher = launcher(name);
    String classPath =
        String.join(File.pathSeparator, jars(launcher))
            + File.pathSeparator
            + Executables.location(main);
    return new Contender(launcher.version(), true, turn -> measure(classPath, turn));
  }

  static String version(Launcher launcher) {
    return launcher.version().replaceFirst("\\D*(\\S+).*", "$1");
  }

  static String jar(Launcher launcher, String module) throws IOException {
    String file =
        "trimaran-"
            + module.replaceFirst("^(api|platform|testing|packaging)/", "").replace('/', '-')
            + "-"
            + version(launcher)
            + ".jar";
    Path jar = launcher.path().toRealPath().resolveSibling("").resolve(module, "target", file);
    if (!Files.exists(jar)) {
      throw new IOException(
          jar
              + " was not found; run ./build -DskipTests package in a checkout that has this module");
    }
    return jar.toString();
  }

  private void measure(String classPath, Turn turn) throws IOException {
    ServerGroup group = turn.newGroup();
    Path result = group.directory().resolve("seconds");
    CpuMeter meter = turn.startMeter();
    group.run(
        Program.of("test", List.of(Executables.java(), "-cp", classPath))
            .with(main.getName(), result.toString()),
        TIMEOUT);
    turn.record(
        row,
        Phase.WARM,
        Map.of(
            Metric.START_SECONDS, Double.parseDouble(Files.readString(result)),
            Metric.FOREIGN, meter.read().foreignPercent()));
  }
}
