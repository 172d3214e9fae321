package dev.trimaran.cli.ring;

import dev.trimaran.cli.model.Subcommand;
import dev.trimaran.cli.output.Console;
import java.util.List;

/** The subcommands of {@code trimaran ring}. */
public final class RingSubcommands {

  private RingSubcommands() {}

  public static Subcommand of(Console console) {
    return new Subcommand(
        "ring",
        RingCommand::new,
        List.of(
            Subcommand.leaf("show", () -> new RingQuery.Show(console)),
            Subcommand.leaf("lookup", () -> new RingQuery.Lookup(console)),
            Subcommand.leaf("plan", () -> new RingQuery.Plan(console)),
            Subcommand.leaf("add", () -> new RingChange.Add(console)),
            Subcommand.leaf("remove", () -> new RingChange.Remove(console))));
  }
}
