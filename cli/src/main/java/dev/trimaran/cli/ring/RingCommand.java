package dev.trimaran.cli.ring;

import picocli.CommandLine.Command;

/** {@code trimaran ring}; the verbs are commands of their own. */
@Command(
    name = "ring",
    description = "The nodes of the cache's cluster: who holds which keys; adds and removes nodes.",
    mixinStandardHelpOptions = true)
public final class RingCommand {}
