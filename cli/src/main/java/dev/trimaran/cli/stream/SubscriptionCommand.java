package dev.trimaran.cli.stream;

import picocli.CommandLine.Command;

/** {@code trimaran sub}, the parent of the persistent subscription subcommands. */
@Command(
    name = "sub",
    description = {
      "Manages persistent subscriptions (consumer groups).",
      "The consumers in a group share the work: each event of a stream is delivered to one of them."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran sub create orders billing --from start",
      "  trimaran sub list"
    },
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND")
final class SubscriptionCommand {}
