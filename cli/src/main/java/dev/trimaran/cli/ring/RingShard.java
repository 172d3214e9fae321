package dev.trimaran.cli.ring;

import dev.trimaran.cli.output.Table;
import dev.trimaran.client.cache.RingReply;
import dev.trimaran.client.failure.TrimaranException;
import dev.trimaran.operations.local.LocalRing;
import dev.trimaran.operations.text.ByteSize;
import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code trimaran ring shard}. */
@Command(
    name = "shard",
    description = {
      "Converts an unsharded cache cluster into a sharded one, so that all nodes share the keys.",
      "The cache's clients wait while the nodes divide their keys, and are served while the"
          + " keys move. The command is rejected if a node is down or runs release 0.8.0,"
          + " if a database other than 0 has keys, or if a node lacks memory. If it is"
          + " interrupted, repeat it. Only a restore can undo the conversion."
    },
    footer = {"", "Examples:", "  trimaran ring shard --plan", "  trimaran ring shard"})
final class RingShard extends RingChange {
  @Option(
      names = "--plan",
      description =
          "Change nothing. List the last day's requests that a sharded cluster would have"
              + " rejected, and show the capacity before and after.")
  boolean isPlan;

  @Option(
      names = "--force",
      description = "Convert the cluster even if --plan lists rejected requests.")
  boolean isForced;

  @Override
  public void run() throws IOException, InterruptedException {
    if (isPlan && (isForced || noWait)) {
      throw TrimaranException.usage(
          "--plan changes nothing, so --force and --no-wait do not apply",
          "trimaran ring shard --plan");
    }
    RingState before = RingState.fetch(connection);
    requireCommand(before);
    var move = new DataMoveMonitor(connection, output(), before, "the conversion");
    move.awaitReports();
    if (isPlan) {
      RingReply plan = connection.connect().ring(List.of("SHARD", "PLAN"));
      output().result(plan.data(), out -> print(out, plan));
      return;
    }

    try {
      connection.connect().ring(isForced ? List.of("SHARD", "FORCE") : List.of("SHARD"));
    } catch (TrimaranException e) {
      if (e.isDefinite()) {
        throw e;
      }
      output()
          .note(
              "the cache has not answered yet; if the conversion does not follow, repeat this command");
    }
    move.awaitSharded();
    Optional<LocalRing> local = local();
    if (local.isPresent()) {
      local.get().markSharded();
    }
    RingState after = noWait ? move.last() : move.awaitBalance();
    boolean wasSharded = before.shards().size() > 1;
    Map<String, Object> data = new LinkedHashMap<>();
    data.put("shards", after.shards().size());
    data.put("already_sharded", wasSharded);
    data.put("waited", !noWait);
    output()
        .result(
            data,
            (wasSharded ? "the cluster already has " : "the cluster now has ")
                + after.shards().size()
                + " shards"
                + (noWait
                    ? "; follow the moves with trimaran ring show"
                    : ", spread over its nodes; add capacity with trimaran ring add"));
  }

  private static void requireCommand(RingState ring) {
    if (ring.reply().number("can_shard") == 0) {
      throw TrimaranException.wrongState(
          "OLD_RELEASE",
          ring.reply().text("self") + " runs release 0.8.0, which cannot shard a cluster",
          "upgrade all nodes first");
    }
  }

  private static void print(PrintStream out, RingReply plan) {
    Table nodes = new Table("NODE", "MEMORY", "WOULD USE", "LIMIT", "CLUSTER PORT");
    for (RingReply node : plan.parts("nodes")) {
      nodes.row(
          node.text("name"),
          size(node, "bytes"),
          size(node, "would_store_bytes"),
          size(node, "max_bytes"),
          node.text("cluster"));
    }
    nodes.print(out);
    out.printf(
        "%nThe cache holds %s. Its capacity would change from %s to %s.%n",
        size(plan, "data_bytes"),
        size(plan, "capacity_before_bytes"),
        size(plan, "capacity_after_bytes"));
    if (plan.number("capacity_with_spare_bytes") > 0) {
      out.printf(
          "Up to %s, it could replace a failed node.%n", size(plan, "capacity_with_spare_bytes"));
    }
    out.println();
    printRejected(out, plan);
    plan.texts("obstacles")
        .forEach(obstacle -> out.printf("%nThe cluster cannot be sharded yet: %s.%n", obstacle));
  }

  private static void printRejected(PrintStream out, RingReply plan) {
    Duration observed = Duration.ofSeconds(plan.number("observed_seconds"));
    String period =
        observed.toDays() > 0
            ? "in the last day"
            : "since the last start of a node, %s h %s min ago"
                .formatted(observed.toHours(), observed.toMinutesPart());
    List<RingReply> rejected = plan.parts("rejected");
    if (rejected.isEmpty()) {
      out.println("A sharded cluster would have rejected no request " + period + ".");
      return;
    }
    out.println("A sharded cluster would have rejected these requests " + period + ":");
    for (RingReply use : rejected) {
      String library = use.text("library");
      out.printf(
          "%n  %s%s from %s: %s%n    %s%n",
          printable(use.text("command")),
          switch (use.text("kind")) {
            case "transaction" -> " in a transaction";
            case "script" -> ", inside the script,";
            default -> "";
          },
          library.isEmpty() ? "an unnamed client library" : printable(library),
          use.number("count"),
          use.text("remedy"));
    }
    out.printf("%nChange those clients first, and then run: trimaran ring shard --force%n");
  }

  /** Clients choose these names. */
  private static String printable(String name) {
    return name.replaceAll("\\p{Cntrl}", "?");
  }

  private static String size(RingReply reply, String field) {
    return ByteSize.text(reply.number(field));
  }
}
