package dev.trimaran.cache.cluster.routing;

import static java.util.Objects.requireNonNull;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.link.Link;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.commands.pubsub.PubSub;
import dev.trimaran.cache.core.commands.pubsub.SubscriberCounts;
import dev.trimaran.cache.core.commands.pubsub.SubscriptionKind;
import dev.trimaran.cache.core.commands.server.Monitors;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.KeyPositions;
import dev.trimaran.cache.core.engine.NodeActivity;
import dev.trimaran.cache.core.engine.OtherNodes;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.Name;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.ClientBudget;
import dev.trimaran.cache.core.protocol.session.Consistency;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.packed.View;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Sends this node's notifications to the other nodes, and delivers theirs to the local clients.
 * Published messages and subscriber counts go to every node. Changed keys, keyspace events and
 * {@code MONITOR} lines go only to the nodes that have declared an {@linkplain
 * ClientMessage.Interest interest} in them. Each node can therefore serve its own connections,
 * wherever the keys are stored.
 *
 * <ol>
 *   <li>A peer receives this node's whole state on each new link, and after that every change. A
 *       reset loses messages, so changes alone would leave the peer with wrong counts.
 *   <li>A command that changes this state replies only once the reachable peers have the change.
 *       Otherwise a {@code PUBLISH} on another node could miss a confirmed subscriber in its count.
 * </ol>
 */
final class Broadcasts implements OtherNodes, PubSub.Relay, Monitors.Relay {

  private static final List<PubSub.Audience> AUDIENCES = List.of(PubSub.Audience.values());

  /** The index of a script's first key, after the command, the script and the number of keys. */
  private static final int FIRST_KEY = 3;

  private static final Word ZERO = Word.of("0");

  private final View declaredKey = new View();
  private final View usedKey = new View();
  private final Router router;
  private final Peers peers;
  private final NodeActivity activity;
  private final RemoteSubscribers subscribers;

  // The peers that have declared each interest.
  private final Set<Peer> tracking = new LinkedHashSet<>();
  private final Set<Peer> listening = new LinkedHashSet<>();
  private final Set<Peer> monitoring = new LinkedHashSet<>();

  /** The peers whose current link has carried this node's whole state. None of them is lost. */
  private final Set<Peer> greeted = new LinkedHashSet<>();

  private ClientMessage.Interest interest = ClientMessage.Interest.NONE;
  private long changes;

  /** Whether a notification was written to a congested link, and some link is still congested. */
  private boolean congested;

  Broadcasts(Router router) {
    this.router = router;
    peers = router.peers;
    subscribers = new RemoteSubscribers(router.budget);
    activity = new NodeActivity(router.engine);
    activity.monitors().relay(this);
  }

  private static boolean isReachable(Peer peer) {
    return !peer.isSelf() && !peer.isLost();
  }

  private void send(Collection<Peer> to, ClientMessageKind kind, Consumer<Wire> body) {
    for (Peer peer : to) {
      if (isReachable(peer)) {
        body.accept(kind.begin(peer.clients()));
        peer.clients().end();
        congested |= LinkLimits.isCongested(peer);
      }
    }
  }

  /**
   * Returns whether a command must wait, because it could add notifications to a congested link.
   */
  boolean delays(CommandSpec spec) {
    if (!congested) {
      return false;
    }
    congested = isAnyCongested(peers.all());
    if (spec.is(Flag.PUBSUB)) {
      return congested;
    }
    boolean mayWrite = Route.mayWrite(spec) || spec.name().equals("exec");
    return (mayWrite && (isAnyCongested(tracking) || isAnyCongested(listening)))
        || (!spec.is(Flag.ADMIN) && isAnyCongested(monitoring));
  }

  private static boolean isAnyCongested(Collection<Peer> recipients) {
    return recipients.stream().anyMatch(LinkLimits::isCongested);
  }

  /** A script or transaction cannot wait for the links, so their whole backlog must fit. */
  @Override
  public boolean hasRoom(long bytes) {
    if (!congested && bytes <= ClientBudget.SMALL_BYTES) {
      return true;
    }
    long total = 0;
    for (Peer peer : peers.all()) {
      if (!LinkLimits.canReceive(peer, bytes)) {
        return false;
      }
      if (isReachable(peer)) {
        total += bytes + (peer.clients().isCongested() ? peer.clients().inFlightBytes() : 0);
      }
    }
    return LinkLimits.hasRoom(router.budget, total);
  }

  /** Notifies the other nodes if the notifications that the local clients need have changed. */
  void checkInterest() {
    boolean tracks = router.routed.hasTrackingClients();
    boolean listens = router.routed.hasSubscribers();
    boolean monitors = activity.monitors().wantsRemoteLines();
    if (tracks != interest.tracking()
        || listens != interest.events()
        || monitors != interest.monitor()) {
      interest = new ClientMessage.Interest(tracks, listens, monitors);
      greeted.forEach(peer -> interest.send(peer.clients()));
      changes++;
    }
  }

  /** Returns how often this node's interest or subscriber counts have changed. */
  long changes() {
    return changes;
  }

  /**
   * Returns a condition that holds once the reachable peers have all changes so far, or after one
   * failure timeout.
   */
  BooleanSupplier confirmation() {
    greetNewPeers();
    Map<Link, Long> written = new LinkedHashMap<>();
    for (Peer peer : greeted) {
      peer.clients().ask();
      written.put(peer.clients(), peer.clients().written());
    }
    long deadlineMs = peers.now() + peers.rules().timeoutMs();
    return () -> {
      written.entrySet().removeIf(link -> link.getKey().acknowledged() >= link.getValue());
      return written.isEmpty() || peers.now() >= deadlineMs;
    };
  }

