package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.commands.pubsub.PubSub;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.engine.OtherNodes;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.protocol.session.Consistency;
import dev.trimaran.cache.core.store.packed.View;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * What a node tells all others: published messages, scripts and parameters; and, to those that have
 * asked, which keys have changed. So each node serves the subscribers and the tracking of its own
 * connections, wherever the keys are.
 */
final class Broadcasts implements OtherNodes, PubSub.Relay {

  private static final List<PubSub.Audience> AUDIENCES = List.of(PubSub.Audience.values());

  private final Router router;
  private final Peers peers;
  private final Set<Peer> tracking = new LinkedHashSet<>();
  private final Set<Peer> listening = new LinkedHashSet<>();

  /** The peers that know this node's interest and parameters. */
  private final Set<Peer> greeted = new HashSet<>();

  /** Shares the link of this class, which passes its messages and events on. */
  final ClusterSettings settings;

  private boolean tracks;
  private boolean listens;

  Broadcasts(Router router) {
    this.router = router;
    peers = router.peers;
    settings = new ClusterSettings(router);
  }

  private void send(Collection<Peer> to, ClientMessageKind kind, Consumer<Wire> body) {
    for (Peer peer : to) {
      if (!peer.isSelf() && !peer.isLost()) {
        body.accept(kind.begin(peer.clients()));
        peer.clients().end();
      }
    }
  }

  /** Lets the other nodes run a request that has run here. */
  void send(CommandSpec spec, Arguments request) {
    settings.send(spec, request);
  }

  /** Tells the others when the first client tracks or subscribes, and when the last has stopped. */
  void checkInterest() {
    if (tracks != router.routed.hasTrackingClients() || listens != router.routed.hasSubscribers()) {
      tracks = router.routed.hasTrackingClients();
      listens = router.routed.hasSubscribers();
      peers.all().stream()
          .filter(peer -> !peer.isSelf() && !peer.isLost())
          .forEach(peer -> new ClientMessage.Interest(tracks, listens).send(peer.clients()));
    }
  }

  void tick() {
    checkInterest();
    for (Peer peer : peers.all()) {
      if (tracks || listens) {
        peer.need();
      }
      if (!peer.isSelf() && !peer.isLost() && greeted.add(peer)) {
        settings.greet(peer);
        if (tracks || listens) {
          new ClientMessage.Interest(tracks, listens).send(peer.clients());
          router.routed.invalidateTracked(); // It has reported nothing so far.
        }
      }
    }
  }

  void reset(Peer peer) {
    tracking.remove(peer);
    listening.remove(peer);
    greeted.remove(peer);
    router.routed.invalidateTracked();
  }

  void received(Peer from, ClientMessage.Interest interest) {
    keep(tracking, from, interest.tracking());
    keep(listening, from, interest.events());
  }

  void receivedModified(WireReader body) {
    router.routed.modified(body.view(new View()), body.number());
  }

  void receivedPublished(WireReader body) {
    router.routed.deliver(AUDIENCES.get(body.small()), body.bytes(), body.bytes());
  }

  private static void keep(Set<Peer> all, Peer peer, boolean is) {
    if (is) {
      all.add(peer);
    } else {
      all.remove(peer);
    }
  }

  // Reports of the engine.

  @Override
  public void published(PubSub.Audience audience, byte[] channel, byte[] message) {
    send(
        audience == PubSub.Audience.EVENT ? listening : peers.all(),
        ClientMessageKind.PUBLISHED,
        out -> out.number(audience.ordinal()).bytes(channel).bytes(message));
  }

  @Override
  public boolean wantsEvents() {
    return !listening.isEmpty();
  }

  @Override
  public void modified(View key) {
    if (!tracking.isEmpty()) {
      send(
          tracking,
          ClientMessageKind.MODIFIED,
          out -> out.bytes(key.array(), key.offset(), key.length()).number(router.running()));
    }
  }

  @Override
  public void flushed() {
    send(tracking, ClientMessageKind.FLUSHED, _ -> {});
  }

  @Override
  public boolean isSharded() {
    return router.slots.isSpread();
  }

  @Override
  public Consistency defaultConsistency() {
    return router.usual;
  }

  @Override
  public void checkInScript(Arguments script, CommandSpec spec, Arguments request) {
    Route route = Route.of(spec, request);
    if (route == Route.REFUSED || (route == Route.DATABASE && isSharded())) {
      throw ClusterErrors.NOT_IN_A_CLUSTER;
    }
    int slot =
        isSharded() && route != Route.SHARD ? RequestSlots.of(spec, request) : RequestSlots.NONE;
    if (slot != RequestSlots.NONE
        && (script.text(2).equals("0") || slot != RequestSlots.of(script, 3))) {
      throw ClusterErrors.FOREIGN_KEY;
    }
  }
}
