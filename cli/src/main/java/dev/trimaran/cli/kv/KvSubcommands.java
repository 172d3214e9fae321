package dev.trimaran.cli.kv;

import dev.trimaran.cli.model.Subcommand;
import dev.trimaran.cli.output.Console;
import java.util.List;

/** The subcommands of {@code trimaran kv}. */
public final class KvSubcommands {

  private KvSubcommands() {}

  public static Subcommand of(Console console) {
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
