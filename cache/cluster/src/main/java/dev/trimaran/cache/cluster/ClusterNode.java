package dev.trimaran.cache.cluster;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.cluster.failover.Controller;
import dev.trimaran.cache.cluster.gossip.Gossip;
import dev.trimaran.cache.cluster.gossip.GossipTimes;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.FrameKind;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.replication.Copies;
import dev.trimaran.cache.cluster.replication.Holdings;
import dev.trimaran.cache.cluster.replication.Primaries;
import dev.trimaran.cache.cluster.routing.Router;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.OwnershipTable;
import dev.trimaran.cache.cluster.table.TableCodec;
import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.engine.Journal;
import dev.trimaran.cache.core.engine.RoutedEngine;
import dev.trimaran.cache.core.store.Store;
import java.util.List;
import java.util.TreeSet;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One node of a cluster. Its shell calls it on one thread: {@link #wake} before anything that has
 * arrived, {@link #flush} after it, and {@link #tick} about every 20 ms.
 */
public final class ClusterNode {

  /** Replies and frames to itself may cause others; after so many rounds the shell gets a turn. */
  private static final int MOST_ROUNDS = 8;

  private final NodeSettings settings;
  private final ClusterHost host;
  private final Peers peers;
  private final EngineParts parts;
  private final CacheEngine engine;

  private final Holdings holdings;
  private final Primaries primaries;
  private final Copies copies;
  private final Router router;
  private final Controller controller;
  private final Membership membership;
  private final Randomness randomness;
  private final RingView view;
  private @Nullable Gossip gossip;
  private long factsMs;

  public ClusterNode(
      NodeSettings settings, ClusterHost host, Randomness randomness, EngineFactory factory) {
    this.settings = settings;
    this.host = host;
    this.randomness = randomness;
    LateJournal journal = new LateJournal();
    parts = factory.make(this::stamp, journal);
    engine = parts.engine();
    Store store = parts.store();
    peers = new Peers(host, settings.facts().bus(), settings.rules());
    wake();
    RoutedEngine routed = engine.routed();
    holdings = new Holdings(store.vnodes(), routed, host, settings.rules().backlogBytes());
    holdings.belongsTo(host.clusterId());
    membership = new Membership(this, host, peers, holdings, randomness.nextLong());
    primaries =
        new Primaries(
            peers,
            holdings,
            parts.snapshots(),
            new Primaries.Context(membership::propose, this::isDead, this::primaryLost, host));
    journal.to(primaries.units());
    copies = new Copies(peers, holdings, primaries, host);
    router =
        new Router(
            engine,
            store.vnodes(),
            peers,
            primaries,
            new Router.Context(
                settings.usual(), randomness, host::newReply, membership::propose, host));
    controller = new Controller(peers, membership::propose, this::isDead, host);
    view = new RingView(this, peers, store);
    peers.listen(copies, router, this::received);
    // Until the table has given this start its number, ids begin with a random one that it never
    // gives.
    routed.setNextClientId((long) ((1 << 19) + randomness.nextInt(1 << 19)) << 32);
    engine.counters().addInfoSection("ring", view::info);
  }

  /** Makes the engine of a node. */
  public interface EngineFactory {

    /**
     * @param versions for the entries of its store
     */
    EngineParts make(LongSupplier versions, Journal journal);
  }

  /**
   * @param snapshots hears what is about to change
   */
  public record EngineParts(CacheEngine engine, Store store, Journal snapshots) {}

  private long stamp() {
    return holdings.stamp();
  }

  public EngineParts parts() {
    return parts;
  }

  public Holdings holdings() {
    return holdings;
  }

  public Primaries primaries() {
    return primaries;
  }

  public Router router() {
    return router;
  }

  public RingView view() {
    return view;
  }

  NodeSettings settings() {
    return settings;
  }

  boolean isController() {
    return controller.leads();
  }

  boolean isAdmitted() {
    return membership.isAdmitted();
  }

  @Nullable Gossip gossip() {
    return gossip;
  }

  private boolean isDead(int run) {
    return gossip != null && gossip.health(run) == Gossip.Health.DEAD;
  }

  private void primaryLost() {
    router.primaryLost();
  }

  /** Reads the clocks; they stand still until the next call. */
  public void wake() {
    peers.time(host.monotonicMs(), host.wallMs());
  }

  /** The files are read. */
  public void loaded() {
    membership.loaded();
    step(true);
  }

  /** A frame has come from the bus with that address. */
  public void received(String from, byte[] frame) {
    if (!membership.isOver()) {
      peers.received(from, frame);
    }
  }

  private void received(FrameKind kind, @Nullable Peer from, WireReader body) {
    try {
      if (kind == FrameKind.TABLE) {
        table(TableCodec.decodeTable(body.bytes()));
      } else if (kind == FrameKind.PROPOSAL && settings.facts().voter()) {
        byte[] command = body.bytes();
        TableCodec.decodeCommand(command); // What the log takes, every voter must be able to apply.
        host.propose(command);
      } else if (from != null) {
        fromPeer(kind, from, body);
      }
    } catch (DecodeException e) {
      host.warn("dropped a malformed frame from another node: " + e.getMessage());
    }
  }

  private void fromPeer(FrameKind kind, Peer from, WireReader body) throws DecodeException {
    switch (kind) {
      case ACKNOWLEDGEMENT -> primaries.acknowledged(from, body);
      case MISSING -> controller.missing(body);
      case FENCE -> copies.fenced(from, body);
      case FENCED -> controller.fenced(from, body);
      case UNUSED -> primaries.offered(from, body.small());
      case GOSSIP -> requireNonNull(gossip).received(from.run(), body.bytes(), peers.now());
      case PING, PONG, ALIVE, HELLO, TABLE, PROPOSAL, STREAM, CLIENTS -> {}
    }
  }

  /** A connection to a bus was refused. */
  public void unreachable(String address) {
    for (Peer peer : peers.all()) {
      if (gossip != null && !peer.isLost() && peer.facts().bus().equals(address)) {
        gossip.unreachable(peer.run(), peers.now());
      }
    }
    peers.unreachable(address);
    copies.tick();
  }

  /** Sets whether this node leads the table's Raft group. */
  public void leads(boolean is) {
    controller.leads(is);
  }

  /** Takes a table of the Raft group, or of another node; an older one changes nothing. */
  public void table(OwnershipTable next) {
    OwnershipTable before = peers.table();
    if (next.version() <= before.version() || (before.id() != 0 && next.id() != before.id())) {
      return;
    }
    Member self = membership.find(next);
    if (membership.isOver()) {
      return;
    }
    peers.table(next, self);
    if (gossip == null && peers.hasJoined()) {
      engine.routed().setNextClientId(((long) self.run() << 32) + 1);
      gossip = new Gossip(self.run(), GossipTimes.LAN, randomness, this::sendGossip);
    }
    if (gossip != null) {
      gossip.members(
          peers.all().stream().map(Peer::run).collect(Collectors.toCollection(TreeSet::new)),
          peers.now());
    }
    step(true);
    controller.tableChanged();
    if (controller.leads()) {
      Stream.concat(before.nodes().values().stream(), next.nodes().values().stream())
          .map(node -> node.facts().bus())
          .filter(address -> !address.equals(settings.facts().bus()))
          .distinct()
          .forEach(peers::sendTable);
    }
  }

  private void step(boolean isNew) {
    boolean was = membership.isAdmitted();
    membership.step(isNew);
    if (membership.isAdmitted() && (isNew || !was)) {
      copies.loaded();
      primaries.tableChanged();
      router.tableChanged();
    }
  }

  private void sendGossip(int run, byte[] message) {
    Peer peer = peers.of(run);
    if (peer != null) {
      peer.send(peer.frame(FrameKind.GOSSIP).bytes(message));
    }
  }

  /** Acts on time that has passed. The engine's own tick is the shell's to call. */
  public void tick() {
    peers.tick();
    step(false);
    if (gossip != null) {
      if (peers.now() - factsMs >= settings.rules().timeoutMs()) {
        factsMs = peers.now();
        gossip.facts(view.figures());
      }
      gossip.tick(peers.now());
      for (Peer peer : peers.all()) {
        if (gossip.health(peer.run()) != Gossip.Health.ALIVE) {
          peer.need(); // Pings find out whether this node can reach it.
        }
      }
    }
    if (membership.isAdmitted()) {
      primaries.tick();
      copies.tick();
    }
    router.tick();
  }

  /**
   * Decides what is due, and sends all that was written.
   *
   * @return whether there is more to do at once
   */
  public boolean flush() {
    if (membership.isOver()) {
      return false;
    }
    for (int round = 0; round < MOST_ROUNDS; round++) {
      copies.flush();
      primaries.flush();
      boolean more = router.flush();
      primaries.flush();
      controller.flush();
      if (!(peers.flush() | more)) {
        return copies.isBusy();
      }
    }
    return true;
  }

  /** The frame that tells others that this node is only busy, and their addresses. */
  public byte[] aliveFrame() {
    return peers.frame(FrameKind.ALIVE, 0).copy();
  }

  public List<String> addresses() {
    return peers.addresses();
  }

  /** Begins to give away the virtual nodes, because the process is about to end. */
  public void leave() {
    membership.leave();
  }

  public boolean hasLeft() {
    return membership.hasLeft();
  }
}
