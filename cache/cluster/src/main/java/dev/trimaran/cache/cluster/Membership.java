package dev.trimaran.cache.cluster;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Effect;
import dev.trimaran.cache.cluster.model.Effects;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.replication.Holdings;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.RingNode;
import dev.trimaran.cache.cluster.table.TableCodec;
import dev.trimaran.cache.cluster.table.TableCommand;
import java.util.List;

/** How a node comes into its cluster, and how it leaves. */
final class Membership {

  /** A node that is to end gives up after so many failure timeouts: without a table, and at all. */
  private static final int WITHOUT_TABLE = 2;

  private static final int AT_ALL = 20;

  private final NodeSettings settings;
  private final Effects effects;
  private final Peers peers;
  private final DataAdmission data;
  private final long nonce;

  private boolean loaded;
  private boolean admitted;
  private boolean over;
  private long actedMs = Long.MIN_VALUE / 2;
  private long leavingSinceMs;
  private int nextVoter;

  Membership(ClusterNode node, Effects effects, Peers peers, Holdings holdings, long nonce) {
    settings = node.settings();
    this.effects = effects;
    this.peers = peers;
    data = new DataAdmission(node, effects, peers, holdings, this::propose);
    this.nonce = nonce;
  }

  /** A voter proposes to its own Raft node, any other node to one voter after the other. */
  void propose(TableCommand command) {
    byte[] bytes = TableCodec.encode(command);
    if (settings.facts().voter()) {
      effects.add(new Effect.Propose(bytes));
      return;
    }
    List<RingNode> voters =
        peers.table().nodes().values().stream().filter(node -> node.facts().voter()).toList();
    for (int tries = 0; tries < voters.size(); tries++) {
      RingNode voter = voters.get(Math.floorMod(nextVoter++, voters.size()));
      Peer peer = peers.of(voter.member());
      if (peer == null || !peer.isLost()) {
        peers.send(voter.facts().bus(), new Message.Proposal(bytes));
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
      effects.add(new Effect.Removed());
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
      effects.add(new Effect.Refused(why));
    }
  }

  boolean isOver() {
    return over;
  }

  void started(long storedClusterId) {
    data.started(storedClusterId);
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
    data.step(loaded);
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
    if (table.id() == 0) {
      return true;
    }
    if (!table.shape().slots().equals(settings.shape().slots())) {
      refuse(
          "the cluster has "
              + table.shape().vnodes()
              + " virtual nodes; start this node with --cache-vnodes "
              + table.shape().vnodes());
    } else {
      String conflict = data.conflict(loaded);
      if (conflict != null) {
        refuse(conflict);
      }
    }
    return !over;
  }

  /**
   * A node that may hold the newest copy joins while it reads its files, so that it is waited for.
   */
  private void join() {
    NodeFacts facts = settings.facts();
    OwnershipTable table = peers.table();
    settings.seeds().forEach(seed -> peers.send(seed, new Message.Hello()));
    if (facts.voter() || (table.id() != 0 && (loaded || data.clusterId() != 0))) {

      propose(new TableCommand.Join(facts, nonce, table.previousRun(facts), settings.shape()));
    }
  }

  private void admit() {
    if (!loaded || !data.admit()) {
      return;
    }
    admitted = true;
    effects.info(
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
