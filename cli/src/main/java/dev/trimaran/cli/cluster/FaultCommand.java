package dev.trimaran.cli.cluster;

import dev.trimaran.cli.cluster.Layout.Member;
import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.OutputOptions;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code trimaran fault}. */
@Command(
    name = "fault",
    description = {
      "Breaks a local cluster that was started with --chaos. Each fault heals by itself.",
      "  kill      SIGKILL; the node starts again afterwards",
      "  pause     SIGSTOP: it hangs",
      "  resume    ends a kill or a pause now",
      "  restart   SIGKILL, and a new start at once",
      "  cut       nothing passes between it and the others; clients still reach it",
      "  oneway    it hears the others, and they do not hear it",
      "  slow      all between it and the others is late",
      "  lossy     a part of it is lost",
      "  heal      ends all faults, of one node or of all"
    },
    mixinStandardHelpOptions = true)
public final class FaultCommand implements Callable<Integer> {

  /** The words, as they are typed. */
  enum Fault {
    kill,
    pause,
    resume,
    restart,
    cut,
    oneway,
    slow,
    lossy,
    heal
  }

  /** How long the nodes of a busy machine get to say which of them leads. */
  private static final Duration SLOW_STATUS = Duration.ofSeconds(5);

  private final Console console;

  @Mixin private final DirectoryOption directory = new DirectoryOption();
  @Mixin private final OutputOptions output = new OutputOptions();

  @Parameters(index = "0", paramLabel = "FAULT", description = "One of the words above.")
  Fault fault = Fault.heal;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NODE",
      description = "n1, n2, ..., or leader: that of the key-value store.")
  String node = "";

  @Option(
      names = "--for",
      converter = Converters.WholeSeconds.class,
      paramLabel = "SECONDS",
      description = "1 to 3600 (default: 30).")
  long seconds = 30;

  @Option(
      names = "--to",
      paramLabel = "NODE",
      description = "Hit only the network between it and this one (default: all others).")
  String to = "";

  @Option(
      names = "--delay",
      converter = Converters.WholeMillis.class,
      paramLabel = "MS",
      description = "Of slow, each way (default: 200).")
  long delayMs = 200;

  @Option(names = "--loss", paramLabel = "PERCENT", description = "Of lossy (default: 30).")
  int lossPercent = 30;

  @Spec private CommandSpec spec = CommandSpec.create();

  public FaultCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    within("--for", seconds, 3_600);
    within("--delay", delayMs, 10_000);
    within("--loss", lossPercent, 100);
    if (node.isEmpty() && fault != Fault.heal) {
      throw usage("name the node to " + fault, "trimaran fault " + fault + " leader");
    }
    boolean lasts = !Set.of(Fault.resume, Fault.restart, Fault.heal).contains(fault);
    onlyIf(lasts, "--for");
    onlyIf(isOfNetwork() || fault == Fault.heal, "--to");
    onlyIf(fault == Fault.slow, "--delay");
    onlyIf(fault == Fault.lossy, "--loss");
    ClusterDirectory cluster = directory.open();
    cluster.existing();
    List<String> names;
    try (FileChannel _ = cluster.lockFaults()) {
      names = inject(cluster);
    }
    String line =
        names.isEmpty()
            ? "nothing to "
                + fault
                + (node.isEmpty() ? "" : ": " + node + " is neither killed nor paused")
            : fault + " " + String.join(", ", names) + (lasts ? " for " + seconds + " s" : "");
    output
        .on(console)
        .answer(
            Map.of("fault", fault.name(), "nodes", names, "seconds", lasts ? seconds : 0), line);
    return ExitCode.OK.number();
  }

  private boolean isOfNetwork() {
    return Set.of(Fault.cut, Fault.oneway, Fault.slow, Fault.lossy).contains(fault);
  }

  private void onlyIf(boolean applies, String option) {
    if (!applies && spec.commandLine().getParseResult().hasMatchedOption(option)) {
      throw usage(option + " does not apply to " + fault, "leave it out");
    }
  }

  /** Returns the names of the nodes on which the fault has had an effect. */
  private List<String> inject(ClusterDirectory cluster) throws IOException, InterruptedException {
    List<Member> all = cluster.existing().members();
    ProcessFaults processes = new ProcessFaults(cluster);
    List<String> names = new ArrayList<>();
    for (Member victim : node.isEmpty() ? all : List.of(victim(cluster))) {
      List<Member> others = new ArrayList<>(to.isEmpty() ? all : List.of(cluster.member(to)));
      others.remove(victim);
      if (others.isEmpty() && isOfNetwork()) {
        throw usage(
            fault + " acts between two nodes, and there is only " + victim.name(),
            "name another node with --to, in a cluster of two or more nodes");
      }
      boolean hasFault = cluster.timer(victim).state() != NodeProcess.State.STOPPED;
      boolean isDown = !hasFault && cluster.process(victim).running().isEmpty();
      if (isDown && (fault == Fault.resume || fault == Fault.heal)) {
        var down =
            new CliError(
                ExitCode.NOT_FOUND,
                "NOT_RUNNING",
                victim.name() + " is not running, and no injected fault has stopped it",
                "trimaran fault restart " + victim.name() + " " + cluster.option());
        if (fault == Fault.heal) {
          new NetworkFaults(cluster).heal(victim, others);
        }
        if (!node.isEmpty()) {
          throw down;
        }
        output.on(console).error(down);
      } else if (hasFault || fault != Fault.resume) {
        hit(victim, others, processes, new NetworkFaults(cluster));
        names.add(victim.name());
      }
    }
    return names;
  }

  private void hit(
      Member victim, List<Member> others, ProcessFaults processes, NetworkFaults network)
      throws IOException, InterruptedException {
    switch (fault) {
      case kill -> processes.kill(victim, seconds);
      case pause -> processes.pause(victim, seconds);
      case resume -> processes.resume(victim);
      case restart -> processes.restart(victim);
      case cut -> network.between(victim, others, new NetworkFaults.Link(100, 0, seconds));
      case oneway -> network.from(victim, others, new NetworkFaults.Link(100, 0, seconds));
      case slow -> network.between(victim, others, new NetworkFaults.Link(0, delayMs, seconds));
      case lossy ->
          network.between(victim, others, new NetworkFaults.Link(lossPercent, 0, seconds));
      case heal -> {
        processes.resume(victim);
        network.heal(victim, others);
      }
    }
  }

  private Member victim(ClusterDirectory cluster) {
    if (!node.equals("leader")) {
      return cluster.member(node);
    }
    return cluster.member(
        LocalCluster.leader(cluster.path())
            .or(() -> LocalCluster.leader(cluster.path(), SLOW_STATUS))
            .orElseThrow(() ->
                new CliError(
                    ExitCode.NOT_FOUND,
                    "NO_LEADER",
                    "no node leads just now",
                    "name a node, or end all faults: trimaran fault heal")));
  }

  private static void within(String option, long value, int most) {
    if (value < 1 || value > most) {
      throw usage(option + " is " + value + ", but it is 1 to " + most, "trimaran fault --help");
    }
  }

  private static CliError usage(String message, String hint) {
    return new CliError(ExitCode.USAGE, "USAGE", message, hint);
  }
}
