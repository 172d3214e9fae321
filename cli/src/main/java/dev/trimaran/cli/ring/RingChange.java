package dev.trimaran.cli.ring;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.trimaran.cli.cache.CacheOptions;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.client.cache.RingReply;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.LocalRing;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The subcommands that change the cache cluster (the ring), which moves data. */
abstract sealed class RingChange extends ConsoleCommand
    permits RingChange.Add, RingChange.Remove, RingChange.ReplicationFactor, RingShard {

  @Mixin final CacheOptions connection = new CacheOptions();

  @Option(
      names = "--no-wait",
      description =
          "Return immediately and let the data move in the background. By default, the"
              + " command waits, and exits with code 5 after 60 seconds without progress. Ctrl-C"
              + " does not stop the move.")
  boolean noWait;

  /**
   * Returns the cache cluster in the local cluster directory. Returns empty if the user specified
   * an endpoint or the directory contains no cache cluster.
   */
  Optional<LocalRing> local() {
    return connection.localDirectory().flatMap(LocalRing::in);
  }

  /** {@code trimaran ring add}. */
  @Command(
      name = "add",
      description = {
        "Adds a cache-only node to a local cluster.",
        "Waits until the node has received its share of the data. To bring back a node"
            + " that was removed earlier, specify its name as NODE. A cache-only node (up to"
            + " n16) serves health checks and metrics on the port that its key-value store would"
            + " have."
      },
      footer = {"", "Examples:", "  trimaran ring add", "  trimaran ring add n4 --no-wait"})
  static final class Add extends RingChange {

    @Parameters(
        paramLabel = "[NODE] [-- SERVER_FLAG]",
        arity = "0..*",
        hideParamSyntax = true,
        description =
            "Name of a previously removed node to add again (default: create a new node). Arguments"
                + " after -- are passed as server flags to the node that is started.")
    List<String> words = List.of();

    @Override
    public void run() throws IOException, InterruptedException {
      boolean isNamed = !words.isEmpty() && !words.getFirst().startsWith("-");
      RingState before = RingState.fetch(connection);
      String name = isNamed ? words.getFirst() : freeName(before);
      List<String> flags = words.subList(isNamed ? 1 : 0, words.size());
      Optional<LocalRing> starter = local().filter(ring -> !isNamed || ring.mayStart(name));
      if (starter.isEmpty() && !flags.isEmpty()) {
        throw TrimaranException.usage(
            "'" + flags.getFirst() + "' is a server flag, but this command does not start a node",
            "trimaran ring add " + name);
      }
      Optional<RingReply> existing = before.node(name);
      boolean isMember =
          starter.isEmpty()
              && existing.filter(node -> node.text("state").equals("active")).isPresent();
      if (starter.isEmpty()
          || existing.filter(node -> node.text("state").equals("leaving")).isPresent()) {
        connection.connect().ring(List.of("ADD", name));
      }
      DataMoveMonitor move = new DataMoveMonitor(connection, output(), before, name);
      if (starter.isPresent()) {
        output().progress("starting " + name + " ...");
        move.awaitJoin(
            starter.get().start(name, flags), existing.map(node -> node.number("run")).orElse(0L));
      } else if (local().isPresent()) {
        local().get().setLeaving(name, false);
      }
      report(name, noWait ? move.last() : move.awaitShare(), isMember);
    }

    private String freeName(RingState ring) {
      return local()
          .orElseThrow(() ->
              TrimaranException.invalid(
                  "NOT_LOCAL",
                  "a new node can only be started in a local cluster created by trimaran up",
                  "specify --dir, or start the node on its own machine: trimaran server --name NAME"
                      + " --cache-shards "
                      + ring.shards().size()
                      + " --cache-seeds "
                      + ring.nodes().getFirst().text("bus")
                      + " ..."))
          .freeName(
              ring.nodes().stream().map(node -> node.text("name")).collect(Collectors.toSet()));
    }

    private void report(String name, RingState ring, boolean wasMember) {
      RingReply node = ring.node(name).orElseGet(() -> RingReply.of(null));
      long storedShards = node.number("in_sets_of");
      String detail;
      if (noWait) {
        detail = "its data is moving in the background; see trimaran ring show";
      } else if (ring.shards().size() > 1) {
        detail =
            "it holds "
                + storedShards
                + " of "
                + ring.shards().size()
                + " shards, "
                + node.number("primary_of")
                + " as primary";
      } else {
        detail =
            storedShards > 0
                ? "it holds all keys"
                : "it serves clients, and receives a replica if another node fails. It adds"
                    + " no capacity until you run trimaran ring shard";
      }
      Map<String, Object> data = new LinkedHashMap<>();
      data.put("added", name);
      data.put("waited", !noWait);
      data.put("node", node.data());
      data.put("already_member", wasMember);
      output()
          .result(
              data,
              (wasMember ? name + " is already in the ring" : "added " + name)
                  + " at "
                  + node.text("plain")
                  + "; "
                  + detail);
    }
  }

  /** {@code trimaran ring remove}. */
  @Command(
      name = "remove",
      description = {
        "Removes a node from the cache cluster after moving its data.",
        "Waits until the data has moved to the other nodes. The node then exits, unless it is a"
            + " voter. A voter is a member of the Raft group that records which nodes store which"
            + " keys. To remove a voter from the cluster, use 'trimaran member remove'. A running"
            + " node is not removed if fewer nodes than --cache-min-copies would remain."
      },
      footer = {"", "Example:", "  trimaran ring remove n4"})
  static final class Remove extends RingChange {

    @Parameters(paramLabel = "NODE", description = "Name of the node to remove.")
    String name = "";

    @Option(
        names = "--lost",
        description =
            "Declare that the node will never return. Any data that only this node stored is lost.")
    boolean lost;

    @Override
    public void run() throws IOException, InterruptedException {
      RingState before = RingState.fetch(connection);
      boolean isVoter = before.node(name).filter(node -> node.number("voter") == 1).isPresent();
      String warning = connection.connect().ring(List.of("PLAN", "REMOVE", name)).text("warning");
      connection.connect().ring(lost ? List.of("REMOVE", name, "LOST") : List.of("REMOVE", name));
      if (!warning.isEmpty()) {
        output().note("warning: " + warning);
      }
      Optional<LocalRing> local = local();
      if (local.isPresent()) {
        local.get().setLeaving(name, true);
      }
      if (!noWait) {
        new DataMoveMonitor(connection, output(), before, name)
            .awaitEmpty(() -> !lost && local.filter(ring -> ring.isRunning(name)).isPresent());
      }
      Map<String, Object> data = new LinkedHashMap<>();
      data.put("removed", name);
      data.put("waited", !noWait);
      data.put("voter", isVoter);
      String done =
          noWait
              ? name + " is leaving the ring; follow the progress with trimaran ring show"
              : "removed "
                  + name
                  + (lost
                      ? "; data that had no other replica is lost"
                      : "; the other nodes have its data");
      String advice =
          (lost ? "start it again" : "keep its process running")
              + ", or remove it from the cluster with trimaran member remove "
              + name;
      output()
          .result(
              data,
              isVoter
                  ? done
                      + "\n"
                      + name
                      + " is a voter in the Raft group of the ownership table: "
                      + advice
                  : done);
    }
  }

  /** {@code trimaran ring replication-factor}. */
  @Command(
      name = "replication-factor",
      description = {
        "Changes the number of nodes that store each key.",
        "The cluster keeps serving. Waits until every node has reported its settings, prints the"
            + " plan, and waits until the replicas have been added or dropped. The factor must"
            + " not exceed the number of nodes or be below any node's --cache-min-copies, and"
            + " the new replicas must fit into memory."
      },
      footer = {"", "Example:", "  trimaran ring replication-factor 3"})
  static final class ReplicationFactor extends RingChange {

    @Parameters(
        paramLabel = "N",
        description = "Replication factor, including the primary: 1 to 7.")
    int factor;

    @Override
    public void run() throws InterruptedException {
      RingState before = RingState.fetch(connection);
      long previous = before.health().replicationFactor();
      var move = new DataMoveMonitor(connection, output(), before, "replication factor " + factor);
      if (previous != factor) {
        move.awaitReports();
        String text = Integer.toString(factor);
        RingReply plan = connection.connect().ring(List.of("PLAN", "REPLICATION-FACTOR", text));
        var table = new ByteArrayOutputStream();
        RingQuery.Plan.print(new PrintStream(table, true, UTF_8), plan);
        table.toString(UTF_8).lines().forEach(output()::note);
        connection.connect().ring(List.of("REPLICATION-FACTOR", text));
      }
      if (!noWait) {
        move.awaitFactor(factor);
      }
      Map<String, Object> data = new LinkedHashMap<>();
      data.put("replication_factor", factor);
      data.put("previous", previous);
      data.put("waited", !noWait);
      String done =
          previous == factor
              ? "the replication factor is already " + factor
              : "changed the replication factor from " + previous + " to " + factor;
      output().result(data, noWait ? done + "; follow the progress with trimaran ring show" : done);
    }
  }
}
