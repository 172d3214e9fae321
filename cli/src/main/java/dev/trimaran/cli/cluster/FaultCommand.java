package dev.trimaran.cli.cluster;

import java.util.ArrayList;
import java.util.concurrent.Callable;
import dev.trimaran.cli.model.CliError;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.model.ExitCode;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import dev.trimaran.cli.output.OutputOptions;
import java.util.Set;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import dev.trimaran.cli.cluster.Layout.Member;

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

  @Option(names = "--for", paramLabel = "SECONDS", description = "1 to 3600 (default: 30).")
  int seconds = 30;

  @Option(
      names = "--to",
      paramLabel = "NODE",
      description = "Hit only the network between it and this one (default: all others).")
  String to = "";

  @Option(names = "--delay", paramLabel = "MS", description = "Of slow, each way (default: 200).")
  int delayMs = 200;

  @Option(names = "--loss", paramLabel = "PERCENT", description = "Of lossy (default: 30).")
  int lossPercent = 30;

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
    ClusterDirectory cluster = directory.open();
    List<Member> all = cluster.existing().members();
    ProcessFaults processes = new ProcessFaults(cluster);
    List<Member> victims = node.isEmpty() ? all : List.of(victim(cluster));
    for (Member victim : victims) {
      List<Member> others = new ArrayList<>(to.isEmpty() ? all : List.of(cluster.member(to)));
      others.remove(victim);
      hit(victim, others, processes, new NetworkFaults(cluster));
    }
    List<String> names = victims.stream().map(Member::name).toList();
    boolean lasts = !Set.of(Fault.resume, Fault.restart, Fault.heal).contains(fault);
    output
        .on(console)
        .answer(
            Map.of("fault", fault.name(), "nodes", names, "seconds", lasts ? seconds : 0),
            fault + " " + String.join(", ", names) + (lasts ? " for " + seconds + " s" : ""));
    return ExitCode.OK.number();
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
            .orElseThrow(() ->
                new CliError(
                    ExitCode.NOT_FOUND,
                    "NO_LEADER",
                    "no node leads just now",
                    "name a node, or end all faults: trimaran fault heal")));
  }

  private static void within(String option, int value, int most) {
    if (value < 1 || value > most) {
      throw usage(option + " is " + value + ", but it is 1 to " + most, "trimaran fault --help");
    }
  }

  private static CliError usage(String message, String hint) {
    return new CliError(ExitCode.USAGE, "USAGE", message, hint);
  }
}
