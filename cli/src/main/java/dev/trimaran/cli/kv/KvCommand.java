package dev.trimaran.cli.kv;

import dev.trimaran.cli.model.Subcommand;
import dev.trimaran.cli.output.Console;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code trimaran kv}, the parent of the key-value subcommands. */
@Command(
    name = "kv",
    description = {
      "Reads, writes and watches keys in the key-value store.",
      "These subcommands use the etcd v3 protocol, so they also work with etcd."
    },
    footer = {"", "Examples:", "  trimaran kv put hello world", "  trimaran kv get hello"})
public final class KvCommand {

  private KvCommand() {}

  public static Subcommand tree(Console console) {
    Subcommand lease =
        new Subcommand(
            "lease",
            LeaseCommand::new,
            List.of(
                Subcommand.leaf("grant", () -> new LeaseSubcommand.Grant(console)),
                Subcommand.leaf("revoke", () -> new LeaseSubcommand.Revoke(console)),
                Subcommand.leaf("timetolive", () -> new LeaseSubcommand.TimeToLive(console)),
                Subcommand.leaf("list", () -> new LeaseSubcommand.ListAll(console)),
                Subcommand.leaf("keep-alive", () -> new KeepAliveCommand(console))));
    return new Subcommand(
        "kv",
        KvCommand::new,
        List.of(
            Subcommand.leaf("get", () -> new GetCommand(console)),
            Subcommand.leaf("put", () -> new PutCommand(console)),
            Subcommand.leaf("del", () -> new DelCommand(console)),
            Subcommand.leaf("watch", () -> new WatchCommand(console)),
            Subcommand.leaf("txn", () -> new TxnCommand(console)),
            Subcommand.leaf("compact", () -> new CompactCommand(console)),
            lease));
  }
}
