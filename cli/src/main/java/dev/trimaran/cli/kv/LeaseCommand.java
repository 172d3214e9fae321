package dev.trimaran.cli.kv;

import picocli.CommandLine.Command;

/** {@code trimaran kv lease}, the parent of the lease subcommands. */
@Command(
    name = "lease",
    description = "Manages leases, which delete their keys when they expire.",
    footer = {
      "",
      "Examples:",
      "  trimaran kv lease grant 60",
      "  trimaran kv put session alive --lease 694d77aa9e38260f"
    },
    mixinStandardHelpOptions = true)
public final class LeaseCommand {}
