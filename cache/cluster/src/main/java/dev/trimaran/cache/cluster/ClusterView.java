package dev.trimaran.cache.cluster;

import dev.trimaran.cache.cluster.failover.WaitReports;
import dev.trimaran.cache.cluster.gossip.Gossip;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.DiskState;
import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.replication.Primary;
import dev.trimaran.cache.cluster.replication.ReplicationCounts;
import dev.trimaran.cache.cluster.ring.NextPlan;
import dev.trimaran.cache.cluster.routing.TableEdits;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.NodeCount;
import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.core.store.Store;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.IntPredicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A node's view of its cluster, for {@code INFO}, {@code RING}, metrics and the readiness check.
 */
public final class ClusterView {

  /**
   * The metrics that each node distributes by gossip.
   *
   * @param keys the number of keys for which the node is the primary
   * @param heldKeys the number of keys that it stores as primary or replica
   * @param maxBytes the usage at which it starts to evict keys, or 0 if it has not reported that
   * @param measuresShards whether it answers a query for the sizes of its shards. Every release
   *     since 0.8.0 does.
   * @param canShard whether it can convert an unsharded cluster. Release 0.8.0 cannot.
   */
  record NodeMetrics(
      long keys,
      long heldKeys,
      long bytes,
      long maxBytes,
      boolean measuresShards,
      boolean canShard) {}

  /** How a table differs from its plan. The metrics need this at every heartbeat. */
  private record Deviations(long tableVersion, List<Integer> degraded, List<Integer> moving) {}

  private final ClusterNode node;
  private final Peers peers;
  private final Store store;
  private final WaitReports waitReports;

  private final NextPlan nextPlan = new NextPlan();
  private Deviations deviations = new Deviations(-1, List.of(), List.of());

  ClusterView(ClusterNode node, Peers peers, Store store, WaitReports waitReports) {
    this.node = node;
    this.peers = peers;
    this.store = store;
    this.waitReports = waitReports;
  }

  public OwnershipTable table() {
    return peers.table();
  }

  public Member self() {
    return peers.self();
  }

  Store store() {
    return store;
  }

  NodeFacts facts() {
    return node.settings().facts();
  }

  TableEdits edits() {
    return node.router().edits();
  }

  /** Returns this node's {@link NodeMetrics}, encoded for gossip. */
  byte[] encodedMetrics() {
    return new Wire()
        .number(store.shards().ownedCount())
        .number(store.shards().count())
        .number(store.usedBytes())
        .number(store.shards().evictionThreshold())
        .flag(true)
        .flag(true)
        .copy();
  }

  /** Returns a node's metrics, which are a few seconds old if it is another node. */
  NodeMetrics metrics(NodeEntry of) {
    Gossip gossip = node.gossip();
    WireReader in =
        new WireReader(
            of.run() == self().run() || gossip == null ? encodedMetrics() : gossip.facts(of.run()));
    return in.hasMore()
        ? new NodeMetrics(
            in.number(),
            in.number(),
            in.number(),
            in.hasMore() ? in.number() : 0,
            in.hasMore() && in.flag(),
            in.hasMore() && in.flag())
        : new NodeMetrics(0, 0, 0, 0, false, false);
  }

  /** Returns whether a node's gossip lacks the field that release 0.8.0 added. */
  boolean runsOlderRelease(Peer peer, Gossip gossip) {
    NodeEntry entry = table().running(peer.member());
    return entry != null && gossip.facts(peer.run()).length > 0 && !metrics(entry).measuresShards();
  }

  /** Returns the number of in-sync replica sets that contain a node. */
  long inSyncShards(NodeEntry of) {
    return table().rows().stream().filter(row -> row.inSync().contains(of.member())).count();
  }

  /** Returns a node's health according to gossip. An unreachable node is at least suspect. */
  Gossip.Health health(NodeEntry of) {
    Gossip gossip = node.gossip();
    Peer peer = peers.of(of.member());
    if (peer == null || gossip == null) {
      return Gossip.Health.DEAD;
    }
    Gossip.Health health = peer.isSelf() ? Gossip.Health.ALIVE : gossip.health(of.run());
    return health == Gossip.Health.ALIVE && peer.isLost() ? Gossip.Health.SUSPECT : health;
  }

  private List<Integer> shards(IntPredicate chosen) {
    List<Integer> all = new ArrayList<>();
    for (int shard = 0; shard < table().rows().size(); shard++) {
      if (chosen.test(shard)) {
        all.add(shard);
      }
    }
    return List.copyOf(all);
  }

