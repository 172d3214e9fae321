package dev.trimaran.cli.stream;

import dev.trimaran.cli.model.Subcommand;
import dev.trimaran.cli.output.Console;
import java.util.List;

/** The subcommands of {@code trimaran sub}. */
public final class SubscriptionSubcommands {

  private SubscriptionSubcommands() {}

  public static Subcommand of(Console console) {
    return new Subcommand(
        "sub",
        SubscriptionCommand::new,
        List.of(
            Subcommand.leaf("list", () -> new SubscriptionListCommand(console)),
            Subcommand.leaf("create", () -> new SubscriptionCreateCommand(console)),
            Subcommand.leaf("delete", () -> new GroupCommand.Delete(console)),
            Subcommand.leaf("parked", () -> new GroupCommand.Parked(console)),
            Subcommand.leaf("replay", () -> new GroupCommand.Replay(console))));
  }
}
