package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.replication.Primary;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.KeyPositions;
import dev.trimaran.cache.core.engine.Client;
import dev.trimaran.cache.core.engine.Outcome;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.session.Consistency;
import dev.trimaran.cache.core.protocol.session.Outbox;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A client with a connection to this node: finds out where each of its requests must run. */
public final class ConnectedClient extends RoutedClient {

  /** No request begins while replies of so many bytes wait, or so many requests are elsewhere. */
  private static final long MOST_QUEUED_BYTES = 1 << 20;

  private static final int MOST_SENT = 256;
  private static final Arguments MULTI = Arguments.of("MULTI");
  private static final Word SELECT = Word.of("SELECT");

  /** Whether it has come to the cluster port, and is told where to go. */
  final boolean redirects;

  final Forwarding forwarding = new Forwarding(this);
  final OpenTransaction transaction = new OpenTransaction();

  /** The virtual nodes that it has written to, for {@code WAIT}. */
  final BitSet written = new BitSet();

  private final KeylessCommands keyless = new KeylessCommands(this);
  private final Outbox connection;

  /** The next request, which cannot begin yet. */
  private @Nullable Arguments held;

  private boolean halted;
  private boolean closing;

  ConnectedClient(Router router, Outbox connection, Session.Port port) {
    this.connection = connection;
    super(router, router.newReply(), router.engine::open);
    redirects = port == Session.Port.CLUSTER;
    client.session().port(port);
  }

  public Client client() {
    return client;
  }

  public Outbox connection() {
    return connection;
  }

  /** Whether replies will follow, other than that to a request which waits for a key. */
  public boolean owesReplies() {
    PendingRequest oldest = queue.peekFirst();
    return oldest == null
        ? held != null
        : !oldest.blocks || oldest.state == PendingRequest.State.AWAITING;
  }

  /**
   * Begins a request, which is valid until this returns.
   *
   * @return whether the next may follow; else the connection waits for {@link Outbox#unblocked}
   */
  public boolean request(Arguments request) {
    if (router.routed.isBusy()) {
      router.engine.request(client, request, staged, peers.wallMs());
      answerStaged();
      return true;
    }
    if (!begin(request)) {
      held = request.detached();
      router.attend(this);
    }
    halted = !mayBegin();
    return !halted;
  }

  private boolean mayBegin() {
    return held == null
        && !closing
        && !isExclusive()
        && queuedBytes < MOST_QUEUED_BYTES
        && forwarding.sent() < MOST_SENT;
  }

  @Override
  void proceed() {
    Arguments next = held;
    if (next != null && begin(next)) {
      held = null;
      connection.wrote(); // A client that has closed its side may now be owed nothing.
    }
    if (closing && queue.isEmpty()) {
      connection.close();
    } else if (halted && mayBegin()) {
      halted = false;
      connection.unblocked();
    }
  }

  @Override
  boolean isHeld() {
    return held != null;
  }

  /** Runs, sends or refuses a request; false where it must wait. */
  private boolean begin(Arguments request) {
    if (staged.length() > 0) {
      answerStaged(); // A message has come first.
    }
    CommandSpec spec = router.routed.find(request);
    if (spec == null || !client.session().authenticated()) {
      return keyless.local(spec, request, Route.LOCAL);
    }
    if (router.routed.isPaused(client, spec, request, peers.wallMs())) {
      return false;
    }
    Route route = Route.of(spec, request);
    if (client.queuedCount() >= 0) {
      return route == Route.EXEC ? exec(spec, request) : enqueue(spec, request, route);
    }
    return switch (route) {
      case KEYS, SPLIT, POP, WATCH -> ofKeys(spec, request, route);
      case SHARD -> ofShard(spec, request);
      default -> keyless.begin(spec, request, route);
    };
  }

  /** Runs a request on this node's engine, and leaves its reply staged. */
  Outcome execute(@Nullable CommandSpec spec, Arguments request) {
    boolean wasQueueing = client.queuedCount() >= 0;
    Outcome outcome = router.run(this, request);
    boolean unwatches =
        spec != null
            && outcome == Outcome.SUCCEEDED
            && (spec.name().equals("unwatch") || spec.name().equals("reset"));
    if (unwatches || (wasQueueing && client.queuedCount() < 0)) {
      transaction.end();
    }
    forwarding.sessionChanged();
    return outcome;
  }

  boolean reject(Arguments request, CommandException error) {
    boolean wasQueueing = client.queuedCount() >= 0;
    router.routed.reject(client, request, staged, error, peers.wallMs());
    if (wasQueueing && client.queuedCount() < 0) {
      endTransaction();
    }
    answerStaged();
    return true;
  }

