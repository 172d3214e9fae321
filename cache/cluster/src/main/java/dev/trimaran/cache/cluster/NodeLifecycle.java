package dev.trimaran.cache.cluster;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.DiskState;
import dev.trimaran.cache.cluster.model.Effect;
import dev.trimaran.cache.cluster.model.Effects;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.table.ClusterShape;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.TableCodec;
import dev.trimaran.cache.cluster.table.TableCommand;
import java.util.HashSet;
import java.util.List;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Takes a node into its cluster and out of it again.
 *
 * <pre>{@code
 * JOINING -- the table lists this incarnation --> JOINED -- its data is accepted --> ADMITTED
 *    |                                              |                                   |
 *    +----------------- rejected, declared lost or removed ------------------> ENDED <--+
 * }</pre>
 *
 * <p>Loading the files overlaps with joining, and a planned stop can begin in any state.
 */
final class NodeLifecycle {

  /** How many failure timeouts a stopping node waits for the table to record the stop. */
  private static final int ANNOUNCE_STOP_TIMEOUTS = 2;

  /** How many failure timeouts a stopping node waits to hand over its shards. */
  private static final int HANDOVER_TIMEOUTS = 20;

  /** How long after its join a node stops if it finds an older release. Gossip takes seconds. */
  private static final long RELEASE_CHECK_MS = 30_000;

  private enum State {
    JOINING,
    JOINED,
    ADMITTED,
    ENDED
  }

  private final ClusterNode node;
  private final NodeSettings settings;
  private final Effects effects;
  private final Peers peers;
  private final DataAdmission data;
  private final DataSafeguard safeguard;
  private final HashSeed hashSeed;

  /** A random number by which this process recognizes its own entry in the table. */
  private final long nonce;

  private State state = State.JOINING;

  /** Whether the files have been loaded. Always true in the state {@code ADMITTED}. */
  private boolean loaded;

  private OptionalLong stoppingSinceMs = OptionalLong.empty();
  private long actedMs = Long.MIN_VALUE / 2;
  private int nextVoter;
  private long joinedMs;

  /** The incarnations of older releases that this node has logged. */
  private final Set<Integer> olderRuns = new HashSet<>();

  /** The stored replication factor with which the settings were last compared. */
  private int comparedFactor;

  NodeLifecycle(ClusterNode node, Effects effects, Peers peers, ClusterHost host, long nonce) {
    this.node = node;
    settings = node.settings();
    this.effects = effects;
    this.peers = peers;
    this.nonce = nonce;
    data = new DataAdmission(node, effects, peers, node.replicaStore(), this::propose);
    safeguard = new DataSafeguard(node, peers, host.files(), effects, this::propose);
    hashSeed = new HashSeed(node, host, peers);
  }

  /** Proposes a command. A voter uses its own Raft node, and other nodes try the voters in turn. */
  void propose(TableCommand command) {
    peers.markBusy();
    byte[] bytes = TableCodec.encode(command);
    if (settings.facts().voter()) {
      effects.add(new Effect.Propose(bytes));
      return;
    }
    List<NodeEntry> voters =
        peers.table().nodes().values().stream().filter(node -> node.facts().voter()).toList();
    for (int tries = 0; tries < voters.size(); tries++) {
      NodeEntry voter = voters.get(Math.floorMod(nextVoter++, voters.size()));
      Peer peer = peers.of(voter.member());
      if (peer == null || !peer.isLost()) {
        peers.send(voter.facts().bus(), new Message.Proposal(bytes));
        return;
      }
    }
  }

  /** Asks the other voters to propose a command. Their disks may be full too, so all are asked. */
  void relay(byte[] command) {
    for (NodeEntry node : peers.table().nodes().values()) {
      if (node.facts().voter() && !node.name().equals(settings.facts().name())) {
        peers.send(node.facts().bus(), new Message.Proposal(command));
      }
    }
  }

