package dev.trimaran.cli.cluster;

import dev.trimaran.cli.model.Converters;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.fault.Fault;
import java.io.IOException;
import java.util.List;
import java.util.Map;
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
      "Each fault ends automatically after the time given by --for. The network faults"
          + " (cut, oneway, slow and lossy) need a cluster that was started with trimaran up"
          + " --chaos. While resume and heal only undo injected faults, restart also starts a"
          + " node that is down for another reason.",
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
    })
public final class FaultCommand extends ConsoleCommand {

  @Mixin private final DirectoryOption directory = new DirectoryOption();

  @Parameters(
      index = "0",
      paramLabel = "FAULT",
      description = "Fault to inject, from the list above.")
  Fault.Kind fault = Fault.Kind.heal;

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

  @Override
  public void run() throws IOException, InterruptedException {
    var request = new Fault(fault, node, peerName, seconds, delayMs, lossPercent);
    boolean hasDuration = fault.hasDuration();
    allowOptionOnlyIf(hasDuration, "--for");
    allowOptionOnlyIf(fault.affectsNetwork() || fault == Fault.Kind.heal, "--to");
    allowOptionOnlyIf(fault == Fault.Kind.slow, "--delay");
    allowOptionOnlyIf(fault == Fault.Kind.lossy, "--loss");
    String password = System.getenv().getOrDefault("TRIMARAN_DASHBOARD_PASSWORD", "");
    List<String> names = request.inject(directory.path, password, output()::error);
    String line =
        names.isEmpty()
            ? "nothing to "
                + fault
                + (node.isEmpty() ? "" : ": " + node + " is neither killed nor paused")
            : fault
                + " "
                + String.join(", ", targets(names))
                + (hasDuration ? " for " + seconds + " s" : "");
    output()
        .result(
            Map.of(
                "fault",
                fault.name(),
                "nodes",
                names,
                "to",
                peerName,
                "seconds",
                hasDuration ? seconds : 0),
            line);
  }

  /** Returns the names of the affected nodes, or of their links to the node of {@code --to}. */
  private List<String> targets(List<String> names) {
    if (peerName.isEmpty()) {
      return names;
    }
    String link = (fault == Fault.Kind.oneway ? "->" : "-") + peerName;
    return names.stream().filter(name -> !name.equals(peerName)).map(name -> name + link).toList();
  }

  private void allowOptionOnlyIf(boolean applies, String option) {
    if (!applies && spec.commandLine().getParseResult().hasMatchedOption(option)) {
      throw TrimaranException.usage(option + " does not apply to " + fault, "remove the option");
    }
  }
}
