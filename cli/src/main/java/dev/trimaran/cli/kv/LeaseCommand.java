package dev.trimaran.cli.kv;

import picocli.CommandLine.Command;

/** {@code trimaran kv lease}, the parent of the lease subcommands. */
@Command(
    name = "lease",
    description = "Manages leases. When a lease expires, the keys attached to it are deleted.",
    footer = {
      "",
      "Examples:",
      "  trimaran kv lease grant 60",
      "  trimaran kv put session alive --lease 694d77aa9e38260f"
    })
public final class LeaseCommand {}
