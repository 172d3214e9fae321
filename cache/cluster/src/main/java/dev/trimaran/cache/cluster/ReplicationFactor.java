package dev.trimaran.cache.cluster;

import dev.trimaran.cache.cluster.gossip.Gossip;
import dev.trimaran.cache.cluster.ring.HashRing;
import dev.trimaran.cache.cluster.table.FailoverRecords;
import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.core.model.CommandException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.IntStream;

/**
 * Decides whether the replication factor may change. The change itself is only a new plan, towards
 * which each primary moves as it does when a node joins.
 *
 * <ol>
 *   <li>Every node must have reported its {@code min-copies}. Otherwise rule 2 could not be checked
 *       for a node that has just started.
 *   <li>The factor must be at least every node's {@code min-copies}, or that node would reject all
 *       writes.
 *   <li>Each replica of a shard needs a node of its own.
 *   <li>A node that gains replicas must have memory for them, or the change could never finish.
 *       Shards are measured, because keys with a few hash tags make their sizes very unequal.
 * </ol>
 */
final class ReplicationFactor {

  /** The part of its limit that a node may fill, as for replacement replicas. */
  static final double MAX_USAGE = 0.90;

  /** Equal heaps yield slightly different limits. */
  static final double SAME_LIMIT = 0.98;

  private final ClusterView view;
  private final OwnershipTable table;
  private final int factor;
  private final Map<Integer, Long> measuredBytes;

  ReplicationFactor(ClusterView view, int factor, Map<Integer, Long> measuredBytes) {
    this.measuredBytes = measuredBytes;
    this.view = view;
    this.factor = factor;
    table = view.table();
  }

  /** Returns the command that makes the change, or throws the reason why it is rejected. */
  TableCommand command() {
    if (table.plan().number() == 0) {
      throw new CommandException("TRYAGAIN the cluster is still waiting for its first nodes");
    }
    table.nodes().values().stream()
        .filter(node -> node.state() != NodeEntry.State.LOST)
        .forEach(this::requireMinimum);
    if (factor > view.sharing().size()) { // Rule 3
      throw new CommandException(
          ("ERR a replication factor of %s needs %s nodes that store data, but the cluster has %s;"
                  + " add nodes first")
              .formatted(factor, factor, view.sharing().size()));
    }
    List<List<String>> plan = HashRing.plan(table.plan().value(), view.sharing(), factor);
    table.nodes().values().forEach(node -> requireMemory(node, plan));
    return new TableCommand.SetReplicationFactor(
        factor, table.lastRun(), new TableCommand.SetPlan(table.plan().number(), plan));
  }

  /** Rules 1 and 2. */
  private void requireMinimum(NodeEntry node) {
    int minimum = FailoverRecords.minCopies(table, node.member());
    if (minimum == 0) {
      throw new CommandException(
          "TRYAGAIN "
              + node.name()
              + " has not reported its --cache-min-copies yet; wait until it has started");
    }
    if (minimum > factor) {
      throw new CommandException(
          ("ERR %s runs with --cache-min-copies %s, and would reject writes at a replication factor"
                  + " of %s; first restart it with a lower minimum")
              .formatted(node.name(), minimum, factor));
    }
  }

  /** Rule 4. */
  private void requireMemory(NodeEntry node, List<List<String>> plan) {
    long planned = RingCommands.plannedReplicas(plan, node.name());
    if (planned <= RingCommands.plannedReplicas(table.plan().value(), node.name())) {
      return;
    }
    ClusterView.NodeMetrics metrics = view.metrics(node);
    if (metrics.maxBytes() == 0 || view.health(node) != Gossip.Health.ALIVE) {
      throw new CommandException(
          "TRYAGAIN "
              + node.name()
              + " would receive replicas, but has not reported its memory; start or remove it");
    }
    long bytes =
        IntStream.range(0, plan.size())
            .filter(shard -> plan.get(shard).contains(node.name()))
            .mapToLong(this::shardBytes)
            .sum();
    if (bytes > MAX_USAGE * metrics.maxBytes() && !mirrorsPrimary(metrics)) {
      throw new CommandException(
          String.format(
              Locale.ROOT,
              "ERR at a replication factor of %s, %s would store about %.1f MiB, but has room for"
                  + " %.1f MiB; raise maxmemory or the heap, add nodes, or delete keys",
              factor,
              node.name(),
              bytes / 1048576.0,
              MAX_USAGE * metrics.maxBytes() / 1048576.0));
    }
  }

  /** If no replica of a shard was measured, the shards of its primary count as equally large. */
  private long shardBytes(int shard) {
    NodeEntry primary = table.running(table.row(shard).primary());
    long average = primary == null ? 0 : view.metrics(primary).bytes() / view.inSyncShards(primary);
    return measuredBytes.getOrDefault(shard, average);
  }

  /** In an unsharded cluster, a node that is as large as the primary always has room. */
  private boolean mirrorsPrimary(ClusterView.NodeMetrics metrics) {
    Row row = table.row(0);
    NodeEntry primary = table.running(row.primary());
    long primaryBytes = primary == null ? 0 : view.metrics(primary).maxBytes();
    return table.rows().size() == 1
        && primaryBytes > 0
        && metrics.maxBytes() >= SAME_LIMIT * primaryBytes;
  }
}
