package dev.trimaran.benchmarks;

import dev.trimaran.base.Checks;
import dev.trimaran.benchmarks.cache.cluster.ClusterCommand;
import dev.trimaran.benchmarks.cache.commands.CommandsCommand;
import dev.trimaran.benchmarks.cache.expiry.ExpiryCommand;
import dev.trimaran.benchmarks.cache.memory.MemoryCommand;
import dev.trimaran.benchmarks.cache.throughput.ThroughputCommand;
import dev.trimaran.benchmarks.events.EventOperationsCommand;
import dev.trimaran.benchmarks.events.EventsCommand;
import dev.trimaran.benchmarks.events.ToolkitCommand;
import dev.trimaran.benchmarks.events.WorkersCommand;
import dev.trimaran.benchmarks.harness.RunOptions;
import dev.trimaran.benchmarks.harness.Suite;
import dev.trimaran.benchmarks.harness.SuiteCommand;
import dev.trimaran.benchmarks.kv.KvCommand;
import dev.trimaran.benchmarks.kv.KvOperationsCommand;
import dev.trimaran.benchmarks.kv.LocksCommand;
import dev.trimaran.benchmarks.kv.RestartCommand;
import dev.trimaran.benchmarks.library.ApiCommand;
import dev.trimaran.benchmarks.library.EmbeddedCommand;
import dev.trimaran.benchmarks.library.RaftCommand;
import dev.trimaran.benchmarks.library.SpringCommand;
import dev.trimaran.benchmarks.library.SpringServerCommand;
import dev.trimaran.benchmarks.projections.ProjectionsCommand;
import dev.trimaran.benchmarks.report.SuiteResult;
import dev.trimaran.benchmarks.startup.FirstLockCommand;
import dev.trimaran.benchmarks.startup.IdleCommand;
import dev.trimaran.benchmarks.startup.TestClusterCommand;
import dev.trimaran.benchmarks.startup.UpCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code trimaran bench all}, which runs the other subcommands with settings that save time. */
@Command(
    name = "all",
    mixinStandardHelpOptions = true,
    description = {
      "Runs every benchmark against the competitors that are installed.",
      "The main suites are up, kv, events, cache, embedded, raft and restart. The additional suites"
          + " are memory, expiry, events-bulk, cache-cluster, api and projections. Unless"
          + " --suites names them, the additional suites run one round, without the earlier release.",
      "These suites run only if --suites names them: commands, kv-operations, event-operations,"
          + " spring, spring-server, idle, first-lock, locks, api-lock (the lock of embedded members,"
          + " from their start), test-cluster, kv-5 and cache-cluster-5 (five nodes), workers,"
          + " toolkit, events-postgres (the toolkit's log in PostgreSQL) and latency."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran bench all --quick",
      "  trimaran bench all --rounds 5 --released ../old/trimaran --save results.json"
    })
final class AllCommand implements Callable<Integer> {

  /** The options that apply to the whole run, and so are not passed on to each suite. */
  private static final Set<String> OWN_OPTIONS =
      Set.of(
          "--against",
          "--save",
          "--continue",
          "--output",
          "--details",
          "--chart",
          "--dry-run",
          "--time-limit");

  /**
   * A suite with its settings.
   *
   * @param settings the suite's options, separated by semicolons
   * @param full further options for a run without {@code --quick}
   * @param quick further options for a run with {@code --quick}
   */
  private record Preset(
      String name, Supplier<SuiteCommand> command, String settings, String full, String quick) {
    boolean hasFixedPrograms() {
      return settings.contains("--against=");
    }
  }

  private static final List<Preset> MAIN =
      List.of(
          new Preset("up", UpCommand::new, "", "", ""),
          new Preset("kv", KvCommand::new, "--clients=1,100;--growth", "", "--keys=1000"),
          new Preset(
              "events",
              EventsCommand::new,
              "--rows=read,append 1;--writers=1,64;--growth",
              "--log=50000;--seconds=2",
              "--log=5000"),
          new Preset("cache", ThroughputCommand::new, "--growth", "--seconds=1", "--keys=20000"),
          new Preset(
              "embedded",
              EmbeddedCommand::new,
              "",
              "--first=0;--seconds=1;--max-warm-up=25",
              "--hits-only"),
          new Preset("raft", RaftCommand::new, "", "--first=0;--seconds=2", ""),
          new Preset("restart", RestartCommand::new, "--nodes=1", "", ""));

