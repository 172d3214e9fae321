package dev.trimaran.chaos.process;

import dev.trimaran.base.Checks;
import dev.trimaran.chaos.process.cluster.FaultKind;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.mixed.MixedPlan;
import dev.trimaran.chaos.process.mixed.MixedPlan.Script;
import dev.trimaran.chaos.process.mixed.MixedReport;
import dev.trimaran.chaos.process.mixed.MixedRun;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The common part of {@code trimaran chaos all} and {@code trimaran chaos members}. */
abstract class MixedCommand implements Callable<Integer> {

  /** The default of the servers' {@code --election-timeout-ms}. */
  private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(1);

  /** The values of {@code --faults}. */
  enum Choice {
    KILL,
    PAUSE,
    CUT,
    FULL,
    FAILING,
    MEMBERS,
    NONE
  }

  @Option(
      names = {"--shards", "--vnodes"},
      paramLabel = "N",
      defaultValue = "256",
      description = "Number of the cache's shards, 1 or 256 (default: ${DEFAULT-VALUE}).")
  private int shards;

  @Option(
      names = "--pace",
      converter = Durations.Millis.class,
      paramLabel = "MS",
      defaultValue = "200",
      description =
          "Time that each of the 43 writing clients waits between two requests, in milliseconds."
              + " Lower it on a machine with many cores (default: ${DEFAULT-VALUE}).")
  private Duration pace = Duration.ZERO;

  @Option(
      names = "--max-pause",
      converter = Durations.Millis.class,
      paramLabel = "MS",
      description =
          "Longest time for which a system may acknowledge no write in a run without faults other"
              + " than membership changes, in milliseconds (default: 1000, the election timeout).")
  private @Nullable Duration maxPause;

  @Option(
      names = "--keep",
      description = "Keep the nodes' data even if the run passes. Logs and traces are always kept.")
  private boolean keep;

  @Parameters(
      arity = "0..*",
      paramLabel = "FLAG",
      description = "Extra server flags for every node. Put them after --.")
  private List<String> flags = List.of();

  @Spec private CommandSpec spec = CommandSpec.create();

  /**
   * Returns the plan that the command line describes.
   *
   * @throws IllegalArgumentException if the options are invalid or contradict each other
   */
  abstract MixedPlan plan();

  final MixedPlan plan(RunOptions options, Script script, List<Choice> choices) {
    Checks.argument(
        !choices.contains(Choice.NONE) || choices.size() == 1,
        "--faults none cannot be combined with other faults");
    List<FaultKind> faults = choices.stream().distinct().flatMap(MixedCommand::kind).toList();
    Checks.argument(
        maxPause == null || faults.isEmpty(),
        "--max-pause applies only to a run without faults; add --faults none");
    return new MixedPlan(
        Program.server(options.launcher).with(flags),
        script,
        shards,
        faults,
        options.every(),
        pace,
        maxPause == null ? ELECTION_TIMEOUT : maxPause,
        options.seed,
        keep,
        options.directory);
  }

  private static Stream<FaultKind> kind(Choice choice) {
    return switch (choice) {
      case KILL -> Stream.of(FaultKind.KILL);
      case PAUSE -> Stream.of(FaultKind.PAUSE);
      case CUT -> Stream.of(FaultKind.CUT);
      case FULL -> Stream.of(FaultKind.FULL_DISK);
      case FAILING -> Stream.of(FaultKind.FAILING_DISK);
      case MEMBERS, NONE -> Stream.of();
    };
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    MixedPlan plan = Main.validPlan(spec, this::plan);
    MixedReport report = MixedRun.run(plan, line -> Main.printProgress(spec, line));
    return Main.printReport(spec, report.lines(), report.result().findings());
  }

  @Command(
      name = "all",
      mixinStandardHelpOptions = true,
      description = {
        "Tests all three systems under random faults and membership changes.",
        "Clients of the key-value store, the cache and the event store record their results while"
            + " nodes are killed, paused, partitioned, added, removed and replaced, and their"
            + " disks fill up or fail. The report has one verdict, and names a trace"
            + " that the dashboard can show."
      },
      footer = {"", "Example:", "  trimaran chaos all --seconds 120 --seed 7"})
  static final class All extends MixedCommand {

    @Mixin private final RunOptions.Timed options = new RunOptions.Timed();

    @Option(
        names = "--faults",
        paramLabel = "FAULT",
        split = ",",
        defaultValue = "kill,pause,cut,full,failing,members",
        description =
            "Comma-separated list of the faults to inject: kill, pause, cut (network partition),"
                + " full (a full disk), failing (a disk with I/O errors), members (membership"
                + " changes), or none. The default is ${DEFAULT-VALUE}.")
    private List<Choice> faults = List.of();

    @Override
    MixedPlan plan() {
      var script = new Script.Random(options.length(), faults.contains(Choice.MEMBERS));
      return plan(options, script, faults);
    }
  }

  @Command(
      name = "members",
      mixinStandardHelpOptions = true,
      description = {
        "Replaces every machine of a cluster while all three systems are under load.",
        "The cluster grows from one node to three and five, shrinks to three, and then replaces each"
            + " of these three. A fault is injected during each of the six changes. With --faults"
            + " none, the test instead checks that no system pauses for longer than an election."
      },
      footer = {
        "",
        "Examples:",
        "  trimaran chaos members",
        "  trimaran chaos members --faults none"
      })
  static final class Members extends MixedCommand {

    @Mixin private final RunOptions options = new RunOptions();

    @Option(
        names = "--faults",
        paramLabel = "FAULT",
        split = ",",
        defaultValue = "kill,cut",
        description =
            "Comma-separated list of the faults to inject during the changes: kill, pause, cut"
                + " (network partition), full (a full disk), failing (a disk with I/O errors), or"
                + " none. The default is ${DEFAULT-VALUE}.")
    private List<Choice> faults = List.of();

    @Override
    MixedPlan plan() {
      Checks.argument(
          !faults.contains(Choice.MEMBERS),
          "this scenario always changes the members; remove members from --faults");
      return plan(options, new Script.ReplaceEveryMachine(), faults);
    }
  }
}