  private void endTransaction() {
    transaction.end();
    forwarding.sessionChanged();
  }

  /** Messages reach all nodes; clients of Redis Cluster still expect to be sent to the primary. */
  private boolean ofShard(CommandSpec spec, Arguments request) {
    int slot =
        !redirects
            ? RequestSlots.NONE
            : spec.name().equals("spublish") ? RequestSlots.of(request, 1) : slot(spec, request);
    CommandException error = misdirection(slot);
    return error == null ? keyless.local(spec, request, Route.LOCAL) : reject(request, error);
  }

  private @Nullable CommandException misdirection(int slot) {
    if (slot == RequestSlots.SEVERAL) {
      return ClusterErrors.CROSS_SLOT;
    }
    Peer owner = redirects && slot >= 0 ? router.owner(router.slots.vnode(slot)) : null;
    return owner == null || owner.isSelf() ? null : ClusterErrors.moved(slot, owner.facts());
  }

  /** In a whole cluster any slot will do, and only {@code MOVED} needs one. */
  private int slot(CommandSpec spec, Arguments request) {
    if (router.slots.isSpread()) {
      return RequestSlots.of(spec, request);
    }
    int first = redirects ? KeyPositions.first(spec, request) : 0;
    return first == 0 ? 0 : RequestSlots.of(request, first);
  }

  private int withTransaction(int slot) {
    boolean keeps = !router.slots.isSpread() && transaction.slot != RequestSlots.NONE;
    return keeps ? transaction.slot : RequestSlots.join(transaction.slot, slot);
  }

  private boolean ofKeys(CommandSpec spec, Arguments request, Route route) {
    int slot = route == Route.WATCH ? withTransaction(slot(spec, request)) : slot(spec, request);
    if (slot >= 0) {
      return atSlot(slot, spec, request);
    }
    if (slot == RequestSlots.NONE) {
      return keyless.local(spec, request, Route.LOCAL);
    }
    boolean isSplit = !redirects && (route == Route.SPLIT || route == Route.POP);
    return isSplit
        ? keyless.scatter(spec, request, route)
        : reject(request, ClusterErrors.CROSS_SLOT);
  }

  boolean admit(Arguments request) {
    boolean admitted = router.routed.admit(client, request, staged, peers.wallMs());
    if (!admitted) {
      answerStaged();
    }
    return admitted;
  }

  private boolean enqueue(CommandSpec spec, Arguments request, Route route) {
    if (router.routed.runsImmediately(spec)) {
      return keyless.local(spec, request, Route.LOCAL);
    }
    if (!keyless.isAllowedInTransaction(spec, route)) {
      return reject(request, ClusterErrors.NOT_IN_A_TRANSACTION);
    }
    boolean hasKeys = KeylessCommands.needsPrimary(route);
    int slot = hasKeys ? withTransaction(slot(spec, request)) : transaction.slot;
    boolean needsConnection = transaction.needsConnection || Route.needsConnection(spec);
    CommandException error =
        needsConnection && slot != RequestSlots.NONE ? ClusterErrors.MIXED : misdirection(slot);
    if (error != null) {
      return reject(request, error);
    }
    transaction.slot = slot;
    transaction.needsConnection = needsConnection;
    transaction.writes |= Route.mayWrite(spec);
    runLocal(request);
    return true;
  }

  private boolean exec(CommandSpec spec, Arguments request) {
    int slot = transaction.slot;
    if (transaction.watches > 0
        && peers.table().row(router.slots.vnode(slot)).epoch() != transaction.epoch) {
      router.routed.invalidateWatch(client);
    }
    return slot == RequestSlots.NONE || router.routed.willAbort(client)
        ? keyless.local(spec, request, Route.LOCAL)
        : atSlot(slot, spec, request);
  }

  /** A request for the primary of a slot. */
  boolean atSlot(int slot, CommandSpec spec, Arguments request) {
    int vnode = router.slots.vnode(slot);
    Peer owner = router.owner(vnode);
    Primary primary = router.primaries.of(vnode);
    if (owner == null || (owner.isSelf() && (primary == null || !primary.serves()))) {
      return rejectIfDown(vnode, request);
    }
    router.isUp(vnode);
    if (redirects && !owner.isSelf()) {
      return reject(request, ClusterErrors.moved(slot, owner.facts()));
    }
    boolean isExec = client.queuedCount() >= 0;
    boolean writes = isExec ? transaction.writes : Route.mayWrite(spec);
    if (!forwarding.isInOrder()) {
      return false;
    }
    if (primary != null && owner.isSelf()) {
      if (forwarding.isWith(owner) || (writes && primary.isCongested())) {
        return false;
      }
      if (writes && primary.lacksCopies() && consistency().write() != Consistency.Level.ONE) {
        return reject(request, ClusterErrors.NO_REPLICAS);
      }
      here(primary, slot, spec, request, writes);
    } else {
      elsewhere(vnode, spec, request, writes);
    }
    if (writes) {
      written.set(vnode);
    }
    if (isExec) {
      endTransaction();
    } else if (spec.name().equals("watch")) {
      transaction.watched(slot, peers.table().row(vnode).epoch());
    }
    return true;
  }