  private static final List<Preset> ADDITIONAL =
      List.of(
          new Preset(
              "memory",
              MemoryCommand::new,
              "--entries=1000000;--ttl=false",
              "--rest=3",
              "--rest=0"),
          new Preset("expiry", ExpiryCommand::new, "--others=100000;--spread=1;--window=3", "", ""),
          new Preset(
              "events-bulk",
              EventsCommand::new,
              "--rows=append 100,catch_up;--log=50000",
              "--first=0;--seconds=2",
              ""),
          new Preset("cache-cluster", ClusterCommand::new, "--copies=2", "", ""),
          new Preset("api", ApiCommand::new, "--threads=16", "--first=0;--seconds=2", ""),
          new Preset(
              "projections", ProjectionsCommand::new, "--loop-events=2000", "--events=500000", ""));

  private static final List<Preset> ON_REQUEST =
      List.of(
          new Preset("first-lock", FirstLockCommand::new, "", "", ""),
          new Preset("commands", CommandsCommand::new, "", "--seconds=0.3", "--seconds=0.05"),
          new Preset(
              "kv-operations", KvOperationsCommand::new, "", "--seconds=0.7", "--keys=10000"),
          new Preset("idle", IdleCommand::new, "", "", "--rest=0;--window=1"),
          new Preset("locks", LocksCommand::new, "", "", ""),
          new Preset(
              "api-lock", ApiCommand::new, "--against=curator;--rows=lock;--threads=1", "", ""),
          new Preset("spring", SpringCommand::new, "--first=0", "--seconds=1;--max-warm-up=25", ""),
          new Preset(
              "spring-server",
              SpringServerCommand::new,
              "--first=0",
              "--seconds=2;--max-warm-up=25",
              ""),
          new Preset("test-cluster", TestClusterCommand::new, "", "", ""),
          new Preset(
              "kv-5", KvCommand::new, "--nodes=5;--clients=100;--first=0", "", "--keys=1000"),
          new Preset(
              "cache-cluster-5",
              ClusterCommand::new,
              "--nodes=5;--copies=2;--pipeline=1;--first=0",
              "",
              ""),
          new Preset("event-operations", EventOperationsCommand::new, "", "--seconds=0.7", ""),
          new Preset(
              "events-postgres",
              EventsCommand::new,
              "--against=trimaran-postgres,postgres;--rows=append 1;--writers=1,64;--first=0",
              "--log=50000",
              "--log=5000"),
          new Preset("workers", WorkersCommand::new, "", "", ""),
          new Preset("toolkit", ToolkitCommand::new, "", "", ""),
          new Preset("latency", LatencyCommand::new, "", "", ""));

  @Spec private CommandSpec spec = CommandSpec.create();
  @Mixin private final RunOptions options = new RunOptions();

  @Option(
      names = "--suites",
      paramLabel = "NAME",
      split = ",",
      description =
          "Comma-separated list of the suites to run (default: the main and additional suites).")
  private List<String> names = List.of();

  @Option(
      names = "--first",
      paramLabel = "SECONDS",
      description =
          "Length of the start-up period in all suites (default: 30 for kv, events, cache and"
              + " cache-cluster, and 0 for the others).")
  String first = "";

  @Option(
      names = "--seconds",
      paramLabel = "SECONDS",
      description = "Duration of each measurement of the warm state (default: 0.5 to 3).")
  String seconds = "";

  @Option(
      names = "--max-warm-up",
      paramLabel = "SECONDS",
      description =
          "Maximum time that a server runs while its JIT compiler settles (default: 120, or 0 with"
              + " --quick).")
  String maxWarmUp = "";

