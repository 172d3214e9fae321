package dev.trimaran.cache.cluster;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Bus;
import dev.trimaran.cache.cluster.model.FrameKind;
import dev.trimaran.cache.cluster.replication.Holdings;
import dev.trimaran.cache.cluster.routing.TableEdits;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.RingNode;
import dev.trimaran.cache.cluster.table.TableCodec;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.core.engine.RoutedEngine;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** How a node comes into its cluster, and how it leaves. */
final class Membership {

  /** A node that is to end gives up after so many failure timeouts: without a table, and at all. */
  private static final int WITHOUT_TABLE = 2;

  private static final int AT_ALL = 20;

  private final NodeSettings settings;
  private final ClusterHost host;
  private final Peers peers;
  private final Holdings holdings;
  private final RoutedEngine engine;
  private final long nonce;
  private boolean loaded;
  private boolean admitted;
  private boolean over;
  private long actedMs = Long.MIN_VALUE / 2;
  private long leavingSinceMs;
  private int nextVoter;

  Membership(ClusterNode node, ClusterHost host, Peers peers, Holdings holdings, long nonce) {
    settings = node.settings();
    this.host = host;
    this.peers = peers;
    this.holdings = holdings;
    engine = node.parts().engine().routed();
    this.nonce = nonce;
  }

  /** A voter proposes to its own Raft node, any other node to one voter after the other. */
  void propose(TableCommand command) {
    byte[] bytes = TableCodec.encode(command);
    if (settings.facts().voter()) {
      host.propose(bytes);
      return;
    }
    List<RingNode> voters =
        peers.table().nodes().values().stream().filter(node -> node.facts().voter()).toList();
    for (int tries = 0; tries < voters.size(); tries++) {
      RingNode voter = voters.get(Math.floorMod(nextVoter++, voters.size()));
      Peer peer = peers.of(voter.member());
      if (peer == null || !peer.isLost()) {
        peers.send(
            voter.facts().bus(),
            Bus.Channel.CONTROL,
            peers.frame(FrameKind.PROPOSAL, 0).bytes(bytes).copy());
        return;
      }
    }
  }

  /** This run by a table; {@link Member#NOBODY} where that does not have it yet. */
  Member find(OwnershipTable table) {
    RingNode node = table.nodes().get(settings.facts().name());
    if (!peers.hasJoined()) {
      return node != null && node.nonce() == nonce ? node.member() : Member.NOBODY;
    }
    if (node == null) {
      // It may have missed the tables that said why: a node that hangs is removed without it.
      over = true;
      host.removed();
    } else if (node.state() == RingNode.State.LOST) {
      refuse(
          "this node was declared lost by `ring remove --lost`; restart it to rejoin the cluster");
    } else if (node.run() != peers.self().run()) {
      refuse(
          "another process has joined as "
              + node.name()
              + ", at "
              + node.facts().bus()
              + "; give each node a unique name");
    }
    return peers.self();
  }

  private void refuse(String why) {
    if (!over) {
      over = true;
      host.refused(why);
    }
  }

  boolean isOver() {
    return over;
  }

  void loaded() {
    loaded = true;
  }

  /** Whether it has joined, and its data is this cluster's. */
  boolean isAdmitted() {
    return admitted;
  }

  /** Takes the next step; {@code isNew}: the table has changed. */
  void step(boolean isNew) {
    if (over || (!isNew && peers.now() - actedMs < settings.rules().heartbeatMs() / 2)) {
      return;
    }
    actedMs = peers.now();
    if (!admitted && fits()) {
      if (peers.hasJoined()) {
        admit();
      } else {
        join();
      }
    }
    RingNode self = peers.table().running(peers.self());
    if (leavingSinceMs != 0 && self != null && self.state() == RingNode.State.ACTIVE) {
      propose(new TableCommand.SetState(peers.self(), RingNode.State.STOPPING));
    }
  }

