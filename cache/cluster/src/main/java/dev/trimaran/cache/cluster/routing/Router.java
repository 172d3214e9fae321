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
import dev.trimaran.cache.core.protocol.reply.ClientBudget;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Consistency;
import dev.trimaran.cache.core.protocol.session.Outbox;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.ShardStore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The entry point of request routing on one node. The router owns the node's clients, dispatches
 * the messages of the client links, and reviews the clients that may be able to make progress.
 */
public final class Router implements Link.Listener {

  /**
   * The router's dependencies on the shell.
   *
   * @param defaultConsistency the consistency levels of clients that have not chosen any
   * @param replies creates the reply buffer of a client
   * @param table proposes a command to the ownership table; the router repeats lost proposals
   */
  public record Context(
      Consistency defaultConsistency,
      Randomness randomness,
      Supplier<Reply> replies,
      Consumer<TableCommand> table,
      Notices notices) {}

  private static final long TRIM_INTERVAL_MS = 1000;

  final CacheEngine engine;
  final RoutedEngine routed;
  final Peers peers;
  final Primaries primaries;
  final Units units;
  final ShardStore store;

  final Consistency defaultConsistency;
  final Randomness randomness;
  final ClientBudget budget;
  final ReplyConditions conditions;
  final StreamPositions positions;
  final ScriptExchange scripts;
  final TableEdits edits;
  final ClusterSettings settings;
  final Broadcasts broadcasts;
  final ShardingAudit audit;
  private final NodeQueries queries;
  private final Supplier<Reply> replies;
  private final Map<Long, ConnectedClient> connected = new LinkedHashMap<>();
  private final Proxies proxies = new Proxies(this);

  /** The number of forwarded requests that each peer has not answered yet. */
  private final Map<Peer, int[]> unanswered = new LinkedHashMap<>();

  /** The clients that the next flush reviews. */
  private List<RoutedClient> attended = new ArrayList<>();

  /** An empty list that replaces {@link #attended} during a flush. */
  private List<RoutedClient> spare = new ArrayList<>();

  /** By shard, the time since which requests have found no primary. */
  private final long[] downSinceMs;

  /** By shard, the last time at which a request found no primary, or 0 if it has one. */
  private final long[] downSeenMs;

  /** The number of {@link Scatter} parts that have not been merged yet. */
  int openParts;

  private long running;
  private long trimmedMs;

  /** The sum of all epochs in the table, which changes whenever any primary changes. */
  private long epochSum;

  /** Whether a client was scheduled since the start of the current flush. */
  private boolean hasNewWork;

  /** Whether the next flush must check that blocked requests still have their primaries. */
  private boolean reviewsBlocked;

  public Router(
      CacheEngine engine, ShardStore store, Peers peers, Primaries primaries, Context context) {
    this.engine = engine;
    this.store = store;
    this.peers = peers;
    this.primaries = primaries;
    routed = engine.routed();
    units = primaries.units();

    defaultConsistency = context.defaultConsistency();
    randomness = context.randomness();
    replies = context.replies();
    budget = replies.get().budget();
    downSinceMs = new long[Slots.SHARDED];
    downSeenMs = new long[Slots.SHARDED];
    conditions = new ReplyConditions(peers, primaries, store);
    edits = new TableEdits(this, context.table());
    settings = new ClusterSettings(this, context.notices());
    positions = new StreamPositions(peers, store);
    scripts = new ScriptExchange(routed.scripts());
    audit = new ShardingAudit(peers::now);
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
    return (int) proxies.stream().count();
  }

  Slots slots() {
    return store.slots();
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
    release(client);
  }

  /** Releases a client's state in the engine. */
  void release(RoutedClient client) {
    client.release();
    engine.close(client.client);
  }

  /** Runs a request on the engine, and passes its changes to replication. */
  Outcome run(RoutedClient client, Arguments request) {
    running = client.client.session().id();
    audit.beginRequest();
    Outcome outcome = routed.run(client.client, request, client.staged, peers.wallMs());
    units.commit();
    running = 0;
    return outcome;
  }

  /** Returns the ID of the client whose request is running, or 0. */
  long running() {
    return running;
  }

  /** Returns the primary that the table names, which may be this node, or null if it is lost. */
  @Nullable Peer owner(int shard) {
    Peer owner = peers.hasJoined() ? peers.primaryOf(shard) : null;
    return owner == null || owner.isLost() ? null : owner;
  }