  /**
   * Returns this incarnation according to a new table, or {@link Member#NOBODY} if it has not
   * joined yet. Ends the membership if the table has dropped this incarnation.
   */
  Member find(OwnershipTable table) {
    NodeEntry entry = table.nodes().get(settings.facts().name());
    if (!peers.hasJoined()) {
      return entry != null && entry.nonce() == nonce ? entry.member() : Member.NOBODY;
    }
    if (entry == null) {
      // An unresponsive node can be removed without ever seeing itself in the state LEAVING.
      end(new Effect.Removed());
    } else if (entry.state() == NodeEntry.State.LOST) {
      reject(
          "this node was declared lost by `ring remove --lost`; restart it to rejoin the cluster");
    } else if (entry.run() != peers.self().run()) {
      reject(
          "another process has joined as "
              + entry.name()
              + ", at "
              + entry.facts().bus()
              + "; give each node a unique name");
    }
    return peers.self();
  }

  /**
   * Handles a message from a node of a release before 0.8.0. The node that came later refuses
   * itself, so the old cluster keeps serving, and a forgotten node cannot stop an upgraded cluster.
   */
  void olderReleaseRunning(Peer peer) {
    String error =
        "the cache node "
            + peer.facts().name()
            + " runs a release before 0.8.0, which cannot share a cluster with this release."
            + " Stop all nodes before you start any of them with this release, or upgrade them to"
            + " 0.8.0 first; see docs/operations/upgrading.md";
    if (peer.run() < peers.self().run() && peers.now() - joinedMs < RELEASE_CHECK_MS) {
      reject(error);
    } else if (olderRuns.add(peer.run())) {
      effects.warn(error);
    }
  }

  private void reject(String reason) {
    end(new Effect.Refused(reason));
  }

  private void end(Effect effect) {
    if (state != State.ENDED) {
      state = State.ENDED;
      effects.add(effect);
    }
  }

  /** Returns whether the node is no longer part of the cluster and must do nothing more. */
  boolean isOver() {
    return state == State.ENDED;
  }

  void started(long storedClusterId) {
    data.started(storedClusterId);
  }

  void loaded() {
    loaded = true;
  }

  /** Returns whether the node must act as if it were down, because its files were damaged. */
  boolean isWithheld() {
    return safeguard.isWithheld();
  }

  /** Returns whether the node has joined and its data belongs to the cluster. */
  boolean isAdmitted() {
    return state == State.ADMITTED;
  }

  boolean isSettled() {
    return isAdmitted() && stoppingSinceMs.isEmpty();
  }

  /**
   * Advances the state, and repeats proposals that may have been lost.
   *
   * @param hasNews whether the table or the node's own state has changed since the last call
   */
  void step(boolean hasNews) {
    boolean isRetryDue = peers.now() - actedMs >= settings.rules().heartbeatMs() / 2;
    if (state == State.ENDED || !(hasNews || isRetryDue)) {
      return;
    }
    actedMs = peers.now();
    data.step(loaded);
    if (state == State.JOINING && peers.hasJoined()) {
      state = State.JOINED;
      joinedMs = peers.now();
    }
    if (state != State.ADMITTED) {
      rejectIfIncompatible();
    }
    boolean isMember = state == State.JOINED || state == State.ADMITTED;
    if (isMember
        && loaded
        && !node.parts().store().shards().slots().equals(peers.table().shape().slots())) {
      node.divide();
    }
    switch (state) {
      case JOINING -> join();
      case JOINED -> admit();
      case ADMITTED -> {
        if (hasNews) {
          safeguard.tableChanged();
        }
        safeguard.updateTable();
      }
      case ENDED -> {}
    }
    if (state == State.ADMITTED && comparedFactor != peers.table().shape().copies()) {
      compareFactor();
    }
    NodeEntry self = peers.table().running(peers.self());
    if (stoppingSinceMs.isPresent() && self != null && self.state() == NodeEntry.State.ACTIVE) {
      propose(new TableCommand.SetState(peers.self(), NodeEntry.State.STOPPING));
    }
    check();
  }

