package dev.trimaran.cli.cluster;

import dev.trimaran.base.port.LinkFault;
import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.model.ExitCode;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.OutputOptions;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.client.local.Layout.Member;
import dev.trimaran.client.local.NodeProcess;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.time.Duration;
import java.time.Instant;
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
      "Injects a fault into a local cluster.",
      "The cluster must have been started with trimaran up --chaos. Each fault ends automatically"
          + " after the time given by --for.",
      "",
      "Faults:",
      "  kill      Kills the node with SIGKILL, and restarts it when the fault ends.",
      "  pause     Suspends the node with SIGSTOP.",
      "  resume    Ends a kill or pause fault immediately.",
      "  restart   Kills the node with SIGKILL and restarts it immediately.",
      "  cut       Cuts the node off from its peers. Clients can still reach it.",
      "  oneway    Drops the messages that the node sends to its peers.",
      "  slow      Delays all messages between the node and its peers.",
      "  lossy     Drops some of the messages between the node and its peers.",
      "  heal      Ends all faults on one node, or on all nodes if NODE is omitted.",
      ""
    },
    footer = {
      "",
      "Examples:",
      "  trimaran fault kill leader --for 10",
      "  trimaran fault slow n2 --delay 500",
      "  trimaran fault heal"
    },
    mixinStandardHelpOptions = true)
public final class FaultCommand implements Callable<Integer> {

  /** The faults, spelled as on the command line. */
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

  /**
   * Timeout for retrying the search for the leader. It is longer than the timeout of the first
   * attempt, so that a busy machine can respond.
   */
  private static final Duration LEADER_RETRY_TIMEOUT = Duration.ofSeconds(5);

  private final Console console;

  @Mixin private final DirectoryOption directory = new DirectoryOption();
  @Mixin private final OutputOptions output = new OutputOptions();

