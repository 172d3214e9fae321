package dev.trimaran.cli.ring;

import dev.trimaran.cli.model.Verb;
import dev.trimaran.cli.output.Console;
import java.util.List;

/** The subcommands of {@code trimaran ring}. */
public final class RingVerbs {

  private RingVerbs() {}

  public static Verb of(Console console) {
    return new Verb(
        "ring",
        RingCommand::new,
        List.of(
            Verb.leaf("show", () -> new RingQuery.Show(console)),
            Verb.leaf("lookup", () -> new RingQuery.Lookup(console)),
            Verb.leaf("plan", () -> new RingQuery.Plan(console)),
            Verb.leaf("add", () -> new RingChange.Add(console)),
            Verb.leaf("remove", () -> new RingChange.Remove(console))));
  }
}
