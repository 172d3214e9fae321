package dev.trimaran.cli.stream;

import dev.trimaran.cli.cluster.RestoreCommand;
import dev.trimaran.cli.model.Subcommand;
import dev.trimaran.cli.output.Console;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code trimaran stream}, the parent of the stream subcommands. */
@Command(
    name = "stream",
    description = "Appends, reads, deletes and backs up events in the event store.",
    footer = {
      "",
      "Examples:",
      "  trimaran stream append order-1 OrderPlaced '{\"total\": 12}'",
      "  trimaran stream read order-1"
    },
    synopsisSubcommandLabel = "COMMAND")
public final class StreamCommand {

  private StreamCommand() {}

  public static Subcommand tree(Console console) {
    return new Subcommand(
        "stream",
        StreamCommand::new,
        List.of(
            Subcommand.leaf("append", () -> new AppendCommand(console)),
            Subcommand.leaf("read", () -> new ReadCommand(console)),
            Subcommand.leaf("tail", () -> new TailCommand(console)),
            Subcommand.leaf("list", () -> new StreamListCommand(console)),
            Subcommand.leaf("info", () -> new InfoCommand(console)),
            Subcommand.leaf("delete", () -> new StreamDeleteCommand.Delete(console)),
            Subcommand.leaf("tombstone", () -> new StreamDeleteCommand.Tombstone(console)),
            Subcommand.leaf("forget", () -> new ForgetCommand(console)),
            Subcommand.leaf("keys", () -> new KeysCommand(console)),
            Subcommand.leaf("scavenge", () -> new ScavengeCommand(console)),
            Subcommand.leaf("backup", () -> new BackupCommand(console)),
            Subcommand.leaf("verify", () -> new VerifyCommand(console)),
            Subcommand.leaf("restore", () -> new RestoreCommand(console))));
  }
}
