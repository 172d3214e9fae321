package dev.trimaran.cli.stream;

import dev.trimaran.cli.model.Verb;
import dev.trimaran.cli.output.Console;
import java.util.List;

/** The subcommands of {@code trimaran sub}. */
public final class SubscriptionVerbs {

  private SubscriptionVerbs() {}

  public static Verb of(Console console) {
    return new Verb(
        "sub",
        SubscriptionCommand::new,
        List.of(
            Verb.leaf("list", () -> new SubscriptionListCommand(console)),
            Verb.leaf("create", () -> new SubscriptionCreateCommand(console)),
            Verb.leaf("delete", () -> new GroupCommand.Delete(console)),
            Verb.leaf("parked", () -> new GroupCommand.Parked(console)),
            Verb.leaf("replay", () -> new GroupCommand.Replay(console))));
  }
}
