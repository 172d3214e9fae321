package dev.trimaran.cli.stream;

import dev.trimaran.cli.model.Subcommand;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code trimaran sub}, the parent of the persistent subscription subcommands. */
@Command(
    name = "sub",
    description = {
      "Manages persistent subscriptions (consumer groups).",
      "The consumers in a group share the work: each event of a stream is delivered to one of them."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran sub create orders billing --from start",
      "  trimaran sub list"
    },
    synopsisSubcommandLabel = "COMMAND")
public final class SubscriptionCommand {

  private SubscriptionCommand() {}

  public static Subcommand tree() {
    return new Subcommand(
        "sub",
        SubscriptionCommand::new,
        List.of(
            Subcommand.leaf("list", () -> new SubscriptionListCommand()),
            Subcommand.leaf("create", () -> new SubscriptionCreateCommand()),
            Subcommand.leaf("delete", () -> new GroupCommand.Delete()),
            Subcommand.leaf("parked", () -> new GroupCommand.Parked()),
            Subcommand.leaf("replay", () -> new GroupCommand.Replay())));
  }
}
