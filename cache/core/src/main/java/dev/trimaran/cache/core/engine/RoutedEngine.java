package dev.trimaran.cache.core.engine;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.core.acl.User;
import dev.trimaran.cache.core.command.CommandSpec;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.packed.View;
import dev.trimaran.cache.core.pubsub.PubSub;
import dev.trimaran.cache.core.reply.Reply;
import dev.trimaran.cache.core.script.Library;
import dev.trimaran.cache.core.session.Outbox;
import dev.trimaran.cache.core.session.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The engine as a cluster uses it. There a client's request may run on another node, a proxy client
 * stands for a client of another node, and effects of other nodes are applied to copies.
 */
public final class RoutedEngine {

  private static final String USER = "user ";
  private static final String LIBRARY = "library ";

  private final CacheEngine engine;
  private final Changes changes;
  private final Session copier = new Session(0);
  private final Reply ignored = new Reply();

  RoutedEngine(CacheEngine engine, Changes changes) {
    this.engine = engine;
    this.changes = changes;
  }

  /** Makes the engine part of a cluster; before its first client. */
  public void connect(OtherNodes others, PubSub.Relay relay) {
    changes.others = others;
    engine.pubSub().relay(relay);
  }

  // Clients and their requests.

  /** Sets the id of the next client. */
  public void numberClientsFrom(long id) {
    engine.nextClient(id);
  }

  /** Opens a client that stands for the one with that id; {@code CLIENT LIST} does not show it. */
  public Client openProxy(long id, Outbox outbox) {
    Client proxy = new Client(id, outbox);
    proxy.session.since(engine.databases().now());
    return proxy;
  }

  /** Lets a proxy act as a user; false where there is none by that name. */
  public boolean actAs(Client proxy, String name) {
    User user = engine.users().byName(name);
    if (user != null) {
      proxy.session.identity(user);
    }
    return user != null;
  }

  /** The command of a request; null where the engine would refuse it for its name or length. */
  public @Nullable CommandSpec find(Arguments request) {
    return engine.dispatcher().findValid(request);
  }

  /** Whether a script has run for too long, so that nothing else may be done. */
  public boolean isBusy() {
    return engine.scriptRun().isBusy();
  }

  /** Whether {@code CLIENT PAUSE} delays a request. */
  public boolean isPaused(Client client, CommandSpec spec, Arguments request, long nowMs) {
    return engine.pauses().stops(client, spec, request, nowMs);
  }

  /** Whether the client wants no reply to its next request. */
  public boolean dropsReply(Client client) {
    return client.dropsReply();
  }

  /**
   * Does all for a request that runs elsewhere but run it: checks its client, and remembers what it
   * reads. Ends the transaction of an {@code EXEC}.
   *
   * @return whether it may run; else its error is written
   */
  public boolean admit(Client client, Arguments request, Reply reply, long nowMs) {
    return engine.divert(client, request, reply, nowMs, null);
  }

  /** Answers a request with an error; an open transaction fails by it. */
  public void refuse(
      Client client, Arguments request, Reply reply, CommandException error, long nowMs) {
    engine.divert(client, request, reply, nowMs, error);
  }

  /** The requests of the client's open transaction. */
  public List<Arguments> queued(Client client) {
    return client.queue.stream().map(Client.Queued::request).toList();
  }

  /** Whether its {@code EXEC} will run none of them. */
  public boolean isDoomed(Client client) {
    return client.queueingFailed || client.overtaken;
  }

  /** Whether a command is not queued, even in a transaction. */
  public boolean runsAtOnce(CommandSpec spec) {
    return Transactions.runsAtOnce(spec);
  }

  /** Forgets what it has watched. */
  public void unwatch(Client client) {
    Transactions.end(client, changes.watches);
  }

  /** Lets its next {@code EXEC} answer as if a watched key had changed. */
  public void overtake(Client client) {
    client.overtaken = true;
  }

  /** Lets the request that has just blocked time out so much earlier. */
  public void shortenWait(Client client, long ms) {
    BlockedRequest waiting = requireNonNull(client.waiting);
    if (waiting.deadlineMs() > 0) {
      changes.blocked.remove(waiting);
      changes.blocked.add(waiting.until(Math.max(1, waiting.deadlineMs() - ms)));
    }
  }

  /** Answers a blocked request as if its time were over, or with an error; false if none is. */
  public boolean unblock(Client client, boolean asError) {
    return engine.runner().unblock(client, asError);
  }

  /** Takes a blocked request back, unanswered. */
  public void cancelWait(Client client) {
    changes.blocked.remove(requireNonNull(client.waiting));
  }

  // News of other nodes.

  /** Whether any client tracks keys. */
  public boolean tracks() {
    return changes.tracking.clients() > 0;
  }

  /** Whether any client may want events of keys. */
  public boolean listens() {
    return !engine.pubSub().isSilent();
  }

  /** A key has changed elsewhere, by the client with that id if it is not 0. */
  public void modified(View key, long by) {
    Session session = engine.sessions().byId(by);
    if (session != null && session.clientState() instanceof Client client) {
      changes.tracking.begin(client.tracker);
      changes.tracking.modified(key.array(), key.offset(), key.length());
      changes.tracking.end(client.tracker, true, null);
    } else {
      changes.tracking.modified(key.array(), key.offset(), key.length());
    }
  }

  /** Changes may have been missed: clients that track forget everything. */
  public void forgetTracked() {
    changes.tracking.flushed();
  }

  /** This node has ceased to be a primary: no value that is being loaded may be stored. */
  public void endLeases() {
    for (int database = 0; database < engine.databases().count(); database++) {
      changes.leases.overtakeAll(database);
    }
  }

  /** Passes a message that was published elsewhere to the subscribers here. */
  public void deliver(PubSub.Audience audience, byte[] channel, byte[] message) {
    engine.pubSub().deliver(audience, channel, message);
  }

  // Copies.

  /**
   * Applies an effect: nothing is checked, journalled or reported to clients.
   *
   * @throws CommandException where the entries are not as the effect needs them
   */
  public void apply(int database, Arguments effect) {
    if (database >= engine.databases().count()) {
      throw CommandErrors.NO_SUCH_DATABASE;
    }
    CommandSpec spec = engine.dispatcher().find(effect);
    Dispatcher.check(spec, effect);
    copier.database(database);
    ignored.clear();
    changes.copying = true;
    try {
      engine.runner().apply(copier, spec, effect, ignored);
    } finally {
      changes.copying = false;
    }
  }

  // What all nodes must know beside keys.

  /** All users and libraries, by kind and name. Code has one byte in each character. */
  public SortedMap<String, String> definitions() {
    SortedMap<String, String> all = libraryDefinitions();
    engine.users().descriptions().forEach((name, line) -> all.put(USER + name, line));
    return all;
  }

  /** The libraries among them. */
  public SortedMap<String, String> libraryDefinitions() {
    SortedMap<String, String> all = new TreeMap<>();
    for (Library library : engine.libraries().all()) {
      all.put(LIBRARY + library.name(), new String(library.code(), ISO_8859_1));
    }
    return all;
  }

  /**
   * Sets users and libraries as {@link #definitions} returns them; an empty text removes one.
   *
   * @throws CommandException where this node cannot use one
   */
  public void define(SortedMap<String, String> changed) {
    SortedMap<String, String> users = engine.users().descriptions();
    List<byte[]> codes = new ArrayList<>();
    List<String> libraries = new ArrayList<>();
    changed.forEach((name, text) -> {
      if (name.startsWith(USER)) {
        users.put(name.substring(USER.length()), text);
      } else {
        libraries.add(name.substring(LIBRARY.length()));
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
