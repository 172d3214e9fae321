package dev.trimaran.cli.ring;

import static dev.trimaran.cli.output.Table.orDash;

import dev.trimaran.cli.cache.CacheOptions;
import dev.trimaran.cli.output.ConsoleCommand;
import dev.trimaran.cli.output.Table;
import dev.trimaran.client.cache.RingReply;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The {@code trimaran ring} subcommands that do not change the cluster. */
abstract sealed class RingQuery extends ConsoleCommand {

  @Mixin final CacheOptions connection = new CacheOptions();

  /** {@code trimaran ring show}. */
  @Command(
      name = "show",
      description = {
        "Shows the cache nodes and the hash slots (groups of keys) that each node stores.",
        "Key counts and memory usage may be a few seconds old. The state 'cannot write'"
            + " marks a node whose disk is full or whose snapshots fail."
      },
      footer = {"", "Example:", "  trimaran ring show --ranges"})
  static final class Show extends RingQuery {

    @Option(
        names = "--ranges",
        description =
            "List every slot range. By default, more than 16 ranges are drawn as a compact"
                + " map.")
    boolean ranges;

    @Override
    public void run() {
      RingState ring = RingState.fetch(connection);
      output().result(ring.data(), out -> new RingPrinter(ring).print(out, ranges));
      ring.minorityWarning().ifPresent(output()::note);
    }
  }

  /** {@code trimaran ring lookup}. */
  @Command(
      name = "lookup",
      description = "Shows the hash slot, primary and replicas of a key.",
      footer = {"", "Example:", "  trimaran ring lookup user:1"})
  static final class Lookup extends RingQuery {

    @Parameters(paramLabel = "KEY", description = "Key to locate. The key does not have to exist.")
    String key = "";

    @Override
    public void run() {
      RingReply location = connection.connect().ring(List.of("LOOKUP", key));
      Table table =
          new Table("SLOT", "SHARD", "PRIMARY", "REPLICAS", "EPOCH")
              .row(
                  location.number("slot"),
                  location.number("vnode"),
                  orDash(location.text("primary")),
                  orDash(String.join(",", RingState.replicas(location))),
                  location.number("epoch"));
      output().result(location.data(), table::print);
      RingState.fetch(connection).minorityWarning().ifPresent(output()::note);
    }
  }

  /** {@code trimaran ring plan}. */
  @Command(
      name = "plan",
      description = {
        "Previews how data would move after a change of the nodes or the replication factor.",
        "The cluster is not changed."
      },
      footer = {"", "Example:", "  trimaran ring plan --add n4 --add n5"})
  static final class Plan extends RingQuery {

    @Option(
        names = "--add",
        paramLabel = "NAME",
        description = "Name of a node to add in the preview. This option can be repeated.")
    List<String> added = List.of();

    @Option(
        names = "--remove",
        paramLabel = "NAME",
        description = "Name of a node to remove in the preview. This option can be repeated.")
    List<String> removed = List.of();

    @Option(
        names = "--replication-factor",
        paramLabel = "N",
        description = "Replication factor in the preview (default: the current factor).")
    @Nullable Integer factor;

    @Override
    public void run() {
      List<String> words = new ArrayList<>(List.of("PLAN"));
      removed.forEach(name -> words.addAll(List.of("REMOVE", name)));
      added.forEach(name -> words.addAll(List.of("ADD", name)));
      if (factor != null) {
        words.addAll(List.of("REPLICATION-FACTOR", factor.toString()));
      }
      RingReply plan = connection.connect().ring(words);
      output().result(plan.data(), out -> print(out, plan));
      if (!plan.text("warning").isEmpty()) {
        output().note("warning: " + plan.text("warning"));
      }
      RingState.fetch(connection).minorityWarning().ifPresent(output()::note);
    }

    static void print(PrintStream out, RingReply plan) {
      Table table = new Table("NODE", "HOLDS", "WOULD HOLD", "WOULD BE PRIMARY OF");
      for (RingReply node : plan.parts("nodes")) {
        table.row(
            node.text("name"),
            node.number("holds"),
            node.number("would_hold"),
            node.number("would_be_primary_of"));
      }
      table.print(out);
      out.println();
      out.println(
          plan.number("moved") + " of " + plan.number("copies") + " replicas of shards would move");
    }
  }
}