  @Parameters(
      index = "0",
      paramLabel = "FAULT",
      description = "Fault to inject, from the list above.")
  Fault fault = Fault.heal;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "NODE",
      description =
          "Target node: a name such as n1, or \"leader\" for the leader of the key-value store.")
  String node = "";

  @Option(
      names = "--for",
      converter = Converters.WholeSeconds.class,
      paramLabel = "SECONDS",
      description = "Duration of the fault, from 1 to 3600 seconds (default: 30).")
  long seconds = 30;

  @Option(
      names = "--to",
      paramLabel = "NODE",
      description =
          "Apply a network fault (cut, oneway, slow or lossy) only to the link between the target"
              + " node and this node (default: the links to all other nodes).")
  String peerName = "";

  @Option(
      names = "--delay",
      converter = Converters.WholeMillis.class,
      paramLabel = "MS",
      description =
          "Delay added in each direction by the slow fault, in milliseconds (default: 200).")
  long delayMs = 200;

  @Option(
      names = "--loss",
      paramLabel = "PERCENT",
      description = "Percentage of messages dropped by the lossy fault (default: 30).")
  int lossPercent = 30;

  @Spec private CommandSpec spec = CommandSpec.create();

  public FaultCommand(Console console) {
    this.console = console;
  }

  @Override
  public Integer call() throws IOException, InterruptedException {
    requireInRange("--for", seconds, LinkFault.MAX_SECONDS);
    requireInRange("--delay", delayMs, LinkFault.MAX_DELAY_MS);
    requireInRange("--loss", lossPercent, 100);
    if (node.isEmpty() && fault != Fault.heal) {
      throw usage("the fault " + fault + " requires a node", "trimaran fault " + fault + " leader");
    }
    boolean hasDuration = hasDuration();
    allowOptionOnlyIf(hasDuration, "--for");
    allowOptionOnlyIf(isNetworkFault() || fault == Fault.heal, "--to");
    allowOptionOnlyIf(fault == Fault.slow, "--delay");
    allowOptionOnlyIf(fault == Fault.lossy, "--loss");
    WritableDirectory cluster = directory.open();
    cluster.requireLayout();
    List<String> names;
    try (FileChannel _ = cluster.lockFaults()) {
      names = inject(cluster);
    }
    String line =
        names.isEmpty()
            ? "nothing to "
                + fault
                + (node.isEmpty() ? "" : ": " + node + " is neither killed nor paused")
            : fault
                + " "
                + String.join(", ", names)
                + (hasDuration ? " for " + seconds + " s" : "");
    output
        .on(console)
        .result(
            Map.of("fault", fault.name(), "nodes", names, "seconds", hasDuration ? seconds : 0),
            line);
    return ExitCode.OK.number();
  }

  private boolean hasDuration() {
    return !Set.of(Fault.resume, Fault.restart, Fault.heal).contains(fault);
  }

  private boolean isNetworkFault() {
    return Set.of(Fault.cut, Fault.oneway, Fault.slow, Fault.lossy).contains(fault);
  }

  private void allowOptionOnlyIf(boolean applies, String option) {
    if (!applies && spec.commandLine().getParseResult().hasMatchedOption(option)) {
      throw usage(option + " does not apply to " + fault, "remove the option");
    }
  }

  /** Returns the names of the nodes on which the fault has had an effect. */
  private List<String> inject(WritableDirectory cluster) throws IOException, InterruptedException {
    List<Member> all = cluster.requireLayout().members();
    ProcessFaults processes = new ProcessFaults(cluster);
    List<String> names = new ArrayList<>();
    for (Member victim : node.isEmpty() ? all : List.of(victim(cluster))) {
      List<Member> others =
          new ArrayList<>(peerName.isEmpty() ? all : List.of(cluster.member(peerName)));
      others.remove(victim);
      if (others.isEmpty() && isNetworkFault()) {
        throw usage(
            fault
                + " affects the link between two nodes, but only "
                + victim.name()
                + " is selected",
            "specify a different node with --to, in a cluster of two or more nodes");
      }
      boolean hasFault = cluster.timer(victim).state() != NodeProcess.State.STOPPED;
      boolean isDown = !hasFault && cluster.process(victim).running().isEmpty();
      if (isDown && (fault == Fault.resume || fault == Fault.heal)) {
        var down =
            TrimaranException.wrongState(
                "NOT_RUNNING",
                victim.name() + " is not running, and no injected fault has stopped it",
                "trimaran fault restart " + victim.name() + " " + cluster.dirOption());
        if (fault == Fault.heal) {
          new NetworkFaults(cluster).heal(victim, others);
        }
        if (!node.isEmpty()) {
          throw down;
        }
        output.on(console).error(down);
      } else if (hasFault || fault != Fault.resume) {
        long atMs = Instant.now().toEpochMilli();
        applyFault(victim, others, processes, new NetworkFaults(cluster));
        new FaultLog(cluster.path())
            .add(
                new FaultLog.Entry(
                    atMs, fault.name(), victim.name(), peerName, hasDuration() ? seconds : 0));
        names.add(victim.name());
      }
    }
    return names;
  }

  private void applyFault(
      Member victim, List<Member> others, ProcessFaults processes, NetworkFaults network)
      throws IOException, InterruptedException {
    switch (fault) {
      case kill -> processes.kill(victim, seconds);
      case pause -> processes.pause(victim, seconds);
      case resume -> processes.resume(victim);
      case restart -> processes.restart(victim);
      case cut -> network.injectBothWays(victim, others, LinkFault.CUT, seconds);
      case oneway -> network.injectOutgoing(victim, others, LinkFault.CUT, seconds);
      case slow -> network.injectBothWays(victim, others, LinkFault.slow(delayMs), seconds);
      case lossy -> network.injectBothWays(victim, others, LinkFault.lossy(lossPercent), seconds);
      case heal -> {
        processes.resume(victim);
        network.heal(victim, others);
      }
    }
  }

  private Member victim(WritableDirectory cluster) {
    if (!node.equals("leader")) {
      return cluster.member(node);
    }
    return cluster.member(
        LocalCluster.leader(cluster.path())
            .or(() -> LocalCluster.leader(cluster.path(), LEADER_RETRY_TIMEOUT))
            .orElseThrow(() ->
                TrimaranException.wrongState(
                    "NO_LEADER",
                    "the cluster currently has no leader",
                    "specify a node by name, or end all faults with: trimaran fault heal")));
  }

  private static void requireInRange(String option, long value, long max) {
    if (value < 1 || value > max) {
      throw usage(
          option + " is " + value + ", but must be from 1 to " + max, "trimaran fault --help");
    }
  }

  private static TrimaranException usage(String message, String hint) {
    return TrimaranException.usage(message, hint);
  }
}
