package dev.trimaran.cache.cluster;

import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.cluster.ring.HashRing;
import dev.trimaran.cache.cluster.routing.ShardingAudit;
import dev.trimaran.cache.cluster.routing.ShardingReport;
import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Slots;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.IntStream;

/**
 * Decides whether an unsharded cluster may be converted into a sharded one, and predicts the
 * result.
 *
 * <pre>{@code
 * any node     RING SHARD: asks all nodes for a ShardingReport, and applies the rules below
 * the primary  holds new requests until its replicas have every write, and proposes SetShards
 * the table    replaces its row with 256 equal rows; this one command decides the conversion
 * every node   divides its replica in memory, now or when it next loads its files
 * controller   plans the shards over all nodes, which move as they do when a node joins
 * }</pre>
 *
 * <ol>
 *   <li>Every node must answer, and must run a release that knows the command. A voter of release
 *       0.8.0 would stop when it applies it.
 *   <li>Only database 0 may have keys, because Redis Cluster clients cannot select another.
 *   <li>A node that gains data must have memory for it, or the moves could never finish.
 *   <li>Unless the operator forces it, no client may have depended on an unsharded cluster in the
 *       last day.
 * </ol>
 */
final class Sharding {
  static final Slots SHARDS = new Slots(Slots.SHARDED);

  private final ClusterView view;
  private final OwnershipTable table;
  private final List<ShardingReport> reports;
  private final List<Long> shardBytes;
  private final List<List<String>> plan;

  Sharding(ClusterView view, List<byte[]> answers) {
    this.view = view;
    table = view.table();
    reports = answers.stream().map(ShardingReport::decode).toList();
    shardBytes =
        reports.stream()
            .map(ShardingReport::shardBytes)
            .filter(sizes -> !sizes.isEmpty())
            .findFirst()
            .orElse(List.of());
    plan =
        HashRing.plan(
            Collections.nCopies(Slots.SHARDED, table.planned(0)),
            view.sharing(),
            table.shape().copies());
  }

  /** Returns the request for the primary, or throws the reason why the conversion is rejected. */
  Message.Convert request(int checkedLastRun, boolean isForced) {
    List<String> obstacles = obstacles();
    if (!obstacles.isEmpty()) {
      throw new CommandException(
          "ERR the cluster was not sharded: " + String.join(". Also, ", obstacles));
    }
    if (!isForced && !uses().isEmpty()) { // Rule 4
      long count = uses().values().stream().mapToLong(Long::longValue).sum();
      throw new CommandException(
          "ERR the cluster was not sharded: it would have rejected "
              + count
              + " of the last day's requests. List them with trimaran ring shard --plan,"
              + " change the clients, and then use --force");
    }
    return new Message.Convert(SHARDS, checkedLastRun);
  }

  /** Returns the violations of rules 1 to 3. */
  List<String> obstacles() {
    List<String> all = new ArrayList<>();
    for (NodeEntry node : table.nodes().values()) {
      if (node.state() != NodeEntry.State.LOST) {
        obstacle(node).ifPresent(all::add);
      }
    }
    if (all.isEmpty() && shardBytes.isEmpty()) {
      all.add("the cluster has no primary; wait until trimaran status shows one");
    }
    List<Integer> databases =
        reports.stream().flatMap(report -> report.otherDatabases().stream()).toList();
    if (!databases.isEmpty()) {
      all.add(
          "databases other than 0 have keys ("
              + Notices.ranges(databases)
              + "), which Redis Cluster clients cannot reach; move the keys to database 0"
              + " with MOVE, or delete them");
    }
    return all;
  }

  private Optional<String> obstacle(NodeEntry node) {
    ClusterView.NodeMetrics metrics = view.metrics(node);
    String name = node.name();
    if (metrics.maxBytes() > 0 && !metrics.canShard()) {
      return Optional.of(name + " runs release 0.8.0; upgrade it first");
    }
    if (node.state() == NodeEntry.State.STOPPING
        || reports.stream().noneMatch(report -> report.node().equals(name))) {
      return Optional.of(
          name
              + " is down or still starting; start it and repeat this command, or remove it"
              + " with trimaran ring remove --lost "
              + name);
    }
    // A node with the data has room for a part of it, and so has a node of the same size.
    boolean gainsData = !table.row(0).inSync().contains(node.member());
    if (gainsData
        && bytesOf(name) > ReplicationFactor.MAX_USAGE * metrics.maxBytes()
        && metrics.maxBytes() < ReplicationFactor.SAME_LIMIT * capacityBefore()) {
      return Optional.of(
          String.format(
              Locale.ROOT,
              "%s would store about %.1f MiB, but has room for %.1f MiB; raise its"
                  + " maxmemory or heap, add nodes, or delete keys",
              name,
              bytesOf(name) / 1048576.0,
              ReplicationFactor.MAX_USAGE * metrics.maxBytes() / 1048576.0));
    }
    return Optional.empty();
  }

  /** Returns the requests that a sharded cluster would have rejected, with their counts. */
  Map<ShardingAudit.Use, Long> uses() {
    Map<ShardingAudit.Use, Long> all = new LinkedHashMap<>();
    reports.forEach(
        report -> report.uses().forEach((use, count) -> all.merge(use, count, Long::sum)));
    return all;
  }

  /** Returns the period for which {@link #uses} covers all nodes. */
  long observedMs() {
    return reports.stream().mapToLong(ShardingReport::observedMs).min().orElse(0);
  }

  static String remedy(ShardingAudit.Use use) {
    return switch (use.kind()) {
      case COMMAND ->
          use.command().startsWith("RENAME")
              ? "Give both keys the same {hash tag}. For Spring Session, set"
                  + " spring.data.redis.cluster.nodes to the cluster ports."
              : "Give all keys of the command the same {hash tag}.";
      case TRANSACTION ->
          "Give all watched and queued keys the same {hash tag}, and run commands on a"
              + " whole database outside the transaction.";
      case SCRIPT ->
          "Pass the script's keys in KEYS, give them the same {hash tag}, and run commands"
              + " on a whole database outside the script.";
      case EXPORT -> "Use trimaran cache export, or send SYNC to the cluster port of each node.";
    };
  }

  long dataBytes() {
    return shardBytes.stream().mapToLong(Long::longValue).sum();
  }

  /** Returns the memory that a node would use once the shards have moved. */
  long bytesOf(String node) {
    return IntStream.range(0, shardBytes.size())
        .filter(shard -> plan.get(shard).contains(node))
        .mapToLong(shardBytes::get)
        .sum();
  }

  long capacityBefore() {
    return capacity(table.plan().value());
  }

  long capacityAfter() {
    return capacity(plan);
  }

  /** Returns the amount of evenly spread data at which the first node is full. */
  private long capacity(List<List<String>> holders) {
    long bytes = Long.MAX_VALUE;
    for (NodeEntry node : table.nodes().values()) {
      double share = (double) RingCommands.plannedReplicas(holders, node.name()) / holders.size();
      if (share > 0) {
        bytes = Math.min(bytes, (long) (view.metrics(node).maxBytes() / share));
      }
    }
    return bytes;
  }

  /** Returns the amount of data up to which a failed node can be replaced, or 0 if it never can. */
  long capacityWithSpare() {
    List<ClusterView.NodeMetrics> nodes =
        table.nodes().values().stream().filter(NodeEntry::hasShare).map(view::metrics).toList();
    int copies = table.shape().copies();
    return copies > 1 && nodes.size() > copies
        ? Math.min(capacityAfter(), ClusterView.roomAfterFailure(nodes) / copies)
        : 0;
  }
}