  boolean rejectIfDown(int vnode, Arguments request) {
    return router.isDown(vnode) && reject(request, router.queries().unavailable(vnode));
  }

  private List<Arguments> wholeTransaction(Arguments exec) {
    List<Arguments> all = new ArrayList<>(List.of(MULTI));
    all.addAll(router.routed.queued(client));
    all.add(exec.detached());
    return all;
  }

  private void here(
      Primary primary, int slot, CommandSpec spec, Arguments request, boolean writes) {
    if (spec.name().equals("watch")) {
      runLocal(request);
      return;
    }
    List<Arguments> ofExec = client.queuedCount() >= 0 ? wholeTransaction(request) : null;
    byte[] context = forwarding.context();
    PendingRequest pending = runAt(primary, spec, request, writes);
    if (pending != null && (pending.blocks || !writes)) {
      pending.requests = ofExec == null ? List.of(request.detached()) : ofExec;
      pending.context = context;
      pending.watches = ofExec == null ? 0 : transaction.watches;
      pending.slot = redirects ? slot : RequestSlots.NONE;
    }
  }

  private void elsewhere(int vnode, CommandSpec spec, Arguments request, boolean writes) {
    boolean isExec = client.queuedCount() >= 0;
    List<Arguments> requests = isExec ? wholeTransaction(request) : List.of(request.detached());
    boolean silent = router.routed.dropsReply(client);
    if (!admit(request)) {
      return;
    }
    PendingRequest pending = forwarding.add(vnode, requests, writes, forwarding.context());
    pending.silent = silent;
    pending.blocks = spec.is(Flag.BLOCKING);
    pending.exclusive = pending.blocks;
    if (isExec) {
      pending.watches = transaction.watches;
      followSelect(pending);
    }
    forwarding.send(pending);
  }

  /** A transaction that runs elsewhere may select a database for this connection. */
  private void followSelect(PendingRequest exec) {
    View number = new View();
    for (Arguments queued : exec.requests) {
      if (queued.is(0, SELECT)
          && number.of(queued, 1).isInteger()
          && number.integer() >= 0
          && number.integer() < router.engine.databases().count()) {
        int database = (int) number.integer();
        exec.exclusive = true;
        exec.then =
            () -> {
              if (exec.reply[0] == '*' && exec.reply[1] != '-') {
                client.session().database(database);
                forwarding.sessionChanged();
              }
            };
      }
    }
  }

  @Override
  void resend(PendingRequest oldest) {
    forwarding.resend(oldest);
  }

  @Override
  void deliverStaged() {
    connection.reply().append(staged);
    staged.clear();
    connection.wrote();
  }

  @Override
  void deliver(PendingRequest done) {
    if (!done.silent) {
      connection.reply().raw(done.reply);
    }
    connection.wrote();
  }

  // The engine's outbox.

  @Override
  public void close() {
    closing = true;
    router.attend(this);
  }

  @Override
  public boolean unblockRemote(boolean asError) {
    return forwarding.unblock(asError);
  }

  @Override
  public boolean isBlockedRemotely() {
    return queue.stream()
        .anyMatch(each ->
            each.blocks
                && each.state != PendingRequest.State.AWAITING
                && each.state != PendingRequest.State.DONE);
  }

  @Override
  public String remoteAddress() {
    return connection.remoteAddress();
  }

  @Override
  public String localAddress() {
    return connection.localAddress();
  }

  @Override
  public long queryBytes() {
    return connection.queryBytes();
  }

  @Override
  public long outputBytes() {
    return connection.outputBytes() + queuedBytes;
  }

  @Override
  public long heldBytes() {
    return connection.heldBytes() + queuedBytes + staged.array().length;
  }

  @Override
  public int outputWrites() {
    return connection.outputWrites();
  }

  @Override
  public void listening(boolean is) {
    connection.listening(is);
  }

  @Override
  public void unauthenticated(boolean is) {
    connection.unauthenticated(is);
  }
}
