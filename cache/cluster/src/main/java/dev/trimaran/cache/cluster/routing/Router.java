package dev.trimaran.cache.cluster.routing;

import dev.trimaran.base.port.Randomness;
import dev.trimaran.cache.cluster.link.Link;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.replication.Primaries;
import dev.trimaran.cache.cluster.replication.Units;
import dev.trimaran.cache.cluster.settings.SettingsMessage;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.core.engine.CacheEngine;
import dev.trimaran.cache.core.engine.Outcome;
import dev.trimaran.cache.core.engine.RoutedEngine;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Consistency;
import dev.trimaran.cache.core.protocol.session.Outbox;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.VNodeStore;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** All clients of a node in a cluster, those with a connection and the proxies, and their links. */
public final class Router implements Link.Listener {

  /** A proxy client ends after this time without a request. */
  private static final long IDLE_MS = 60_000;

  /**
   * What the clients need beside the engine.
   *
   * @param usual the levels of clients that ask for none
   * @param replies makes a buffer for the replies of a client
   * @param table takes commands; one that is lost is proposed again
   */
  public record Context(
      Consistency usual,
      Randomness randomness,
      Supplier<Reply> replies,
      Consumer<TableCommand> table,
      Notices notices) {}

  final CacheEngine engine;
  final RoutedEngine routed;
  final Peers peers;
  final Primaries primaries;
  final Units units;
  final VNodeStore store;
  final Slots slots;
  final Consistency usual;
  final Randomness randomness;
  final ReplyConditions conditions;
  final ScriptExchange scripts;
  final TableEdits edits;
  final ClusterSettings settings;
  final Broadcasts broadcasts;
  private final NodeQueries queries;
  private final Supplier<Reply> replies;
  private final Map<Long, ConnectedClient> connected = new LinkedHashMap<>();
  private final Map<Peer, Map<Long, ProxyClient>> proxies = new LinkedHashMap<>();
  private final Map<Peer, int[]> unanswered = new LinkedHashMap<>();

  /** The clients that the next flush looks at. */
  private List<RoutedClient> attended = new ArrayList<>();

  /** An empty list that replaces {@link #attended} during a flush. */
  private List<RoutedClient> spare = new ArrayList<>();

  /** By virtual node: since when requests have found no primary, and when they last did. */
  private final long[] downSinceMs;

  private final long[] downSeenMs;
  private long running;
  private long epochs;
  private boolean hasNews;
  private boolean reviewsAll;
  private long sweptMs;

  public Router(
      CacheEngine engine, VNodeStore store, Peers peers, Primaries primaries, Context context) {
    this.engine = engine;
    this.store = store;
    this.peers = peers;
    this.primaries = primaries;
    routed = engine.routed();
    units = primaries.units();
    slots = store.slots();
    usual = context.usual();
    randomness = context.randomness();
    replies = context.replies();
    downSinceMs = new long[slots.vnodes()];
    downSeenMs = new long[slots.vnodes()];
    conditions = new ReplyConditions(peers, primaries, store);
    edits = new TableEdits(peers, context.table());
    settings = new ClusterSettings(this, context.notices());
    scripts = new ScriptExchange(routed.scripts());
    broadcasts = new Broadcasts(this);
    queries = new NodeQueries(this);
    routed.connect(broadcasts, broadcasts);
  }

  public TableEdits edits() {
    return edits;
  }

  /** Returns whether this node has the cluster's users and settings, and so may serve clients. */
  public boolean hasClusterSettings() {
    return settings.isSynchronized();
  }

  public NodeQueries queries() {
    return queries;
  }

  public int proxies() {
    return proxies.values().stream().mapToInt(Map::size).sum();
  }

  Reply newReply() {
    return replies.get();
  }

  public ConnectedClient open(Outbox connection, Session.Port port) {
    ConnectedClient client = new ConnectedClient(this, connection, port);
    connected.put(client.client.session().id(), client);
    return client;
  }

  public void close(ConnectedClient client) {
    connected.remove(client.client.session().id());
    client.forwarding.close();
    end(client);
  }

  private void end(RoutedClient client) {
    client.markClosed();
    engine.close(client.client);
  }

  /** Runs a request on the engine, and ends its units. */
  Outcome run(RoutedClient client, Arguments request) {
    running = client.client.session().id();
    Outcome outcome = routed.run(client.client, request, client.staged, peers.wallMs());
    units.commit();
    running = 0;
    return outcome;
  }

  /** The id of the client whose request is running; 0 for none. */
  long running() {
    return running;
  }

  /** The primary of a virtual node by the table, which may be this node; null where it is lost. */
  @Nullable Peer owner(int vnode) {
    Peer owner = peers.hasJoined() ? peers.of(peers.table().row(vnode).primary()) : null;
    return owner == null || owner.isLost() ? null : owner;
  }

