package dev.trimaran.operations.local.fault;

import dev.trimaran.base.port.LinkFault;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.directory.WritableDirectory;
import dev.trimaran.operations.local.layout.Layout.Member;
import dev.trimaran.operations.local.layout.NodeProcess;
import dev.trimaran.operations.local.process.StoreLeader;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/**
 * A fault, or the end of a fault.
 *
 * @param node a node's name, {@code leader}, or an empty string to heal all nodes
 * @param peerName the other end of the affected link, or an empty string for all links of the node
 * @param seconds the duration, from 1 to 3600
 * @param delayMs the delay that {@code slow} adds in each direction
 * @param lossPercent the share of messages that {@code lossy} drops
 */
public record Fault(
    Kind kind, String node, String peerName, long seconds, long delayMs, int lossPercent) {

  /** The faults, spelled as on the command line and in the fault log. */
  public enum Kind {
    kill,
    pause,
    resume,
    restart,
    cut,
    oneway,
    slow,
    lossy,
    heal;

    public boolean hasDuration() {
      return this != resume && this != restart && this != heal;
    }

    public boolean affectsNetwork() {
      return this == cut || this == oneway || this == slow || this == lossy;
    }
  }

  /**
   * Timeout for retrying the search for the leader. It is longer than the timeout of the first
   * attempt, so that a busy machine can respond.
   */
  private static final Duration LEADER_RETRY_TIMEOUT = Duration.ofSeconds(5);

  public Fault {
    requireInRange("--for", seconds, LinkFault.MAX_SECONDS);
    requireInRange("--delay", delayMs, LinkFault.MAX_DELAY_MS);
    requireInRange("--loss", lossPercent, 100);
    if (node.isEmpty() && kind != Kind.heal) {
      throw TrimaranException.usage(
          "the fault " + kind + " requires a node", "trimaran fault " + kind + " leader");
    }
  }

  /**
   * Injects the fault into the cluster in a directory, and returns the names of the affected nodes.
   *
   * @param dashboardPassword the dashboard's password if the cluster is not secure, or an empty
   *     string
   * @param skipped receives an error for each stopped node that healing all nodes does not restart
   */
  public List<String> inject(
      Path directory, String dashboardPassword, Consumer<TrimaranException> skipped)
      throws IOException, InterruptedException {
    var cluster = new WritableDirectory(directory);
    cluster.requireLayout();
    if (kind.affectsNetwork() && !cluster.isChaosAllowed()) {
      throw TrimaranException.denied(
          "NO_CHAOS",
          kind
              + " is a network fault, and the cluster in "
              + cluster.path()
              + " was started without --chaos",
          "if you can afford to lose its data, run trimaran down and then trimaran up --chaos");
    }
    try (FileChannel _ = cluster.lockFaults()) {
      return inject(cluster, new NetworkFaults(cluster, dashboardPassword), skipped);
    }
  }

  private List<String> inject(
      WritableDirectory cluster, NetworkFaults network, Consumer<TrimaranException> skipped)
      throws IOException, InterruptedException {
    List<Member> all = cluster.requireLayout().members();
    ProcessFaults processes = new ProcessFaults(cluster);
    List<String> names = new ArrayList<>();
    for (Member victim : node.isEmpty() ? all : List.of(victim(cluster))) {
      List<Member> others =
          new ArrayList<>(peerName.isEmpty() ? all : List.of(cluster.member(peerName)));
      others.remove(victim);
      if (others.isEmpty() && kind.affectsNetwork()) {
        throw TrimaranException.usage(
            kind
                + " affects the link between two nodes, but only "
                + victim.name()
                + " is selected",
            "specify a different node with --to, in a cluster of two or more nodes");
      }
      boolean hasFault = cluster.timer(victim).state() != NodeProcess.State.STOPPED;
      boolean isDown = !hasFault && cluster.process(victim).running().isEmpty();
      if (isDown && (kind == Kind.resume || kind == Kind.heal)) {
        var down =
            TrimaranException.wrongState(
                "NOT_RUNNING",
                victim.name() + " is not running, and no injected fault has stopped it",
                "trimaran fault restart " + victim.name() + " " + cluster.dirOption());
        if (kind == Kind.heal) {
          healLinks(victim, others, network);
        }
        if (!node.isEmpty()) {
          throw down;
        }
        skipped.accept(down);
      } else if (hasFault || kind != Kind.resume) {
        long atMs = Instant.now().toEpochMilli();
        applyFault(victim, others, processes, network);
        new FaultLog(cluster.path())
            .add(
                new FaultLog.Entry(
                    atMs, kind.name(), victim.name(), peerName, kind.hasDuration() ? seconds : 0));
        names.add(victim.name());
      }
    }
    return names;
  }

  private void applyFault(
      Member victim, List<Member> others, ProcessFaults processes, NetworkFaults network)
      throws IOException, InterruptedException {
    switch (kind) {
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
        healLinks(victim, others, network);
      }
    }
  }

  private void healLinks(Member victim, List<Member> others, NetworkFaults network) {
    if (!network.cluster().isChaosAllowed()) {
      return;
    }
    if (node.isEmpty() && peerName.isEmpty()) {
      network.healOutgoing(victim, others); // Every node is healed, so one direction is enough.
    } else {
      network.heal(victim, others);
    }
  }

  private Member victim(WritableDirectory cluster) {
    if (!node.equals("leader")) {
      return cluster.member(node);
    }
    return cluster.member(
        StoreLeader.find(cluster)
            .or(() -> StoreLeader.find(cluster, LEADER_RETRY_TIMEOUT))
            .orElseThrow(() ->
                TrimaranException.wrongState(
                    "NO_LEADER",
                    "the cluster currently has no leader",
                    "specify a node by name, or end all faults with: trimaran fault heal")));
  }

  private static void requireInRange(String option, long value, long max) {
    if (value < 1 || value > max) {
      throw TrimaranException.usage(
          option + " is " + value + ", but must be from 1 to " + max, "trimaran fault --help");
    }
  }
}