  void tick() {
    checkInterest();
    greetNewPeers();
    if (!interest.equals(ClientMessage.Interest.NONE) || activity.pubSub().shards() > 0) {
      peers.all().forEach(Peer::need);
    }
    subscribers.tick();
    check();
  }

  private void check() {
    for (Peer peer : greeted) {
      Checks.that(isReachable(peer), "a lost peer must be greeted again on its next link");
    }
  }

  private void greetNewPeers() {
    for (Peer peer : peers.all()) {
      if (isReachable(peer) && greeted.add(peer)) {
        greet(peer);
      }
    }
  }

  private void greet(Peer peer) {
    if (!interest.equals(ClientMessage.Interest.NONE)) {
      interest.send(peer.clients());
      router.routed.invalidateTracked(); // The peer has not reported its changed keys so far.
    }
    for (SubscriptionKind kind : SubscriptionKind.values()) {
      activity
          .pubSub()
          .localCounts(kind)
          .forEach((name, count) -> report(peer, new ClientMessage.Subscribers(kind, name, count)));
    }
  }

  private void report(Peer peer, ClientMessage.Subscribers count) {
    count.send(peer.clients());
    congested |= LinkLimits.isCongested(peer);
  }

  /** Called when the link to a peer was reset, which may have lost messages in both directions. */
  void reset(Peer peer) {
    received(peer, ClientMessage.Interest.NONE);
    subscribers.reset(peer);
    greeted.remove(peer);
    router.routed.invalidateTracked();
  }

  // Messages from other nodes.

  void received(Peer from, ClientMessage.Interest theirs) {
    include(tracking, from, theirs.tracking());
    include(listening, from, theirs.events());
    include(monitoring, from, theirs.monitor());
  }

  private static void include(Set<Peer> set, Peer peer, boolean isMember) {
    if (isMember) {
      set.add(peer);
    } else {
      set.remove(peer);
    }
  }

  void received(Peer from, ClientMessage.Subscribers count) {
    subscribers.received(from, count);
  }

  void receivedModified(WireReader body) {
    router.routed.modified(body.view(new View()), body.number());
  }

  void receivedPublished(WireReader body) {
    router.routed.deliver(AUDIENCES.get(body.small()), body.bytes(), body.bytes());
  }

  void receivedMonitored(WireReader body) {
    activity.monitors().deliver(body.text());
  }

  // Calls from the engine.

  @Override
  public void published(PubSub.Audience audience, byte[] channel, byte[] message) {
    if (audience == PubSub.Audience.EVENT && !hasRoom((long) channel.length + message.length)) {
      return; // The write has taken effect, and events are delivered at most once.
    }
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
  public void subscribersChanged(SubscriptionKind kind, Name name, int count) {
    greeted.forEach(peer -> report(peer, new ClientMessage.Subscribers(kind, name, count)));
    changes++;
  }

  @Override
  public Collection<SubscriberCounts> remoteSubscribers() {
    return subscribers.all();
  }

  @Override
  public boolean hasMonitors() {
    return !monitoring.isEmpty();
  }

  @Override
  public void send(String line) {
    if (hasRoom(line.length())) {
      send(monitoring, ClientMessageKind.MONITORED, out -> out.text(line));
    }
  }

  /**
   * The client's own node reports {@code MULTI} and the requests that run on every node. The
   * requests that a node runs on its own behalf, with the client ID 0, are not reported at all.
   */
  @Override
  public boolean isRepeated(Session from, CommandSpec spec) {
    if (from.inScript() || activity.hasClient(from.id())) {
      return false;
    }
    return from.id() == 0
        || spec.name().equals("multi")
        || CommandScopes.route(spec) == Route.EVERY_NODE;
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
    return router.slots().isSharded();
  }

  @Override
  public Consistency defaultConsistency() {
    return router.defaultConsistency;
  }

  @Override
  public void checkInScript(Arguments script, CommandSpec spec, Arguments request) {
    Route route = Route.of(spec, request);
    if (route == Route.REFUSED) {
      throw ClusterErrors.NOT_IN_A_CLUSTER;
    }
    if (route != Route.DATABASE && (route == Route.SHARD || staysInSlot(script, spec, request))) {
      return;
    }
    if (isSharded()) {
      throw route == Route.DATABASE ? ClusterErrors.NOT_IN_A_CLUSTER : ClusterErrors.FOREIGN_KEY;
    }
    CommandSpec caller = requireNonNull(router.routed.find(script));
    if (RequestSlots.of(caller, script) != RequestSlots.SEVERAL) { // That is counted as a command.
      router.audit.countScript(caller, script, router.engine.current().session());
    }
  }

  /** Returns whether a script's request uses only the slot of the script's first key. */
  private boolean staysInSlot(Arguments script, CommandSpec spec, Arguments request) {
    boolean hasKeys = script.count() > FIRST_KEY && !script.is(FIRST_KEY - 1, ZERO);
    if (hasKeys
        && KeyPositions.hasSingleKey(spec)
        && declaredKey
            .of(script, FIRST_KEY)
            .contentEquals(usedKey.of(request, KeyPositions.first(spec, request)))) {
      return true; // The usual case needs no checksum.
    }
    int slot = RequestSlots.of(spec, request);
    return slot == RequestSlots.NONE || (hasKeys && slot == RequestSlots.of(script, FIRST_KEY));
  }

  @Override
  public String growthAdvice() {
    return isSharded()
        ? " To add memory, add a node: trimaran ring add."
        : " To use the memory of all nodes, shard the cluster: trimaran ring shard --plan.";
  }
}
