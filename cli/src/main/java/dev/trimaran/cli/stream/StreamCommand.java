package dev.trimaran.cli.stream;

import dev.trimaran.cli.cluster.RestoreCommand;
import dev.trimaran.cli.model.Subcommand;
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

  public static Subcommand tree() {
    return new Subcommand(
        "stream",
        StreamCommand::new,
        List.of(
            Subcommand.leaf("append", () -> new AppendCommand()),
            Subcommand.leaf("read", () -> new ReadCommand()),
            Subcommand.leaf("tail", () -> new TailCommand()),
            Subcommand.leaf("list", () -> new StreamListCommand()),
            Subcommand.leaf("info", () -> new InfoCommand()),
            Subcommand.leaf("delete", () -> new StreamDeleteCommand.Delete()),
            Subcommand.leaf("tombstone", () -> new StreamDeleteCommand.Tombstone()),
            Subcommand.leaf("forget", () -> new ForgetCommand()),
            Subcommand.leaf("keys", () -> new KeysCommand()),
            UserCommand.tree(),
            Subcommand.leaf("scavenge", () -> new ScavengeCommand()),
            Subcommand.leaf("schema", () -> new SchemaCommand()),
            Subcommand.leaf("backup", () -> new BackupCommand()),
            Subcommand.leaf("verify", () -> new VerifyCommand()),
            Subcommand.leaf("restore", () -> new RestoreCommand())));
  }
}
