package dev.trimaran.cache.core.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.core.commands.acl.User;
import dev.trimaran.cache.core.commands.pubsub.PubSub;
import dev.trimaran.cache.core.commands.script.Library;
import dev.trimaran.cache.core.commands.script.ScriptCache;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.stream.RelativeIds;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Outbox;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The interface through which the cluster uses the engine. It supports three tasks. First, it
 * checks a local client's request that will run on another node. Second, it runs requests that
 * other nodes have forwarded; each remote client is represented by a local <i>proxy</i> client.
 * Third, it applies <i>effects</i> to local replicas. An effect is a deterministic request that
 * reproduces a change made on the primary.
 */
public final class RoutedEngine {

  private static final String USER_PREFIX = "user ";
  private static final String LIBRARY_PREFIX = "library ";
  private static final int MAX_DISCARDED_BYTES = 64 << 10;

  private final CacheEngine engine;
  private final Changes changes;
  private final Session replicationSession = new Session(0);
  private final Reply discardedReply = new Reply(MAX_DISCARDED_BYTES);

  RoutedEngine(CacheEngine engine, Changes changes) {
    this.engine = engine;
    this.changes = changes;
  }

  /** Connects the engine to a cluster. Must be called before the first client is opened. */
  public void connect(OtherNodes otherNodes, PubSub.Relay relay) {
    changes.otherNodes = otherNodes;
    engine.pubSub().relay(relay);
  }

  // Clients and their requests.

  /** Sets the id of the next client. */
  public void setNextClientId(long id) {
    engine.nextClientId(id);
  }

  /**
   * Opens a proxy, a local client that runs requests on behalf of the remote client with the given
   * ID. {@code CLIENT LIST} does not show proxies.
   */
  public Client openProxy(long id, Outbox outbox) {
    Client proxy = new Client(id, outbox);
    proxy.session.connectedAt(engine.databases().now());
    return proxy;
  }

  /** Sets the user of a proxy. Returns false if the user does not exist. */
  public boolean actAs(Client proxy, String name) {
    User user = engine.users().byName(name);
    if (user != null) {
      proxy.session.identity(user);
    }
    return user != null;
  }

  /**
   * Returns the command of a request, or null if the command is unknown or has the wrong number of
   * arguments.
   */
  public @Nullable CommandSpec find(Arguments request) {
    return engine.dispatcher().findValid(request);
  }

  /** Runs a request as {@link CacheEngine#request} does, and returns its outcome. */
  public Outcome run(Client client, Arguments request, Reply reply, long nowMs) {
    engine.request(client, request, reply, nowMs);
    return client.outcome;
  }

  /** Returns the scripts that {@code EVALSHA} can run on this node. */
  public ScriptCache scripts() {
    return engine.scripts();
  }

  /** Returns whether a long-running script is blocking all other work. */
  public boolean isBusy() {
    return engine.scriptRun().isBusy();
  }

  /** Returns whether {@code CLIENT PAUSE} delays a request. */
  public boolean isPaused(Client client, CommandSpec spec, Arguments request, long nowMs) {
    return engine.pauses().shouldPostpone(client, spec, request, nowMs);
  }

  /** Returns whether the client has turned off the reply to its next request. */
  public boolean dropsReply(Client client) {
    return client.dropsReply();
  }

  /**
   * Performs the local steps for a request that runs on another node. Checks that the client may
   * send the request, and records the request's keys for client tracking. For {@code EXEC}, also
   * ends the local transaction.
   *
   * @return whether the request may run; if not, the error reply has been written
   */
  public boolean admit(Client client, Arguments request, Reply reply, long nowMs) {
    return engine.handleRemote(client, request, reply, nowMs, null);
  }

  /**
   * Replies to a request with an error. If the client has an open transaction, that transaction
   * will fail.
   */
  public void reject(
      Client client, Arguments request, Reply reply, CommandException error, long nowMs) {
    engine.handleRemote(client, request, reply, nowMs, error);
  }

  /** Returns the requests queued in the client's open transaction. */
  public List<Arguments> queued(Client client) {
    return client.queue.stream().map(Client.Queued::request).toList();
  }

  /** Returns whether the client's transaction is certain to abort at {@code EXEC}. */
  public boolean willAbort(Client client) {
    return client.queueingFailed || client.watchedKeyChanged;
  }

  /** Returns whether a command runs immediately, even inside a transaction. */
  public boolean runsImmediately(CommandSpec spec) {
    return Transactions.runsImmediately(spec);
  }

  /** Clears the client's watched keys and transaction state. */
  public void unwatch(Client client) {
    Transactions.end(client, changes.watches);
  }

  /** Makes the client's next {@code EXEC} fail as if a watched key had changed. */
  public void invalidateWatch(Client client) {
    client.watchedKeyChanged = true;
  }

  /** Returns a copy of an {@code XREAD} in which each {@code $} is the stream's current last ID. */
  public Arguments resolveIds(Client client, CommandSpec spec, Arguments request) {
    return RelativeIds.resolve(
        spec, request, engine.databases().database(client.session.database()));
  }