  /** Returns the shards for which this node cannot serve requests. */
  public List<Integer> unavailable() {
    // A primary stops serving if it has no quorum and cannot shrink its in-sync replica set.
    boolean canShrink = missingVoterMajority().isEmpty();
    return shards(shard -> {
      Peer primary = peers.primaryOf(shard);
      Primary own = primary != null && primary.isSelf() ? node.primaries().of(shard) : null;
      return primary == null
          || primary.isLost()
          || (primary.isSelf() && (own == null || (!own.serves() && !own.isHandingOver())))
          || (!primary.isSelf() && !canShrink && lacksQuorum(table().row(shard)));
    });
  }

  private boolean lacksQuorum(Row row) {
    long alive = row.inSync().stream().filter(member -> !isDown(member)).count();
    return alive < Row.quorum(row.inSync());
  }

  private boolean isDown(Member member) {
    Peer peer = peers.of(member);
    return peer == null || peer.isLost();
  }

  /** Returns the unreachable voters if the others are not a majority, or else an empty list. */
  private List<String> missingVoterMajority() {
    List<NodeEntry> voters =
        table().nodes().values().stream().filter(each -> each.facts().voter()).toList();
    List<String> down =
        voters.stream().filter(each -> isDown(each.member())).map(NodeEntry::name).toList();
    return voters.size() - down.size() > voters.size() / 2 ? List.of() : down;
  }

  DiskState disk(NodeEntry of) {
    return peers.diskOf(of.member());
  }

  /**
   * Returns one sentence for each reason why failovers are waiting, and for each node that waits
   * for its disk.
   */
  public List<String> waits() {
    Stream<String> disks =
        table().nodes().values().stream()
            .filter(each -> disk(each) != DiskState.WRITABLE)
            .map(each -> disk(each).describe("the cache on " + each.name()));
    return Stream.concat(failoverWaits().stream(), disks).toList();
  }

  private List<String> failoverWaits() {
    List<String> reported = waitReports.current();
    List<String> voters = reported.isEmpty() ? missingVoterMajority() : List.of();
    List<Integer> unavailable = voters.isEmpty() ? List.of() : unavailable();
    if (unavailable.isEmpty()) {
      return reported;
    }
    return List.of(
        "shards "
            + Notices.ranges(unavailable)
            + " are waiting for a majority of the voters, which a failover needs: start or"
            + " reconnect "
            + String.join(" or ", voters));
  }

  /** Returns the shards with fewer in-sync replicas than the replication factor. */
  public List<Integer> degraded() {
    return deviations().degraded();
  }

  private boolean isDegraded(int shard) {
    return table().row(shard).inSync().stream().filter(member -> peers.of(member) != null).count()
        < (hasAlwaysBeenAlone() ? 1 : table().shape().copies());
  }

  /** A single node, such as a developer's, has the default replication factor but lacks nothing. */
  private boolean hasAlwaysBeenAlone() {
    return table().nodes().size() == 1 && table().rows().stream().noneMatch(Row::wasEverReplicated);
  }

  /** Returns the shards whose primary or in-sync replica set differs from the plan. */
  public List<Integer> moving() {
    return deviations().moving();
  }

  private Deviations deviations() {
    if (deviations.tableVersion() != table().version()) {
      deviations =
          new Deviations(
              table().version(), shards(this::isDegraded), shards(shard -> !isAsPlanned(shard)));
    }
    return deviations;
  }

  private boolean isAsPlanned(int shard) {
    Row row = table().row(shard);
    List<String> planned = table().planned(shard);
    return !planned.isEmpty()
        && row.primary().node().equals(planned.getFirst())
        && row.inSync().size() == planned.size()
        && row.inSync().stream()
            .allMatch(member -> planned.contains(member.node()) && peers.of(member) != null);
  }

  /**
   * Returns why this node is not ready, or an empty string if it is. A ready node can serve every
   * key, and has all the replicas that the plan assigns to it, so a rolling restart may stop the
   * next node. Missing replicas on other nodes do not count, or one stopped node would make all
   * unready.
   */
  public String obstacle() {
    NodeEntry self = table().running(self());
    if (!node.isAdmitted() || self == null) {
      return "the cache has not joined its cluster";
    }
    if (!node.router().hasClusterSettings()) {
      return "the cache is waiting for the cluster's users and settings";
    }
    if (self.state() == NodeEntry.State.STOPPING) {
      return "the cache is stopping";
    }
    String conflict = node.settings().minimumConflict(table().shape().copies());
    if (!conflict.isEmpty()) {
      return conflict;
    }
    List<Integer> unavailable = unavailable();
    if (!unavailable.isEmpty()) {
      return "shards "
          + Notices.ranges(unavailable)
          + " have no primary"
          + waits().stream().map(wait -> "; " + wait).collect(Collectors.joining());
    }
    if (disk(self) != DiskState.WRITABLE) {
      return disk(self).describe("the cache");
    }
    boolean isPlanned = !self.hasShare() || nextPlan.of(table()).equals(table().plan().value());
    int lacking =
        shards(shard ->
                !peers.isInSync(shard)
                    && table().planned(shard).contains(self.name())
                    && !node.primaries().redundancy().hasNoRoomFor(shard))
            .size();
    return lacking > 0 || !isPlanned ? "this node is still receiving " + lacking + " shards" : "";
  }

