package dev.trimaran.cli.kv;

import picocli.CommandLine.Command;

/** {@code trimaran kv}, the parent of the key-value subcommands. */
@Command(
    name = "kv",
    description = {
      "Reads, writes and watches keys in the key-value store.",
      "These subcommands use the etcd v3 protocol, so they also work with etcd."
    },
    footer = {"", "Examples:", "  trimaran kv put hello world", "  trimaran kv get hello"},
    mixinStandardHelpOptions = true)
public final class KvCommand {}
