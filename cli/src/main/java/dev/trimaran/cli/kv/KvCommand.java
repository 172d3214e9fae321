package dev.trimaran.cli.kv;

import dev.trimaran.cli.model.Subcommand;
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

  public static Subcommand tree() {
    Subcommand lease =
        new Subcommand(
            "lease",
            LeaseCommand::new,
            List.of(
                Subcommand.leaf("grant", () -> new LeaseSubcommand.Grant()),
                Subcommand.leaf("revoke", () -> new LeaseSubcommand.Revoke()),
                Subcommand.leaf("timetolive", () -> new LeaseSubcommand.TimeToLive()),
                Subcommand.leaf("list", () -> new LeaseSubcommand.ListAll()),
                Subcommand.leaf("keep-alive", () -> new KeepAliveCommand())));
    return new Subcommand(
        "kv",
        KvCommand::new,
        List.of(
            Subcommand.leaf("get", () -> new GetCommand()),
            Subcommand.leaf("put", () -> new PutCommand()),
            Subcommand.leaf("del", () -> new DelCommand()),
            Subcommand.leaf("watch", () -> new WatchCommand()),
            Subcommand.leaf("txn", () -> new TxnCommand()),
            Subcommand.leaf("compact", () -> new CompactCommand()),
            lease));
  }
}
