package dev.trimaran.cli.cache;

import dev.trimaran.cli.model.Subcommand;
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

  public static Subcommand tree() {
    return new Subcommand(
        "cache",
        CacheCommand::new,
        List.of(
            Subcommand.leaf("get", () -> new CacheSubcommand.Get()),
            Subcommand.leaf("set", () -> new CacheSubcommand.Set()),
            Subcommand.leaf("del", () -> new CacheSubcommand.Del()),
            Subcommand.leaf("ttl", () -> new CacheSubcommand.Ttl()),
            Subcommand.leaf("expire", () -> new CacheSubcommand.Expire()),
            Subcommand.leaf("scan", () -> new ScanCommand()),
            Subcommand.leaf("info", () -> new CacheSubcommand.Info()),
            Subcommand.leaf("hotkeys", () -> new TopKeysCommand.Hot()),
            Subcommand.leaf("bigkeys", () -> new TopKeysCommand.Big()),
            Subcommand.leaf("export", () -> new ExportCommand()),
            Subcommand.leaf("do", () -> new CacheSubcommand.Do())));
  }
}
