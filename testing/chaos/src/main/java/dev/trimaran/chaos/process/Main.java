package dev.trimaran.chaos.process;

import dev.trimaran.base.file.HomePaths;
import dev.trimaran.chaos.process.cluster.Program;
import dev.trimaran.chaos.process.run.Findings;
import dev.trimaran.chaos.process.scenario.FaultRun;
import dev.trimaran.chaos.process.scenario.RunPlan;
import dev.trimaran.chaos.process.scenario.RunReport;
import dev.trimaran.chaos.process.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.ServiceLoader;
import java.util.concurrent.Callable;
import java.util.function.Supplier;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/**
 * Entry point of {@code trimaran chaos SCENARIO}. The exit code is that of the {@link
 * Findings.Verdict}.
 */
@Command(
    name = "trimaran chaos",
    mixinStandardHelpOptions = true,
    description = {
      "Injects faults into real server processes and checks the results that clients received.",
      "Each scenario starts its own temporary cluster. The exit code is 0 if all checks pass, 1 if"
          + " a guarantee was violated, 2 for an invalid command line, and 3 if the checks could"
          + " not be completed, for example because a node started too slowly."
    },
    footer = {"", "Example:", "  trimaran chaos all --seconds 60"},
    subcommands = {
      MixedCommand.All.class,
      MixedCommand.Members.class,
      Main.KillLeader.class,
      Main.KillRandom.class,
      Main.KillStorm.class,
      Main.PauseLeader.class,
      EventsCommand.class,
      CacheCommand.class,
      OverloadCommand.class
    })
public final class Main {

  private Main() {}

  public static void main(String[] args) {
    CommandLine line = new CommandLine(new Main());
    ServiceLoader.load(TimedScenario.class).forEach(line::addSubcommand);
    line.setCaseInsensitiveEnumValuesAllowed(true);
    line.registerConverter(Path.class, HomePaths::of);
    line.setExecutionExceptionHandler((failure, command, parsed) -> {
      command.getErr().println("trimaran chaos: " + failure.getMessage());
      return Findings.Verdict.INCONCLUSIVE.exitCode();
    });
    System.exit(line.execute(args));
  }

  /** Creates a plan, and reports invalid settings as an error in the command line. */
  static <P> P validPlan(CommandSpec spec, Supplier<P> plan) {
    try {
      return plan.get();
    } catch (IllegalArgumentException e) {
      throw new ParameterException(spec.commandLine(), e.getMessage(), e);
    }
  }

  static void printProgress(CommandSpec spec, String line) {
    PrintWriter err = spec.commandLine().getErr();
    err.println(line);
    err.flush();
  }

  /** Prints a report and returns the exit code. */
  static int printReport(CommandSpec spec, List<String> lines, Findings findings) {
    PrintWriter out = spec.commandLine().getOut();
    lines.forEach(out::println);
    out.flush();
    return findings.verdict().exitCode();
  }

  /** The programs that can be tested. */
  enum Target {
    TRIMARAN,
    ETCD
  }

  /** The options shared by the key-value scenarios. */
  static final class Options {

    @Mixin private final RunOptions.Timed common = new RunOptions.Timed();

    @Option(
        names = "--target",
        paramLabel = "NAME",
        defaultValue = "trimaran",
        description = "Program to test: trimaran or etcd (default: ${DEFAULT-VALUE}).")
    private Target target = Target.TRIMARAN;

    @Option(
        names = "--nodes",
        paramLabel = "N",
        defaultValue = "3",
        description = "Number of nodes, from 1 to 9 (default: ${DEFAULT-VALUE}).")
    private int nodes;

    @Option(
        names = "--down",
        converter = Durations.Seconds.class,
        paramLabel = "SECONDS",
        defaultValue = "2",
        description =
            "Time until a killed node is restarted, in seconds (default: ${DEFAULT-VALUE}).")
    private Duration down = Duration.ZERO;

    @Option(
        names = "--pace",
        converter = Durations.Millis.class,
        paramLabel = "MS",
        defaultValue = "20",
        description =
            "Interval between puts of new keys, in milliseconds (default: ${DEFAULT-VALUE}).")
    private Duration pace = Duration.ZERO;

    @Option(
        names = "--wipe",
        description =
            "Delete the data of all nodes when they are killed at the end of the run. The run is"
                + " then expected to fail, which shows that the checker detects data loss.")
    private boolean wipe;

    @Option(
        names = "--keep",
        description = "Keep the logs, data and history even if the run passes.")
    private boolean keep;

    @Parameters(
        arity = "0..*",
        paramLabel = "FLAG",
        description = "Extra flags for every node, in etcd's syntax. Put them after --.")
    private List<String> flags = List.of();

    RunPlan plan(Scenario scenario) {
      Program program =
          switch (target) {
            case TRIMARAN -> Program.trimaran(common.launcher);
            case ETCD -> Program.etcd();
          };
      return new RunPlan(
          scenario,
          program.with(flags),
          nodes,
          common.length(),
          common.every(),
          down,
          pace,
          common.seed,
          wipe,
          keep,
          common.directory);
    }
  }

  /** The command of a key-value scenario. Each subclass supplies the name and the help text. */
  abstract static class KeyValueCommand implements Callable<Integer> {
    @Mixin private final Options options = new Options();
    @Spec private CommandSpec spec = CommandSpec.create();
    private final Scenario scenario;

    KeyValueCommand(Scenario scenario) {
      this.scenario = scenario;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
      RunReport report = FaultRun.run(validPlan(spec, () -> options.plan(scenario)));
      return printReport(spec, report.lines(), report.findings());
    }
  }

  @Command(
      name = "kill-leader",
      mixinStandardHelpOptions = true,
      description = {
        "Repeatedly kills the leader of the key-value store.",
        "Each kill uses SIGKILL. At the end, the test kills all nodes at the same time, restarts"
            + " them and checks their data."
      },
      footer = {"", "Example:", "  trimaran chaos kill-leader --seconds 60 --every 5"})
  static final class KillLeader extends KeyValueCommand {
    KillLeader() {
      super(Scenario.KILL_LEADER);
    }
  }

  @Command(
      name = "kill-random",
      mixinStandardHelpOptions = true,
      description = {
        "Repeatedly kills a random node of the key-value store.",
        "Each kill uses SIGKILL. At the end, the test kills all nodes at the same time, restarts"
            + " them and checks their data."
      },
      footer = {"", "Example:", "  trimaran chaos kill-random --nodes 5"})
  static final class KillRandom extends KeyValueCommand {
    KillRandom() {
      super(Scenario.KILL_RANDOM);
    }
  }

  @Command(
      name = "kill-storm",
      mixinStandardHelpOptions = true,
      description = {
        "Kills nodes of the key-value store faster than they restart.",
        "Each kill uses SIGKILL. At times, a majority of the nodes is down."
      },
      footer = {"", "Example:", "  trimaran chaos kill-storm --seed 7"})
  static final class KillStorm extends KeyValueCommand {
    KillStorm() {
      super(Scenario.KILL_STORM);
    }
  }

  @Command(
      name = "pause-leader",
      mixinStandardHelpOptions = true,
      description = {
        "Repeatedly pauses the leader of the key-value store.",
        "Each pause uses SIGSTOP and lasts five seconds. At the end, the test kills all nodes at"
            + " the same time, restarts them and checks their data."
      },
      footer = {"", "Example:", "  trimaran chaos pause-leader --target etcd"})
  static final class PauseLeader extends KeyValueCommand {
    PauseLeader() {
      super(Scenario.PAUSE_LEADER);
    }
  }
}