  private boolean fits() {
    OwnershipTable table = peers.table();
    String remedy = "; start with --cache-discard-data to delete this node's data and join";
    if (table.id() == 0) {
      return true;
    }
    if (!table.shape().slots().equals(settings.shape().slots())) {
      refuse(
          "the cluster has "
              + table.shape().vnodes()
              + " virtual nodes; start this node with --cache-vnodes "
              + table.shape().vnodes());
    } else if (!settings.discardsData() && isOfAnotherCluster()) {
      refuse("the cache's directory belongs to another cluster" + remedy);
    } else if (!settings.discardsData() && loaded && holdings.hasOwnData() && !mayBeOrigin()) {
      refuse(
          "this node has data from outside the cluster, and the cluster was formed with different"
              + " data"
              + remedy);
    }
    return !over;
  }

  private boolean isOfAnotherCluster() {
    return host.clusterId() != 0 && host.clusterId() != peers.table().id();
  }

  private @Nullable String origin() {
    return peers.table().definitions().value().get(TableEdits.ORIGIN);
  }

  private boolean mayBeOrigin() {
    return origin() == null
        ? peers.table().rows().stream().allMatch(row -> row.epoch() == 0)
        : settings.facts().name().equals(origin());
  }

  /**
   * A node that may hold the newest copy joins while it reads its files, so that it is waited for.
   */
  private void join() {
    NodeFacts facts = settings.facts();
    OwnershipTable table = peers.table();
    settings
        .seeds()
        .forEach(
            seed -> peers.send(seed, Bus.Channel.CONTROL, peers.frame(FrameKind.HELLO, 0).copy()));
    if (facts.voter() || (table.id() != 0 && (loaded || host.clusterId() != 0))) {

      propose(new TableCommand.Join(facts, nonce, table.previousRun(facts), settings.shape()));
    }
  }

  private void admit() {
    if (!loaded) {
      return;
    }
    boolean discards = isOfAnotherCluster() || (holdings.hasOwnData() && !mayBeOrigin());
    boolean brings =
        holdings.hasOwnData() || (host.clusterId() == 0 && !engine.libraryDefinitions().isEmpty());
    if (!discards && brings && origin() == null && mayBeOrigin()) {
      // Its libraries are data too. The table lets only one node bring any.
      SortedMap<String, String> brought = engine.libraryDefinitions();
      brought.put(TableEdits.ORIGIN, settings.facts().name());
      propose(new TableCommand.Define(peers.table().definitions().number(), brought));
      return;
    }
    if (host.clusterId() != peers.table().id()) {
      host.clusterId(peers.table().id());
    }
    holdings.join(peers.table().id());
    if (discards) {
      host.warn("discarding this node's existing data, because it does not belong to this cluster");
      holdings.discard();
    }
    holdings.adoptOwnData();
    admitted = true;
    host.info(
        "joined the cluster as "
            + peers.self()
            + "; number of nodes: "
            + peers.table().nodes().size());
  }

  void leave() {
    leavingSinceMs = peers.now();
    step(true);
  }

  /** Whether it has given its virtual nodes away, or waiting longer would not help. */
  boolean hasLeft() {
    OwnershipTable table = peers.table();
    RingNode self = table.running(peers.self());
    if (leavingSinceMs == 0 || over || self == null) {
      return leavingSinceMs != 0;
    }
    boolean anyStays =
        peers.all().stream()
            .filter(peer -> !peer.isSelf() && !peer.isLost())
            .anyMatch(peer ->
                requireNonNull(table.running(peer.member())).state() == RingNode.State.ACTIVE);
    long timeouts = (peers.now() - leavingSinceMs) / settings.rules().timeoutMs();
    boolean isKnown = self.state() != RingNode.State.ACTIVE;
    return !anyStays
        || (isKnown && !table.isInAnySet(peers.self()))
        || timeouts >= (isKnown ? AT_ALL : WITHOUT_TABLE);
  }
}
