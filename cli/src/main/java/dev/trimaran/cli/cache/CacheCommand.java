package dev.trimaran.cli.cache;

import dev.trimaran.cli.model.Subcommand;
import dev.trimaran.cli.output.Console;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code trimaran cache}, the parent of the cache subcommands. */
@Command(
    name = "cache",
    description = {
      "Reads, writes and inspects the cache.",
      "These subcommands use the Redis protocol. All of them except hotkeys, bigkeys and export"
          + " also work with a Redis server."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran cache set greeting hello --ttl 60",
      "  trimaran cache get greeting"
    })
public final class CacheCommand {

  private CacheCommand() {}

  public static Subcommand tree(Console console) {
    return new Subcommand(
        "cache",
        CacheCommand::new,
        List.of(
            Subcommand.leaf("get", () -> new CacheSubcommand.Get(console)),
            Subcommand.leaf("set", () -> new CacheSubcommand.Set(console)),
            Subcommand.leaf("del", () -> new CacheSubcommand.Del(console)),
            Subcommand.leaf("ttl", () -> new CacheSubcommand.Ttl(console)),
            Subcommand.leaf("expire", () -> new CacheSubcommand.Expire(console)),
            Subcommand.leaf("scan", () -> new ScanCommand(console)),
            Subcommand.leaf("info", () -> new CacheSubcommand.Info(console)),
            Subcommand.leaf("hotkeys", () -> new TopKeysCommand.Hot(console)),
            Subcommand.leaf("bigkeys", () -> new TopKeysCommand.Big(console)),
            Subcommand.leaf("export", () -> new ExportCommand(console)),
            Subcommand.leaf("do", () -> new CacheSubcommand.Do(console))));
  }
}