  /** A request has found no primary; returns whether requests have waited long enough for one. */
  boolean isDown(int vnode) {
    long now = peers.now();
    if (downSeenMs[vnode] == 0 || now - downSeenMs[vnode] > peers.rules().timeoutMs()) {
      downSinceMs[vnode] = now;
    }
    downSeenMs[vnode] = now;
    return now - downSinceMs[vnode] >= peers.rules().patienceMs();
  }

  void markUp(int vnode) {
    downSeenMs[vnode] = 0;
  }

  void countOpenRequests(Peer peer, int change) {
    unanswered.computeIfAbsent(peer, _ -> new int[1])[0] += change;
  }

  /** Something may let a client go on. */
  void attend(RoutedClient client) {
    if (client.schedule()) {
      attended.add(client);
    }
    hasNews = true;
  }

  @Override
  public void received(Peer from, WireReader message) {
    switch (ClientMessageKind.read(message)) {
      case REQUEST ->
          proxiesOf(from)
              .computeIfAbsent(message.number(), id -> new ProxyClient(this, from, id))
              .received(message);
      case REPLY -> {
        ConnectedClient client = connected.get(message.number());
        if (client != null) {
          client.forwarding.replied(from, message);
        }
      }
      case CLOSE ->
          Optional.ofNullable(proxiesOf(from).remove(ClientMessage.Close.read(message).clientId()))
              .ifPresent(this::end);
      case SCRIPT_TEXT -> scripts.received(ClientMessage.ScriptText.read(message));
      case SCRIPT_WANTED -> scripts.received(from, ClientMessage.ScriptWanted.read(message));
      case UNBLOCK -> {
        ClientMessage.Unblock unblock = ClientMessage.Unblock.read(message);
        Optional.ofNullable(proxiesOf(from).get(unblock.clientId()))
            .ifPresent(proxy -> routed.unblock(proxy.client, unblock.asError()));
      }
      case INTEREST -> broadcasts.received(from, ClientMessage.Interest.read(message));
      case SUBSCRIBERS -> broadcasts.received(from, ClientMessage.Subscribers.read(message));
      case MONITORED -> broadcasts.receivedMonitored(message);
      case MODIFIED -> broadcasts.receivedModified(message);
      case FLUSHED -> routed.invalidateTracked();
      case PUBLISHED -> broadcasts.receivedPublished(message);
      case BROADCAST -> settings.receivedChange(from, message);
      case SETTINGS -> settings.received(from, SettingsMessage.read(message));
    }
  }

  private Map<Long, ProxyClient> proxiesOf(Peer peer) {
    return proxies.computeIfAbsent(peer, _ -> new LinkedHashMap<>());
  }

  @Override
  public void reset(Peer peer) {
    proxiesOf(peer).values().forEach(this::end);
    proxies.remove(peer);
    unanswered.remove(peer);
    scripts.reset(peer);
    connected.values().forEach(client -> client.forwarding.lost(peer));
    broadcasts.reset(peer);
    settings.reset(peer);
  }

  public void tableChanged() {
    settings.tableChanged();
    long sum = peers.table().rows().stream().mapToLong(Row::epoch).sum();
    if (sum != epochs) {
      epochs = sum;
      routed.invalidateTracked();
    }
    reviewsAll = true;
  }

  /** This node has ceased to be the primary of a virtual node. */
  public void primaryLost() {
    routed.invalidateLeases();
    reviewsAll = true;
  }

  public void tick() {
    unanswered.forEach((peer, count) -> {
      if (count[0] > 0) {
        peer.need();
      }
    });
    proxies.forEach((peer, some) -> {
      if (!some.isEmpty()) {
        peer.need();
      }
    });
    broadcasts.tick();
    settings.tick();
    queries.tick();
    for (RoutedClient client : attended) {
      if (!client.isClosed()) {
        client.check();
      }
    }
    if (peers.now() - sweptMs >= IDLE_MS / 4) {
      sweptMs = peers.now();
      for (Map<Long, ProxyClient> some : proxies.values()) {
        List<ProxyClient> idle =
            some.values().stream().filter(proxy -> proxy.isIdle(IDLE_MS)).toList();
        some.values().removeAll(new HashSet<>(idle));
        idle.forEach(this::end);
      }
    }
  }

  /** Lets replies leave and clients go on; returns whether that has given any client news. */
  public boolean flush() {
    if (reviewsAll) {
      reviewsAll = false;
      connected.values().stream().filter(RoutedClient::isBlockedHere).forEach(this::attend);
      proxies
          .values()
          .forEach(some ->
              some.values().stream().filter(RoutedClient::isBlockedHere).forEach(this::attend));
    }
    hasNews = false;
    List<RoutedClient> due = attended;
    attended = spare;
    for (RoutedClient client : due) {
      if (client.review() && client.schedule()) {
        attended.add(client);
      }
    }
    due.clear();
    spare = due;
    return hasNews;
  }
}