  // The suites define and read the following options. The fields only make them valid here.
  @Option(names = "--etcd", paramLabel = "PATH", description = "Path of the etcd executable.")
  String etcd = "";

  @Option(names = "--valkey", paramLabel = "PATH", description = "Path of valkey-server.")
  String valkey = "";

  @Option(names = "--redis", paramLabel = "PATH", description = "Path of redis-server.")
  String redis = "";

  @Option(
      names = "--redis-benchmark",
      paramLabel = "PATH",
      description = "Path of redis-benchmark.")
  String redisBenchmark = "";

  @Option(names = "--memcached", paramLabel = "PATH", description = "Path of memcached.")
  String memcached = "";

  @Option(
      names = "--postgres",
      paramLabel = "DIR",
      description = "Directory of the PostgreSQL executables.")
  String postgres = "";

  @Option(names = "--kafka", paramLabel = "DIR", description = "Directory of the Kafka jars.")
  String kafka = "";

  @Option(
      names = "--libraries",
      paramLabel = "DIR",
      description = "Directory of the jars that testing/benchmarks/competitors builds.")
  String libraries = "";

  @Override
  public Integer call() throws IOException, InterruptedException {
    List<Preset> presets = Stream.of(MAIN, ADDITIONAL, ON_REQUEST).flatMap(List::stream).toList();
    requireKnown("suite", names, presets.stream().map(Preset::name).toList());
    List<Preset> chosen =
        presets.stream()
            .filter(
                each -> names.isEmpty() ? !ON_REQUEST.contains(each) : names.contains(each.name()))
            .toList();
    requireKnown(
        "program",
        options.against(),
        chosen.stream()
            .flatMap(each -> each.command().get().programs().stream())
            .distinct()
            .toList());
    List<Suite> suites = new ArrayList<>();
    for (Preset preset : chosen) {
      SuiteCommand command = preset.command().get();
      List<String> against =
          options.against().stream().filter(command.programs()::contains).toList();
      if (options.against().isEmpty() || !against.isEmpty()) {
        var line = new CommandLine(command).setOverwrittenOptionsAllowed(true);
        line.parseArgs(arguments(preset, line.getCommandSpec(), against).toArray(String[]::new));
        suites.add(command.suite(preset.name()));
      }
    }
    return options.run(suites, spec.commandLine());
  }

  static void requireKnown(String kind, List<String> given, List<String> known) {
    for (String name : given) {
      Checks.argument(
          known.contains(name),
          "unknown " + kind + " " + name + "; choose from " + String.join(", ", known));
    }
  }

  /** Returns a suite's settings, followed by the options of this command that the suite accepts. */
  private List<String> arguments(Preset preset, CommandSpec suite, List<String> against) {
    List<String> arguments = new ArrayList<>();
    String settings =
        preset.settings() + ";" + (options.isQuick() ? preset.quick() : preset.full());
    Stream.of(settings.split(";")).filter(word -> !word.isEmpty()).forEach(arguments::add);
    Checks.argument(
        against.isEmpty() || !preset.hasFixedPrograms(),
        preset.name() + " selects its own programs; run it without --against");
    against.forEach(name -> arguments.add("--against=" + name));
    boolean isBrief = names.isEmpty() && ADDITIONAL.contains(preset);
    SuiteCommand command = (SuiteCommand) suite.userObject();
    boolean hasRelease =
        command.programs().contains(SuiteResult.RELEASED)
            && (!isBrief || against.contains(SuiteResult.RELEASED));
    if (!hasRelease && spec.commandLine().getParseResult().hasMatchedOption("--released")) {
      spec.commandLine().getErr().println(preset.name() + " runs without the earlier release");
    }
    for (OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
      String name = option.longestName();
      if (suite.findOption(name) != null
          && !OWN_OPTIONS.contains(name)
          && (hasRelease || !name.equals("--released"))) {
        arguments.add(name + "=" + option.<Object>getValue());
      }
    }
    if (isBrief) {
      arguments.add("--rounds=1");
    }
    return arguments;
  }
}