  /**
   * Returns whether the other nodes of a sharded cluster lack the memory for the replicas of its
   * largest node. During a failure or a move, the nodes' usage does not show that.
   */
  private boolean isTooFullToReplaceNode() {
    List<NodeMetrics> nodes =
        table().nodes().values().stream().filter(NodeEntry::hasShare).map(this::metrics).toList();
    int copies = table().shape().copies();
    return table().shape().slots().isSharded()
        && copies > 1
        && nodes.size() > copies
        && moving().isEmpty()
        && nodes.stream().allMatch(each -> each.maxBytes() > 0)
        && nodes.stream().mapToLong(NodeMetrics::bytes).sum() > roomAfterFailure(nodes);
  }

  /** Returns the memory that replicas may fill after the largest of these nodes has failed. */
  static long roomAfterFailure(List<NodeMetrics> nodes) {
    LongSummaryStatistics limits =
        nodes.stream().mapToLong(NodeMetrics::maxBytes).summaryStatistics();
    return (long) (ReplicationFactor.MAX_USAGE * (limits.getSum() - limits.getMax()));
  }

  List<NodeFacts> sharing() {
    return table().nodes().values().stream()
        .filter(NodeEntry::hasShare)
        .map(NodeEntry::facts)
        .toList();
  }

  /** Returns the numeric fields of {@code INFO ring}. */
  public SequencedMap<String, Long> numbers() {
    SequencedMap<String, Long> all = new LinkedHashMap<>();
    OwnershipTable table = table();
    all.put("ring_ready", obstacle().isEmpty() ? 1L : 0);
    all.put("ring_run", (long) self().run());
    all.put("ring_controller", node.isController() ? 1L : 0);
    all.put("ring_table_version", table.version());
    all.put("ring_nodes", (long) table.nodes().size());
    all.put(
        "ring_nodes_alive",
        table.nodes().values().stream()
            .filter(each -> health(each) == Gossip.Health.ALIVE)
            .count());
    all.put("ring_vnodes", (long) store.shards().slots().shards());
    all.put("ring_copies", (long) table.shape().copies());
    all.put("ring_vnodes_unavailable", (long) unavailable().size());
    all.put("ring_vnodes_degraded", (long) degraded().size());
    all.put("ring_vnodes_moving", (long) moving().size());
    all.put("ring_too_full_to_replace_node", isTooFullToReplaceNode() ? 1L : 0);
    all.put("ring_primary_of", (long) node.primaries().all().size());
    all.put("ring_in_sets_of", (long) shards(peers::isInSync).size());
    all.put("ring_keys_as_primary", store.shards().ownedCount());
    all.put("ring_keys_held", store.shards().count());
    all.put("ring_resyncs_running", node.primaries().resyncing());
    all.put("ring_backlog_bytes", node.replicaStore().backlogBytes());
    all.put(
        "ring_unacknowledged_bytes",
        peers.all().stream().mapToLong(peer -> peer.stream().inFlightBytes()).sum());
    all.put("ring_proxy_clients", (long) node.router().proxies());
    all.put(
        "ring_clock_difference_ms",
        peers.all().stream().mapToLong(peer -> Math.abs(peer.clockAheadMs())).max().orElse(0));
    ReplicationCounts counts = node.replicaStore().counts();
    all.put("ring_takeovers_total", counts.takeovers);
    all.put("ring_handovers_total", counts.handovers);
    all.put("ring_catch_ups_total", counts.catchUps);
    all.put("ring_resyncs_total", counts.resyncs);
    all.put("ring_resync_bytes_total", counts.resyncBytes);
    all.put("ring_unsure_writes_total", counts.unsureUnits);
    all.put("ring_failed_effects_total", counts.failedEffects);
    all.put("ring_ranges_checked_total", counts.rangesChecked);
    all.put("ring_differences_total", counts.differences);
    all.put("ring_read_repairs_total", counts.readRepairs);
    return all;
  }

  Map<String, String> info() {
    Map<String, String> lines = new LinkedHashMap<>();
    lines.put("ring_node", facts().name());
    numbers().forEach((field, value) -> lines.put(field, Long.toString(value)));
    lines.put("ring_unavailable", Notices.ranges(unavailable()));
    String reasons = node.primaries().redundancy().underReplicationReasons();
    String tooFew = hasAlwaysBeenAlone() ? "" : NodeCount.without(table(), Set.of()).warning();
    lines.put(
        "ring_under_replicated_reason",
        reasons.isEmpty() || tooFew.isEmpty() ? reasons + tooFew : reasons + "; " + tooFew);
    lines.put("ring_waiting", String.join("; ", waits()));
    return lines;
  }
}
