package dev.trimaran.cache.cluster;

import dev.trimaran.cache.cluster.gossip.Gossip;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.replication.Primary;
import dev.trimaran.cache.cluster.replication.ReplicationCounts;
import dev.trimaran.cache.cluster.routing.TableEdits;
import dev.trimaran.cache.cluster.table.Allocator;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.RingNode;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.core.store.Store;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** What a node knows of its cluster, for people and programs that watch it. */
public final class RingView {

  /**
   * What a node says of itself by gossip: the keys whose primary it is, all its keys, its bytes.
   */
  record Figures(long keys, long heldKeys, long bytes) {}

  private final ClusterNode node;
  private final Peers peers;
  private final Store store;

  /** Whether the plan of the table with this version gives every node its share. */
  private long plannedFor;

  private boolean isPlanCurrent;

  RingView(ClusterNode node, Peers peers, Store store) {
    this.node = node;
    this.peers = peers;
    this.store = store;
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

  /** This node's, as gossip carries them. */
  byte[] figures() {
    return new Wire()
        .number(store.vnodes().ownedCount())
        .number(store.vnodes().count())
        .number(store.usedBytes())
        .copy();
  }

  /** Those of another node are some seconds old. */
  Figures figures(RingNode of) {
    Gossip gossip = node.gossip();
    WireReader in =
        new WireReader(
            of.run() == self().run() || gossip == null ? figures() : gossip.facts(of.run()));
    return in.hasMore() ? new Figures(in.number(), in.number(), in.number()) : new Figures(0, 0, 0);
  }

  /** What gossip reports; a node that this one cannot reach is at least suspect. */
  Gossip.Health health(RingNode of) {
    Gossip gossip = node.gossip();
    Peer peer = peers.of(of.member());
    if (peer == null || gossip == null) {
      return Gossip.Health.DEAD;
    }
    Gossip.Health health = peer.isSelf() ? Gossip.Health.ALIVE : gossip.health(of.run());
    return health == Gossip.Health.ALIVE && peer.isLost() ? Gossip.Health.SUSPECT : health;
  }

  private List<Integer> vnodes(IntPredicate chosen) {
    return IntStream.range(0, table().rows().size()).filter(chosen).boxed().toList();
  }

  /** The virtual nodes without a primary that this node can reach. */
  public List<Integer> unavailable() {
    return vnodes(vnode -> {
      Peer primary = peers.of(table().row(vnode).primary());
      Primary own = primary != null && primary.isSelf() ? node.primaries().of(vnode) : null;
      return primary == null
          || primary.isLost()
          || (primary.isSelf() && (own == null || (!own.serves() && !own.isHandingOver())));
    });
  }

  /** The virtual nodes with fewer members than they should have. */
  public List<Integer> degraded() {
    return vnodes(vnode ->
        table().row(vnode).inSync().stream().filter(member -> peers.of(member) != null).count()
            < Math.max(1, table().planned(vnode).size()));
  }

  /** The virtual nodes that are not where the plan wants them. */
  public List<Integer> moving() {
    return vnodes(vnode -> !isAsPlanned(vnode));
  }

  private boolean isAsPlanned(int vnode) {
    Row row = table().row(vnode);
    List<String> planned = table().planned(vnode);
    return !planned.isEmpty()
        && row.primary().node().equals(planned.getFirst())
        && row.inSync().size() == planned.size()
        && row.inSync().stream()
            .allMatch(member -> planned.contains(member.node()) && peers.of(member) != null);
  }

  /** Why this node is not ready: empty once all keys have a primary, and it is in all its sets. */
  public String obstacle() {
    RingNode self = table().running(self());
    if (!node.isAdmitted() || self == null) {
      return "the cache has not joined its cluster";
    }
    if (!node.router().hasClusterSettings()) {
      return "the cache is waiting for the cluster's users and settings";
    }
    if (self.state() == RingNode.State.STOPPING) {
      return "the cache is stopping";
    }
    List<Integer> unavailable = unavailable();
    if (!unavailable.isEmpty()) {
      return "virtual nodes " + Notices.ranges(unavailable) + " have no primary";
    }
    boolean isPlanned = !self.hasShare() || isPlanCurrent();
    int lacking =
        vnodes(vnode ->
                table().planned(vnode).contains(self.name())
                    && !table().row(vnode).inSync().contains(self()))
            .size();
    return lacking > 0 || !isPlanned
        ? "this node is still receiving " + lacking + " virtual nodes"
        : "";
  }

  private boolean isPlanCurrent() {
    if (plannedFor != table().version()) {
      plannedFor = table().version();
      isPlanCurrent =
          Allocator.plan(table().plan().value(), sharing(), table().shape().copies())
              .equals(table().plan().value());
    }
    return isPlanCurrent;
  }

  List<NodeFacts> sharing() {
    return table().nodes().values().stream()
        .filter(RingNode::hasShare)
        .map(RingNode::facts)
        .toList();
  }

  /** The figures of {@code INFO ring} that are numbers. */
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
    all.put("ring_vnodes", (long) store.vnodes().slots().vnodes());
    all.put("ring_copies", (long) table.shape().copies());
    all.put("ring_vnodes_unavailable", (long) unavailable().size());
    all.put("ring_vnodes_degraded", (long) degraded().size());
    all.put("ring_vnodes_moving", (long) moving().size());
    all.put("ring_primary_of", (long) node.primaries().all().size());
    all.put(
        "ring_in_sets_of",
        (long) vnodes(vnode -> table.row(vnode).inSync().contains(self())).size());
    all.put("ring_keys_as_primary", store.vnodes().ownedCount());
    all.put("ring_keys_held", store.vnodes().count());
    all.put("ring_resyncs_running", node.primaries().resyncing());
    all.put("ring_backlog_bytes", node.holdings().backlogBytes());
    all.put(
        "ring_unacknowledged_bytes",
        peers.all().stream().mapToLong(peer -> peer.stream().underWay()).sum());
    all.put("ring_proxy_clients", (long) node.router().proxies());
    all.put(
        "ring_clock_difference_ms",
        peers.all().stream().mapToLong(peer -> Math.abs(peer.clockAheadMs())).max().orElse(0));
    ReplicationCounts counts = node.holdings().counts();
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
    return lines;
  }
}
