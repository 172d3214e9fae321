package dev.trimaran.cli.stream;

import dev.trimaran.cli.cluster.RestoreCommand;
import dev.trimaran.cli.model.Subcommand;
import dev.trimaran.cli.output.Console;
import java.util.List;

/** The subcommands of {@code trimaran stream}. */
public final class StreamSubcommands {

  private StreamSubcommands() {}

  public static Subcommand of(Console console) {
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
