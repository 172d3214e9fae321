package dev.trimaran.cli.stream;

import picocli.CommandLine.Command;

/** {@code trimaran stream}, the parent of the stream subcommands. */
@Command(
    name = "stream",
    description = "Appends, reads, deletes and backs up events in the event store.",
    footer = {
      "",
      "Examples:",
      "  trimaran stream append order-1 OrderPlaced '{\"total\": 12}'",
      "  trimaran stream read order-1"
    },
    mixinStandardHelpOptions = true,
    synopsisSubcommandLabel = "COMMAND")
final class StreamCommand {}
