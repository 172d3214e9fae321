package dev.trimaran.cli.ring;

import dev.trimaran.cli.cache.CacheOptions;
import dev.trimaran.cli.output.Console;
import dev.trimaran.cli.output.Output;
import dev.trimaran.cli.output.OutputOptions;
import dev.trimaran.cli.output.Table;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The verbs that change nothing. */
abstract sealed class RingQuery implements Runnable {

  private final Console console;

  @Mixin final CacheOptions connection = new CacheOptions();
  @Mixin private final OutputOptions output = new OutputOptions();

  RingQuery(Console console) {
    this.console = console;
  }

  Output answers() {
    return output.on(console);
  }

  /** {@code trimaran ring show}. */
  @Command(
      name = "show",
      description = "The nodes, their shares of the data, and who holds which slots.",
      mixinStandardHelpOptions = true)
  static final class Show extends RingQuery {

    @Option(names = "--ranges", description = "List all ranges of slots, in place of the map.")
    boolean ranges;

    Show(Console console) {
      super(console);
    }

    @Override
    public void run() {
      RingState ring = RingState.ask(connection);
      answers().answer(ring.data(), out -> new RingPicture(ring).print(out, ranges));
    }
  }

  /** {@code trimaran ring lookup}. */
  @Command(
      name = "lookup",
      description = "Where a key lives, whether or not it exists.",
      mixinStandardHelpOptions = true)
  static final class Lookup extends RingQuery {

    @Parameters(paramLabel = "KEY")
    String key = "";

    Lookup(Console console) {
      super(console);
    }

    @Override
    public void run() {
      Fields place = Fields.ask(connection, List.of("LOOKUP", key));
      Table table =
          new Table("SLOT", "VNODE", "PRIMARY", "COPIES", "EPOCH")
              .row(
                  place.number("slot"),
                  place.number("vnode"),
                  RingPicture.orDash(place.text("primary")),
                  RingPicture.orDash(String.join(",", RingState.copies(place))),
                  place.number("epoch"));
      answers().answer(place.data(), table::print);
    }
  }

  /** {@code trimaran ring plan}. */
  @Command(
      name = "plan",
      description = "What would move if nodes joined or left; it moves nothing.",
      mixinStandardHelpOptions = true)
  static final class Plan extends RingQuery {

    @Option(names = "--add", paramLabel = "NAME", description = "A node that joins; repeatable.")
    List<String> added = List.of();

    @Option(
        names = "--remove",
        paramLabel = "NAME",
        description = "A node that leaves; repeatable.")
    List<String> removed = List.of();

    Plan(Console console) {
      super(console);
    }

    @Override
    public void run() {
      List<String> words = new ArrayList<>(List.of("PLAN"));
      removed.forEach(name -> words.addAll(List.of("REMOVE", name)));
      added.forEach(name -> words.addAll(List.of("ADD", name)));
      Fields plan = Fields.ask(connection, words);
      answers().answer(plan.data(), out -> print(out, plan));
    }

    private static void print(PrintStream out, Fields plan) {
      Table table = new Table("NODE", "HOLDS", "WOULD HOLD", "WOULD BE PRIMARY OF");
      for (Fields node : plan.parts("nodes")) {
        table.row(
            node.text("name"),
            node.number("holds"),
            node.number("would_hold"),
            node.number("would_be_primary_of"));
      }
      table.print(out);
      out.println();
      out.println(
          plan.number("moved")
              + " of "
              + plan.number("copies")
              + " copies of virtual nodes would move");
    }
  }
}
