package dev.trimaran.cli.member;

import picocli.CommandLine.Command;

/** {@code trimaran member}, the parent of the membership subcommands. */
@Command(
    name = "member",
    description = {
      "Lists, adds, replaces and removes the members of a cluster.",
      "A change applies to the key-value store, the event store and the cache together. The cluster"
          + " carries it out automatically, so interrupting a command does no harm."
    },
    footer = {
      "",
      "Examples:",
      "  trimaran member list",
      "  trimaran member replace n2 n4 10.0.0.4:2380"
    },
    mixinStandardHelpOptions = true)
final class MemberCommand {}
