package dev.trimaran.benchmarks;

import dev.trimaran.base.Checks;
import dev.trimaran.benchmarks.cache.latency.CacheLatency;
import dev.trimaran.benchmarks.cache.server.CacheProgram;
import dev.trimaran.benchmarks.events.EventLatency;
import dev.trimaran.benchmarks.harness.Contender;
import dev.trimaran.benchmarks.harness.Durations;
import dev.trimaran.benchmarks.harness.SuiteCommand;
import dev.trimaran.benchmarks.harness.Turn;
import dev.trimaran.benchmarks.kv.KvLatency;
import dev.trimaran.benchmarks.latency.LatencyPhase;
import dev.trimaran.benchmarks.latency.LatencyRun;
import dev.trimaran.benchmarks.load.LoadGenerator;
import dev.trimaran.benchmarks.process.Executables;
import dev.trimaran.benchmarks.process.Launcher;
import dev.trimaran.benchmarks.report.Row;
import dev.trimaran.benchmarks.report.Spread;
import dev.trimaran.chaos.process.cluster.Program;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trimaran bench latency}. */
@Command(
    name = "latency",
    mixinStandardHelpOptions = true,
    description = {
      "Measures how long background work, such as a snapshot, delays the clients of a large store.",
      "The servers keep their default persistence. Requests follow a fixed schedule, and a latency"
          + " counts from the scheduled time. The cache is compared with Valkey, and the key-value"
          + " store with etcd. At full size, Trimaran needs about ten minutes and 12 GB of memory."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran bench latency --released ../old/trimaran --save results.json",
      "  trimaran bench latency --systems cache --phases snapshot --scale 0.3"
    })
final class LatencyCommand extends SuiteCommand {

  private static final String VALKEY = "valkey";
  private static final String ETCD = "etcd";

  @Option(
      names = "--systems",
      paramLabel = "NAME",
      split = ",",
      description =
          "Comma-separated list of the systems to measure: cache (one node), cache-cluster (three"
              + " nodes), kv (three nodes) and events (one node) (default: all).")
  private List<String> systems = List.of();

  @Option(
      names = "--phases",
      paramLabel = "NAME",
      split = ",",
      description =
          "Comma-separated list of the phases to measure (default: all). The system cache has"
              + " steady, snapshot, saturated, rewrite, sorted-set, restart and eviction;"
              + " cache-cluster has snapshot, stop, return, add and kill; kv has steady,"
              + " compaction and snapshot; events has steady and scavenge.")
  private List<String> phaseNames = List.of();

