package dev.trimaran.cli.status;

import picocli.CommandLine.Command;

/** {@code trimaran member}, the parent of the membership subcommands. */
@Command(
    name = "member",
    description = "Shows the members of the key-value cluster.",
    footer = {"", "Example:", "  trimaran member list"},
    mixinStandardHelpOptions = true)
public final class MemberCommand {}
