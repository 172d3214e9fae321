package dev.trimaran.cache.cluster.failover;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.cluster.table.Allocator;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.RingNode;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.cluster.table.TableCommand;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.IntPredicate;

/** Replaces primaries that are missed, and plans who should hold what. */
public final class Controller {

  private final Peers peers;
  private final Consumer<TableCommand> proposals;
  private final IntPredicate isDead;
  private final Notices notices;
  private final SortedMap<Integer, Takeover> takeovers = new TreeMap<>();
  private boolean leads;
  private long ledSinceMs;
  private boolean isDue;
  private long actedMs;

  /** The version of the table that needed no other plan. */
  private long plannedFor;

  /**
   * @param isDead whether gossip takes a run for dead
   */
  public Controller(
      Peers peers, Consumer<TableCommand> proposals, IntPredicate isDead, Notices notices) {
    this.peers = peers;
    this.proposals = proposals;
    this.isDead = isDead;
    this.notices = notices;
  }

  /** Sets whether this node leads the table's Raft group. */
  public void leads(boolean is) {
    leads = is;
    ledSinceMs = peers.now();
    takeovers.clear();
    isDue = true;
  }

  public boolean leads() {
    return leads;
  }

  public void tableChanged() {
    takeovers
        .values()
        .removeIf(
            takeover -> peers.table().row(takeover.vnode).version() != takeover.row.version());
    isDue = true;
  }

  /** A member reports virtual nodes whose primary it misses. */
  public void missing(Message.Missing report) {
    for (Message.MissingPrimary each : report.primaries()) {
      if (leads && each.rowVersion() == peers.table().row(each.vnode()).version()) {
        begin(each.vnode());
      }
    }
  }

  private void begin(int vnode) {
    if (!takeovers.containsKey(vnode)) {
      takeovers.put(vnode, new Takeover(peers, vnode));
      isDue = true;
    }
  }

  /** Takes the answer to a fence. */
  public void fenced(Peer from, Message.Fenced answer) {
    boolean loading = answer.loading();
    for (Message.FencedReplica replica : answer.replicas()) {
      Takeover takeover = takeovers.get(replica.vnode());
      long rowVersion = replica.rowVersion();
      Takeover.Answer has = new Takeover.Answer(replica.complete(), replica.last());
      if (takeover != null && takeover.row.version() == rowVersion && loading) {
        takeover.loadingMs = peers.now();
      } else if (takeover != null && takeover.row.version() == rowVersion) {
        isDue |= takeover.answers.put(from.member(), has) == null;
      }
    }
  }

  /** Acts on what is new, and repeats from time to time what may have been lost. */
  public void flush() {
    if (!leads
        || !peers.hasJoined()
        || !(isDue || peers.now() - actedMs >= peers.rules().heartbeatMs() / 4)) {
      return;
    }
    List<Row> rows = peers.table().rows();
    for (int vnode = 0; vnode < rows.size(); vnode++) {
      Peer primary = peers.of(rows.get(vnode).primary());
      if (primary == null || (primary.isLost() && isDead.test(primary.run()))) {
        begin(vnode);
      }
    }
    isDue = false;
    actedMs = peers.now();
    plan();
    if (!takeovers.isEmpty()) {
      decide();
      peers.all().forEach(this::fence);
    }
  }

  private void decide() {
    SortedMap<Integer, Row> found = new TreeMap<>();
    List<Integer> recovered = new ArrayList<>();
    List<Integer> empty = new ArrayList<>();
    for (Takeover takeover : takeovers.values()) {
      if (takeover.next == null) {
        takeover.decide();
        if (takeover.next != null && takeover.isRecovery()) {
          (takeover.opensEmpty() ? empty : recovered).add(takeover.vnode);
        }
      }
      if (takeover.next != null) {
        found.put(takeover.vnode, takeover.next);
      }
    }
    if (!recovered.isEmpty()) {
      notices.warn(
          "all in-sync replicas of virtual nodes "
              + Notices.ranges(recovered)
              + " have stopped or restarted; they reopen from the newest replica on disk or in"
              + " memory, so more recent writes may be lost");
    }
    if (!empty.isEmpty()) {
      notices.warn(
          "no replica of virtual nodes "
              + Notices.ranges(empty)
              + " remains; their data is lost and they reopen empty");
    }
    if (!found.isEmpty()) {
      proposals.accept(new TableCommand.SetRows(found));
    }
  }

  private void fence(Peer peer) {
    List<Takeover> asking =
        takeovers.values().stream().filter(takeover -> takeover.asks(peer)).toList();
    if (!asking.isEmpty()) {
      peer.need();
      peer.send(
          new Message.Fence(
              asking.stream()
                  .map(each ->
                      new Message.NextEpoch(each.vnode, each.row.version(), each.row.epoch() + 1))
                  .toList()));
    }
  }

  /** The first plan waits for the founders, so that no data moves just after the start. */
  private void plan() {
    OwnershipTable table = peers.table();
    boolean awaitsFounders =
        table.plan().number() == 0
            && table.nodes().size() < table.shape().founders()
            && peers.now() - ledSinceMs < Takeover.SILENT_TIMEOUTS * peers.rules().timeoutMs();
    if (plannedFor == table.version() || awaitsFounders) {
      return;
    }
    List<NodeFacts> sharing =
        table.nodes().values().stream().filter(RingNode::hasShare).map(RingNode::facts).toList();
    List<List<String>> plan = Allocator.plan(table.plan().value(), sharing, table.shape().copies());
    if (!sharing.isEmpty() && !plan.equals(table.plan().value())) {
      proposals.accept(new TableCommand.SetPlan(table.plan().number(), plan));
      return;
    }
    for (RingNode node : table.nodes().values()) {
      if (!node.hasShare() && !node.facts().voter() && !isNeeded(table, node)) {
        proposals.accept(new TableCommand.Forget(node.member()));
        return;
      }
    }
    plannedFor = table.version();
  }

  /** A set that names an earlier run of a node may have its only copy on that node's disk. */
  private static boolean isNeeded(OwnershipTable table, RingNode node) {
    if (node.state() == RingNode.State.LOST) {
      return table.isInAnySet(node.member());
    }
    return table.rows().stream()
        .flatMap(row -> row.inSync().stream())
        .anyMatch(member -> member.node().equals(node.name()));
  }
}
