package dev.trimaran.benchmarks.kv;

import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.benchmarks.harness.SuiteCommand;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.load.KeySpace;
import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.load.LoadResult;
import dev.trimaran.benchmarks.load.LoadShape;
import dev.trimaran.benchmarks.load.Puts;
import dev.trimaran.benchmarks.process.Executables;
import dev.trimaran.benchmarks.process.Launcher;
import dev.trimaran.chaos.process.cluster.Program;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import picocli.CommandLine.Option;

/** The programs and options that the key-value suites share. */
abstract class KvSuiteCommand extends SuiteCommand {

  private static final String ETCD = "etcd";

  @Option(
      names = "--etcd",
      paramLabel = "PATH",
      description = "Path or name of the etcd executable (default: etcd).")
  private String etcd = ETCD;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      description = "Number of nodes in each cluster (default: ${DEFAULT-VALUE}).")
  int nodes = 3;

  @Option(
      names = "--value",
      paramLabel = "BYTES",
      description = "Size of each value, in bytes (default: 256).")
  int valueBytes = 256;

  /** Starts a cluster of a program that accepts etcd's flags, and measures it. */
  abstract void measure(Program program, Turn turn) throws IOException, InterruptedException;

  @Override
  public List<String> programs() {
    return List.of(TRIMARAN, RELEASED, ETCD);
  }

  @Override
  protected List<String> competitors() {
    return List.of(ETCD);
  }

  @Override
  protected Contender contender(String name) throws IOException {
    requireRange("--nodes", List.of(nodes), 1, 99);
    requireRange("--value", List.of(valueBytes), 0, Integer.MAX_VALUE);
    if (name.equals(ETCD)) {
      String version =
          Executables.version(
              etcd, "install it (Debian: apt-get install etcd-server), or specify --etcd PATH");
      return contender(version, Program.of(ETCD, List.of(etcd)));
    }
    Launcher launcher = launcher(name);
    return contender(launcher.version(), launcher.command(ETCD));
  }

  private Contender contender(String version, Program program) {
    return new Contender(version, !isEtcd(program), turn -> measure(program, turn));
  }

  private static boolean isEtcd(Program program) {
    return program.name().equals(ETCD);
  }

  /** Writes each key once, with single puts. */
  final LoadResult fill(LoadGenerator generator, LoadShape shape, KeySpace keys)
      throws IOException, InterruptedException {
    Duration timeout =
        Duration.ofSeconds(60 + keys.size() * nodes * (1 + valueBytes / 4096) / 5_000);
    LoadResult load =
        generator.runCalls(Puts.inOrder(keys, valueBytes), shape, keys.size(), timeout);
    if (load.errors() > 0) {
      throw new IOException(load.errors() + " puts failed; first error: " + load.firstError());
    }
    return load;
  }
}