  @Option(
      names = "--scale",
      paramLabel = "FACTOR",
      description =
          "Factor for the size of the data. At 1, the cache has 3 million hashes, the key-value"
              + " store 1 million values of 1 kB, and the event store 3 million streams (default: 1,"
              + " or 0.02 with --quick).")
  private @Nullable Double scale;

  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      description =
          "Duration of the phases steady and eviction. Every phase also measures a tenth of this"
              + " time before and after its work (default: 10, or 1 with --quick).")
  private @Nullable Double seconds;

  @Option(
      names = "--warm-up",
      paramLabel = "SECONDS",
      converter = Durations.Seconds.class,
      description =
          "Duration of the load before the first phase of each system (default: 20, or 1 with"
              + " --quick).")
  private @Nullable Double warmUp;

  @Option(
      names = "--valkey",
      paramLabel = "PATH",
      description = "Path or name of the Valkey executable (default: valkey-server).")
  private String valkey = "valkey-server";

  @Option(
      names = "--etcd",
      paramLabel = "PATH",
      description = "Path or name of the etcd executable (default: etcd).")
  private String etcd = ETCD;

  /** Measures the selected phases of one system. */
  @FunctionalInterface
  private interface Measurement {
    void run(String system, LatencyRun run) throws IOException, InterruptedException;
  }

  @Override
  public List<String> programs() {
    return List.of(TRIMARAN, RELEASED, VALKEY, ETCD);
  }

  @Override
  protected List<String> competitors() {
    return Stream.of(VALKEY, ETCD).filter(name -> !phases(name).isEmpty()).toList();
  }

  @Override
  protected int defaultRounds() {
    return 1;
  }

  private double scale() {
    return Objects.requireNonNullElse(scale, isQuick() ? 0.02 : 1.0);
  }

  private double seconds() {
    return Objects.requireNonNullElse(seconds, isQuick() ? 1.0 : 10.0);
  }

  private double warmUp() {
    return Objects.requireNonNullElse(warmUp, isQuick() ? 1.0 : 20.0);
  }

  /** Returns the selected phases that a program takes part in. */
  private List<LatencyPhase> phases(String program) {
    return Stream.of(LatencyPhase.values())
        .filter(phase -> systems.isEmpty() || systems.contains(phase.system()))
        .filter(phase -> phaseNames.isEmpty() || phaseNames.contains(phase.option()))
        .filter(phase ->
            switch (program) {
              case VALKEY ->
                  phase.system().equals("cache") || phase == LatencyPhase.CLUSTER_SNAPSHOT;
              case ETCD -> phase.system().equals("kv");
              default -> true;
            })
        .toList();
  }

  @Override
  protected List<Row> rows() {
    requireKnown("system", systems, LatencyPhase::system);
    requireKnown("phase", phaseNames, LatencyPhase::option);
    Checks.argument(scale() >= 0.01 && scale() <= 100, "--scale must be from 0.01 to 100");
    Checks.argument(seconds() > 0, "--seconds must be positive");
    Checks.argument(
        !phases(TRIMARAN).isEmpty(),
        "none of the systems " + systems + " has a phase " + phaseNames);
    return phases(TRIMARAN).stream().map(LatencyPhase::row).toList();
  }

  private static void requireKnown(
      String kind, List<String> given, Function<LatencyPhase, String> name) {
    AllCommand.requireKnown(
        kind, given, Stream.of(LatencyPhase.values()).map(name).distinct().toList());
  }

  @Override
  protected String method() {
    return String.format(
        Locale.ROOT,
        "Default persistence, and an open loop after %s s of warm-up. The cache has %,.0f hashes and"
            + " receives 10,000 requests per second, 30 %% of them writes; its sorted set has %,.0f"
            + " members. The cluster has half the hashes and requests."
            + " The key-value store has %,.0f values of 1 kB, and the event store %,.0f"
            + " streams; each receives 2,000 requests per second, half of them writes. The"
            + " event store's steady phase adds 10,000 streams per second until a merge has ended."
            + " Only the saturating load is a closed loop, with 1,000 requests in flight.",
        Spread.brief(warmUp()),
        scale() * CacheLatency.HASHES,
        scale() * CacheLatency.MEMBERS,
        scale() * KvLatency.KEYS,
        scale() * EventLatency.STREAMS);
  }

  @Override
  protected Contender contender(String name) throws IOException {
    if (name.equals(VALKEY)) {
      CacheProgram program = CacheProgram.valkey(valkey);
      return contender(
          name, program.version(), (system, run) -> measureCache(system, run, program));
    }
    if (name.equals(ETCD)) {
      Program program = Program.of(ETCD, List.of(etcd));
      String version =
          Executables.version(
              etcd, "install it (Debian: apt-get install etcd-server), or specify --etcd PATH");
      return contender(name, version, (_, run) -> new KvLatency(run, program).measure());
    }
    Launcher launcher = launcher(name);
    return contender(
        name,
        launcher.version(),
        (system, run) -> {
          switch (system) {
            case "kv" -> new KvLatency(run, launcher.command(ETCD)).measure();
            case "events" -> new EventLatency(run, launcher).measure();
            default -> measureCache(system, run, CacheProgram.trimaran(launcher));
          }
        });
  }

  private Contender contender(String name, String version, Measurement measurement) {
    boolean hasJit = name.equals(TRIMARAN) || name.equals(RELEASED);
    return new Contender(version, hasJit, turn -> measure(phases(name), turn, measurement));
  }

  private static void measureCache(String system, LatencyRun run, CacheProgram program)
      throws IOException, InterruptedException {
    var cache = new CacheLatency(run, program);
    if (system.equals("cache")) {
      cache.measureNode();
    } else {
      cache.measureCluster();
    }
  }

  /** Measures one system after the other. If one fails, the others still run. */
  private void measure(List<LatencyPhase> phases, Turn turn, Measurement measurement)
      throws InterruptedException {
    Duration first = Duration.ofNanos((long) (warmUp() * 1e9));
    Duration steady = Duration.ofNanos((long) (seconds() * 1e9));
    for (String system : phases.stream().map(LatencyPhase::system).distinct().toList()) {
      try (var generator = new LoadGenerator()) {
        measurement.run(system, new LatencyRun(turn, generator, phases, scale(), first, steady));
      } catch (IOException | RuntimeException e) {
        turn.fail(system + ": " + Objects.requireNonNullElse(e.getMessage(), e.toString()));
      }
    }
  }
}