  /** Subtracts {@code ms} milliseconds from the timeout of the client's blocked request. */
  public void shortenWait(Client client, long ms) {
    BlockedRequest waiting = requireNonNull(client.blockedRequest);
    if (waiting.deadlineMs() > 0) {
      changes.blocked.remove(waiting);
      changes.blocked.add(waiting.withDeadline(Math.max(1, waiting.deadlineMs() - ms)));
    }
  }

  /**
   * Unblocks the client's request with a timeout reply or an error. Returns false if the client is
   * not blocked.
   */
  public boolean unblock(Client client, boolean asError) {
    return engine.runner().unblock(client, asError);
  }

  /** Cancels a blocked request without a reply. */
  public void cancelWait(Client client) {
    changes.blocked.remove(requireNonNull(client.blockedRequest));
  }

  // Notifications from other nodes.

  /** Returns whether any client has tracking enabled. */
  public boolean hasTrackingClients() {
    return changes.tracking.clients() > 0;
  }

  /** Returns whether any client may be subscribed to keyspace events. */
  public boolean hasSubscribers() {
    return !engine.pubSub().hasNoSubscribers();
  }

  /**
   * Reports that a key changed on another node. {@code clientId} is the ID of the client that
   * changed the key, or 0 if no client is identified.
   */
  public void modified(View key, long clientId) {
    Session session = engine.sessions().byId(clientId);
    if (session != null && session.clientState() instanceof Client client) {
      changes.tracking.begin(client.tracker);
      changes.tracking.modified(key.array(), key.offset(), key.length());
      changes.tracking.end(client.tracker, true, null);
    } else {
      changes.tracking.modified(key.array(), key.offset(), key.length());
    }
  }

  /**
   * Invalidates the entire client-side cache of every client that has tracking enabled. Called when
   * this node may have missed notifications of changes on other nodes.
   */
  public void invalidateTracked() {
    changes.tracking.flushed();
  }

  /**
   * Invalidates all leases. A lease allows a client to store the value that it is loading for a
   * missing key. This method is called when this node stops being a primary, because the node must
   * then no longer accept those values.
   */
  public void invalidateLeases() {
    for (int database = 0; database < engine.databases().count(); database++) {
      changes.leases.invalidateAll(database);
    }
  }

  /** Delivers a message that was published on another node to the local subscribers. */
  public void deliver(PubSub.Audience audience, byte[] channel, byte[] message) {
    engine.pubSub().deliver(audience, channel, message);
  }

  // Replicas.

  /**
   * Applies a request received from the primary. Permissions are not checked, the request is not
   * journaled, and clients are not notified.
   *
   * @throws CommandException if the request cannot be applied to the local data
   */
  public void apply(int database, Arguments effect) {
    if (database >= engine.databases().count()) {
      throw CommandErrors.NO_SUCH_DATABASE;
    }
    CommandSpec spec = engine.dispatcher().find(effect);
    Dispatcher.check(spec, effect);
    replicationSession.database(database);
    discardedReply.clear();
    changes.replicating = true;
    try {
      engine.runner().apply(replicationSession, spec, effect, discardedReply);
    } finally {
      changes.replicating = false;
    }
  }

  // Definitions that all nodes share: users and function libraries.

  /**
   * Returns the definitions of all ACL users and function libraries. The map keys have the form
   * {@code "user NAME"} or {@code "library NAME"}. A library's source code is decoded as ISO
   * 8859-1, so that each character represents one byte.
   */
  public SortedMap<String, String> definitions() {
    SortedMap<String, String> all = libraryDefinitions();
    engine.users().descriptions().forEach((name, line) -> all.put(USER_PREFIX + name, line));
    return all;
  }

  /** Returns only the libraries from {@link #definitions}. */
  public SortedMap<String, String> libraryDefinitions() {
    SortedMap<String, String> all = new TreeMap<>();
    for (Library library : engine.libraries().all()) {
      all.put(LIBRARY_PREFIX + library.name(), new String(library.code(), ISO_8859_1));
    }
    return all;
  }

  /**
   * Updates users and libraries from entries in the format of {@link #definitions}. An empty value
   * deletes the definition.
   *
   * @throws CommandException if a definition is invalid on this node
   */
  public void define(SortedMap<String, String> changed) {
    SortedMap<String, String> users = engine.users().descriptions();
    List<byte[]> codes = new ArrayList<>();
    List<String> libraries = new ArrayList<>();
    changed.forEach((name, text) -> {
      if (name.startsWith(USER_PREFIX)) {
        users.put(name.substring(USER_PREFIX.length()), text);
      } else {
        libraries.add(name.substring(LIBRARY_PREFIX.length()));
        codes.add(text.getBytes(ISO_8859_1));
      }
    });
    engine
        .users()
        .load(
            String.join("\n", users.values()), new Revocations(engine.sessions(), engine.pubSub()));
    codes.removeIf(code -> code.length == 0);
    engine.libraries().replace(libraries, codes);
  }
}