  /** Records that a request found no primary. Returns whether requests should stop waiting. */
  boolean isDown(int shard) {
    long now = peers.now();
    if (downSeenMs[shard] == 0 || now - downSeenMs[shard] > peers.rules().timeoutMs()) {
      downSinceMs[shard] = now;
    }
    downSeenMs[shard] = now;
    return now - downSinceMs[shard] >= peers.rules().requestTimeoutMs();
  }

  void markUp(int shard) {
    downSeenMs[shard] = 0;
  }

  void countOpenRequests(Peer peer, int change) {
    unanswered.computeIfAbsent(peer, _ -> new int[1])[0] += change;
  }

  /** Schedules a client for review, because an event may allow it to make progress. */
  void attend(RoutedClient client) {
    peers.markBusy();
    if (client.schedule()) {
      attended.add(client);
    }
    hasNewWork = true;
  }

  @Override
  public void received(Peer from, WireReader message) {
    peers.markBusy();
    switch (ClientMessageKind.read(message)) {
      case REQUEST -> proxies.request(from, message);
      case REPLY -> {
        ConnectedClient client = connected.get(message.number());
        if (client != null) {
          client.forwarding.replied(from, message);
        }
      }
      case CLOSE -> proxies.close(from, ClientMessage.Close.read(message));
      case UNBLOCK -> proxies.unblock(from, ClientMessage.Unblock.read(message));
      case SCRIPT_TEXT -> scripts.received(ClientMessage.ScriptText.read(message));
      case SCRIPT_WANTED -> scripts.received(from, ClientMessage.ScriptWanted.read(message));
      case INTEREST -> broadcasts.received(from, ClientMessage.Interest.read(message));
      case SUBSCRIBERS -> broadcasts.received(from, ClientMessage.Subscribers.read(message));
      case MONITORED -> broadcasts.receivedMonitored(message);
      case MODIFIED -> broadcasts.receivedModified(message);
      case FLUSHED -> routed.invalidateTracked();
      case PUBLISHED -> broadcasts.receivedPublished(message);
      case BROADCAST -> settings.receivedChange(message);
      case SETTINGS -> settings.received(from, SettingsMessage.read(message));
    }
  }

  @Override
  public void reset(Peer peer) {
    proxies.reset(peer);
    unanswered.remove(peer);
    scripts.reset(peer);
    connected.values().forEach(client -> client.forwarding.lost(peer));
    broadcasts.reset(peer);
    settings.reset(peer);
  }

  public void tableChanged() {
    settings.tableChanged();
    positions.tableChanged();
    long sum = peers.table().rows().stream().mapToLong(Row::epoch).sum();
    if (sum != epochSum) {
      epochSum = sum;
      routed.invalidateTracked();
    }
    reviewsBlocked = true;
  }

  /** Called when the store has been divided into other shards. */
  public void divided() {
    connected.values().forEach(ConnectedClient::divided);
  }

  /** Called when this node stops being the primary of a shard. */
  public void primaryLost() {
    routed.invalidateLeases();
    reviewsBlocked = true;
  }

  public void tick() {
    unanswered.forEach((peer, count) -> {
      if (count[0] > 0) {
        peer.need();
      }
    });
    proxies.tick();
    trimBuffers();
    broadcasts.tick();
    settings.tick();
    queries.tick();
    for (RoutedClient client : attended) {
      if (!client.isClosed()) {
        client.check();
      }
    }
  }

  /** Returns whether no request, query or setting waits for a timeout or a retry. */
  public boolean isSettled() {
    return attended.isEmpty()
        && queries.isEmpty()
        && settings.isSynchronized()
        && settings.local().unrecorded().isEmpty();
  }

  private void trimBuffers() {
    if (peers.now() - trimmedMs >= TRIM_INTERVAL_MS) {
      trimmedMs = peers.now();
      connected.values().forEach(RoutedClient::trim);
      proxies.trim();
    }
  }

  /** Sends ready replies and starts waiting requests. Returns whether that created more work. */
  public boolean flush() {
    if (reviewsBlocked) {
      reviewsBlocked = false;
      connected.values().stream().filter(RoutedClient::isBlockedHere).forEach(this::attend);
      proxies.stream().filter(RoutedClient::isBlockedHere).forEach(this::attend);
    }
    hasNewWork = false;
    List<RoutedClient> due = attended;
    attended = spare;
    for (RoutedClient client : due) {
      if (client.review() && client.schedule()) {
        attended.add(client);
      }
    }
    due.clear();
    spare = due;
    return hasNewWork;
  }
}
