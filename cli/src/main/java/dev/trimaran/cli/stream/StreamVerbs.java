package dev.trimaran.cli.stream;

import dev.trimaran.cli.cluster.RestoreCommand;
import dev.trimaran.cli.model.Verb;
import dev.trimaran.cli.output.Console;
import java.util.List;

/** The subcommands of {@code trimaran stream}. */
public final class StreamVerbs {

  private StreamVerbs() {}

  public static Verb of(Console console) {
    return new Verb(
        "stream",
        StreamCommand::new,
        List.of(
            Verb.leaf("append", () -> new AppendCommand(console)),
            Verb.leaf("read", () -> new ReadCommand(console)),
            Verb.leaf("tail", () -> new TailCommand(console)),
            Verb.leaf("list", () -> new StreamListCommand(console)),
            Verb.leaf("info", () -> new InfoCommand(console)),
            Verb.leaf("delete", () -> new StreamDeleteCommand.Delete(console)),
            Verb.leaf("tombstone", () -> new StreamDeleteCommand.Tombstone(console)),
            Verb.leaf("forget", () -> new ForgetCommand(console)),
            Verb.leaf("keys", () -> new KeysCommand(console)),
            Verb.leaf("scavenge", () -> new ScavengeCommand(console)),
            Verb.leaf("backup", () -> new BackupCommand(console)),
            Verb.leaf("verify", () -> new VerifyCommand(console)),
            Verb.leaf("restore", () -> new RestoreCommand(console))));
  }
}
