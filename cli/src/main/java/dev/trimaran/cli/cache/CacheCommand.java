package dev.trimaran.cli.cache;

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
    },
    mixinStandardHelpOptions = true)
public final class CacheCommand {}
