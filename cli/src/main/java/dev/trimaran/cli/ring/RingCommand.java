package dev.trimaran.cli.ring;

import dev.trimaran.cli.model.Subcommand;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code trimaran ring}, the parent of the ring subcommands. */
@Command(
    name = "ring",
    description = {
      "Inspects the cache cluster, shards it, and changes its nodes or its replication factor.",
      "The cache cluster is also called the ring. Each key belongs to a shard (a"
          + " range of hash slots), and each shard is stored on a primary and its"
          + " replicas."
    },
    footer = {"", "Examples:", "  trimaran ring show", "  trimaran ring lookup user:1"})
public final class RingCommand {

  private RingCommand() {}

  public static Subcommand tree() {
    return new Subcommand(
        "ring",
        RingCommand::new,
        List.of(
            Subcommand.leaf("show", () -> new RingQuery.Show()),
            Subcommand.leaf("lookup", () -> new RingQuery.Lookup()),
            Subcommand.leaf("plan", () -> new RingQuery.Plan()),
            Subcommand.leaf("add", () -> new RingChange.Add()),
            Subcommand.leaf("remove", () -> new RingChange.Remove()),
            Subcommand.leaf("replication-factor", () -> new RingChange.ReplicationFactor()),
            Subcommand.leaf("shard", () -> new RingShard())));
  }
}
