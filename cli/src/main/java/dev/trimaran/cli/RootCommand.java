package dev.trimaran.cli;

import picocli.CommandLine.Command;

/** The top-level {@code trimaran} command. */
@Command(
    name = "trimaran",
    description =
        "Runs and manages Trimaran: an etcd-compatible key-value store, a Redis-compatible cache"
            + " and a KurrentDB-compatible event store.",
    synopsisSubcommandLabel = "COMMAND",
    footer = {
      "",
      "More commands (each has its own --help):",
      "  server      Runs one node in the foreground.",
      "  etcd        Runs one node in the foreground, configured with etcd's flags.",
      "  trace       Opens a recorded Raft trace in the dashboard's viewer.",
      "  learn       Runs the twelve-week course, with exercises and bug hunts.",
      "  bench       Runs benchmarks of Trimaran and comparable systems.",
      "  chaos       Injects faults into a cluster and checks the clients' results.",
      "  package     Builds a self-contained archive from a source checkout.",
      "  train       Recreates the AOT caches, which shorten startup.",
      "",
      "Exit codes: 0 success, 1 failure, 2 usage error, 3 cannot connect, 4 not found or wrong"
          + " state, 5 outcome unknown, 6 permission denied, 130 interrupted.",
      "",
      "Examples:",
      "  trimaran demo",
      "  trimaran up --nodes 3",
      "  trimaran kv put hello world"
    })
final class RootCommand {}
