package dev.trimaran.cache.cluster;

import dev.trimaran.cache.cluster.gossip.Gossip;
import dev.trimaran.cache.cluster.table.Allocator;
import dev.trimaran.cache.cluster.table.FailoverRecords;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.RingNode;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.core.model.CommandException;
import java.util.List;
import java.util.Locale;

/**
 * Decides whether the replication factor may change. The change itself is only a new plan, towards
 * which each primary moves as it does when a node joins.
 *
 * <ol>
 *   <li>Every node must have reported its {@code min-copies}. Earlier releases do not, and would
 *       stop at the command.
 *   <li>The factor must be at least every node's {@code min-copies}, or that node would reject all
 *       writes.
 *   <li>Each replica of a shard needs a node of its own.
 *   <li>A node that gains replicas must have memory for them. It would otherwise accept them and
 *       evict keys, because the plan assigns the replicas to it.
 * </ol>
 */
final class ReplicationFactor {

  /** The part of its limit that a node may fill, as for replacement replicas. */
  private static final double MAX_USAGE = 0.90;

  /** Equal heaps yield slightly different limits. */
  private static final double SAME_LIMIT = 0.98;

  private final RingView view;
  private final OwnershipTable table;
  private final int factor;

  ReplicationFactor(RingView view, int factor) {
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
        .filter(node -> node.state() != RingNode.State.LOST)
        .forEach(this::requireMinimum);
    if (factor > view.sharing().size()) { // Rule 3
      throw new CommandException(
          ("ERR a replication factor of %s needs %s nodes that store data, but the cluster has %s;"
                  + " add nodes first")
              .formatted(factor, factor, view.sharing().size()));
    }
    List<List<String>> plan = Allocator.plan(table.plan().value(), view.sharing(), factor);
    table.nodes().values().forEach(node -> requireMemory(node, plan));
    return new TableCommand.SetReplicationFactor(
        factor, table.lastRun(), new TableCommand.SetPlan(table.plan().number(), plan));
  }

  /** Rules 1 and 2. */
  private void requireMinimum(RingNode node) {
    int minimum = FailoverRecords.minCopies(table, node.member());
    if (minimum == 0) {
      throw new CommandException(
          "TRYAGAIN "
              + node.name()
              + " has not reported release 0.7.0 or later; upgrade it, or wait until it has"
              + " started");
    }
    if (minimum > factor) {
      throw new CommandException(
          ("ERR %s runs with --cache-min-copies %s, and would reject writes at a replication factor"
                  + " of %s; first restart it with a lower minimum")
              .formatted(node.name(), minimum, factor));
    }
  }

  /** Rule 4. Only the sizes of whole nodes are known, so all shards count as equally large. */
  private void requireMemory(RingNode node, List<List<String>> plan) {
    long planned = RingCommands.plannedReplicas(plan, node.name());
    if (planned <= RingCommands.plannedReplicas(table.plan().value(), node.name())) {
      return;
    }
    RingView.NodeMetrics metrics = view.metrics(node);
    if (metrics.maxBytes() == 0 || view.health(node) != Gossip.Health.ALIVE) {
      throw new CommandException(
          "TRYAGAIN "
              + node.name()
              + " would receive replicas, but has not reported its memory; start or remove it");
    }
    long shardBytes = shardBytes();
    long gained = planned - view.inSyncShards(node);
    long bytes = Math.max(planned * shardBytes, metrics.bytes() + gained * shardBytes);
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

  /** Other nodes' reports are some seconds old, so this node's own shards may show more. */
  private long shardBytes() {
    long bytes = 0;
    long replicas = 0;
    long own = 0;
    for (RingNode node : table.nodes().values()) {
      long held = view.inSyncShards(node);
      if (held > 0) {
        long used = view.metrics(node).bytes();
        bytes += used;
        replicas += held;
        own = node.member().equals(view.self()) ? used / held : own;
      }
    }
    return Math.max(own, bytes / Math.max(1, replicas));
  }

  /** In an unsharded cluster, a node that is as large as the primary always has room. */
  private boolean mirrorsPrimary(RingView.NodeMetrics metrics) {
    Row row = table.row(0);
    RingNode primary = table.running(row.primary());
    long primaryBytes = primary == null ? 0 : view.metrics(primary).maxBytes();
    return table.rows().size() == 1
        && primaryBytes > 0
        && metrics.maxBytes() >= SAME_LIMIT * primaryBytes;
  }
}