  private void compareFactor() {
    comparedFactor = peers.table().shape().copies();
    int configured = settings.shape().copies();
    if (settings.isFactorGiven() && configured != comparedFactor) {
      effects.warn(
          ("--cache-copies is %s, but the cluster's replication factor is %s. The setting applies"
                  + " only to a new cluster; remove it, or run: trimaran ring replication-factor %s")
              .formatted(configured, comparedFactor, configured));
    }
    String conflict = settings.minimumConflict(comparedFactor);
    if (!conflict.isEmpty()) {
      effects.warn(conflict);
    }
  }

  private void rejectIfIncompatible() {
    String conflict = peers.table().id() == 0 ? null : data.conflict(loaded);
    if (conflict != null) {
      reject(conflict);
    }
  }

  /** A former member joins while it is still loading, so that failovers wait for its replicas. */
  private void join() {
    NodeFacts facts = hashSeed.choose(settings.facts());
    OwnershipTable table = peers.table();
    settings.seeds().forEach(seed -> peers.send(seed, new Message.Hello()));
    boolean isReady = facts.voter() || (table.id() != 0 && (loaded || data.clusterId() != 0));
    if (isReady && hashSeed.canChoose()) {
      ClusterShape shape = table.id() == 0 ? settings.shape() : table.shape();
      propose(new TableCommand.Join(facts, nonce, table.previousRun(facts), shape));
    }
  }

  private void admit() {
    if (loaded) {
      safeguard.releaseDiscardedFiles();
    }
    if (!hashSeed.apply() || !loaded || isWithheld() || !data.admit()) {
      return;
    }
    state = State.ADMITTED;
    effects.info(
        "joined the cluster as "
            + peers.self()
            + "; number of nodes: "
            + peers.table().nodes().size());
    if (settings.shape().shards() > peers.table().shape().shards()) {
      effects.warn(
          "--cache-shards is "
              + settings.shape().shards()
              + ", but the cluster is unsharded. The setting applies only to a new cluster;"
              + " to shard this one, run: trimaran ring shard");
    } else if (settings.shape().shards() < peers.table().shape().shards()) {
      effects.info(
          "the cluster has "
              + peers.table().shape().shards()
              + " shards; --cache-shards applies only to a new cluster");
    }
    safeguard.admitted();
    safeguard.tableChanged();
  }

  /** Begins a planned stop. */
  void leave() {
    stoppingSinceMs = OptionalLong.of(peers.now());
    step(true);
  }

  /** Returns whether a stopping node has handed over everything, or waiting would not help. */
  boolean hasLeft() {
    OwnershipTable table = peers.table();
    NodeEntry self = table.running(peers.self());
    if (stoppingSinceMs.isEmpty() || state == State.ENDED || self == null) {
      return stoppingSinceMs.isPresent();
    }
    boolean hasSuccessor =
        peers.all().stream()
            .filter(peer -> !peer.isSelf() && !peer.isLost() && peer.disk() != DiskState.FULL)
            .anyMatch(peer ->
                requireNonNull(table.running(peer.member())).state() == NodeEntry.State.ACTIVE);
    long timeouts = (peers.now() - stoppingSinceMs.getAsLong()) / settings.rules().timeoutMs();
    boolean isAnnounced = self.state() != NodeEntry.State.ACTIVE;
    return !hasSuccessor
        || (isAnnounced && !table.isInAnySet(peers.self()))
        || timeouts >= (isAnnounced ? HANDOVER_TIMEOUTS : ANNOUNCE_STOP_TIMEOUTS);
  }

  private void check() {
    Checks.that(state != State.ADMITTED || loaded, "an admitted node has loaded its files");
    Checks.that(
        state == State.ENDED || (state == State.JOINING) != peers.hasJoined(),
        "a node has an incarnation once it has joined");
  }
}
