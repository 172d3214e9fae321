package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.engine.Client;
import dev.trimaran.cache.core.engine.Outcome;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ClientMemoryErrors;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Outbox;
import dev.trimaran.cache.core.protocol.session.Session;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A client whose connection is on this node. This class applies backpressure to the connection and
 * passes each request to {@link KeyedCommands} or {@link KeylessCommands}.
 */
public final class ConnectedClient extends RoutedClient {

  /** No request starts while the queued replies use this much memory. */
  private static final long MAX_QUEUED_BYTES = 1 << 20;

  /** No request starts while this many requests are unanswered at other nodes. */
  private static final int MAX_FORWARDED = 256;

  /** The temporary memory for finding the slot of a key. */
  private static final long BYTES_PER_ROUTED_ARGUMENT = 32;

  /** Whether the client uses the cluster port, where it is redirected with {@code MOVED}. */
  final boolean redirects;

  final Forwarding forwarding = new Forwarding(this);
  final OpenTransaction transaction = new OpenTransaction();
  final WrittenShards written = new WrittenShards(peers, router.slots().shards());

  private final KeylessCommands keyless;
  private final KeyedCommands keyed;
  private final Outbox connection;

  /** The next request, if it cannot start yet. */
  private @Nullable Arguments held;

  /** The time from which the timeout of {@link #held} is measured. */
  private long heldSinceMs;

  /** Whether the connection has stopped reading and waits for {@link Outbox#unblocked}. */
  private boolean suspended;

  /** Whether the connection closes as soon as the queued replies have been sent. */
  private boolean closing;

  /** Whether the client has sent {@code READONLY}. */
  private boolean readOnly;

  ConnectedClient(Router router, Outbox connection, Session.Port port) {
    super(router, router.newReply());
    this.connection = connection;
    redirects = port == Session.Port.CLUSTER;
    client = router.engine.open(this);
    client.session().port(port);
    keyless = new KeylessCommands(this);
    keyed = new KeyedCommands(this, keyless);
  }

  public Client client() {
    return client;
  }

  public Outbox connection() {
    return connection;
  }

  /** Returns whether replies will follow, not counting one to a request that waits for a key. */
  public boolean owesReplies() {
    PendingRequest oldest = queue.peekFirst();
    return oldest == null ? held != null : !oldest.waitsForKey();
  }

  /**
   * Starts a request. The arguments need to stay valid only until this method returns.
   *
   * @return whether the next request may follow; if not, the connection waits for {@link
   *     Outbox#unblocked}
   */
  public boolean request(Arguments request) {
    if (router.routed.isBusy()) {
      router.engine.request(client, request, staged, peers.wallMs());
      answerStaged();
      return true;
    }
    Arguments admitted =
        fits(BYTES_PER_ROUTED_ARGUMENT * request.count())
            ? request
            : ClientMemoryErrors.discardedRequest();
    if (!begin(admitted)) {
      held =
          fits(LinkLimits.bytes(admitted))
              ? admitted.detached()
              : ClientMemoryErrors.discardedRequest();
      router.budget.add(LinkLimits.bytes(held));
      heldSinceMs = peers.now();
      router.attend(this);
    }
    suspended = !mayBegin();
    return !suspended;
  }

  @Override
  void releaseInput() {
    if (held != null) {
      router.budget.add(-LinkLimits.bytes(held));
      held = null;
    }
  }

  @Override
  void trimQueues() {
    forwarding.trim();
  }

  @Override
  boolean mayDeliver() {
    return true;
  }

  private boolean mayBegin() {
    return held == null
        && !closing
        && !isExclusive()
        && queuedBytes() < MAX_QUEUED_BYTES
        && (queue.isEmpty() || !router.budget.isTight())
        && forwarding.openCount() < MAX_FORWARDED;
  }

  @Override
  void proceed() {
    Arguments next = held;
    if (next != null && begin(next)) {
      releaseInput();
      connection.wrote(); // A half-closed connection may now have no reply to wait for.
    }
    if (closing && queue.isEmpty()) {
      connection.close();
    } else if (suspended && mayBegin()) {
      suspended = false;
      connection.unblocked();
    }
  }

  @Override
  boolean isHeld() {
    return held != null;
  }

  /** Runs, forwards or rejects a request. Returns false if the request must wait. */
  private boolean begin(Arguments request) {
    if (staged.length() > 0 || staged.hasOverflowed()) {
      answerStaged(); // A push message arrived before this request.
    }
    CommandSpec spec = router.routed.find(request);
    if (spec != null && router.settings.holdsBack(client.session(), spec, request)) {
      return rejectIfDown(0, request);
    }
    if (spec == null || !client.session().authenticated()) {
      return keyless.local(spec, request, Route.LOCAL);
    }
    if (router.routed.isPaused(client, spec, request, peers.wallMs())) {
      heldSinceMs = peers.now(); // As in Redis, a timeout starts after CLIENT PAUSE has ended.
      return false;
    }
    if (router.broadcasts.delays(spec)) {
      return false;
    }
    Route route = Route.of(spec, request);
    if (isInTransaction()) {
      return route == Route.EXEC ? keyed.exec(spec, request) : keyed.enqueue(spec, request, route);
    }
    return switch (route) {
      case KEYS, SPLIT, POP, WATCH -> keyed.begin(spec, request, route);
      case SHARD -> keyed.beginSharded(spec, request);
      default -> keyless.begin(spec, request, route);
    };
  }

  /** Runs a request on this node's engine, and leaves its reply staged. */
  Outcome execute(@Nullable CommandSpec spec, Arguments request) {
    boolean wasQueueing = isInTransaction();
    Outcome outcome = router.run(this, request);
    boolean unwatches =
        spec != null
            && outcome == Outcome.SUCCEEDED
            && (spec.name().equals("unwatch") || spec.name().equals("reset"));
    if (unwatches || (wasQueueing && !isInTransaction())) {
      transaction.end();
    }
    if (redirects && spec != null && outcome == Outcome.SUCCEEDED) {
      readOnly =
          switch (spec.name()) {
            case "readonly" -> true;
            case "readwrite", "reset" -> false;
            default -> readOnly;
          };
    }
    forwarding.sessionChanged();
    return outcome;
  }

  /**
   * Returns whether a request is limited to the slots of this node, as it normally is on the
   * cluster port.
   *
   * <p>If one node is the primary of all slots, {@code CLUSTER SLOTS} lists the other nodes as its
   * replicas, and clients send them reads after {@code READONLY}. Such reads are forwarded as on
   * the plain port, because a client that is redirected would only try a replica again.
   */
  boolean isLimitedToOwnSlots(boolean writes) {
    if (!redirects || !readOnly || writes) {
      return redirects;
    }
    List<Row> rows = peers.table().rows();
    String first = rows.getFirst().primary().node();
    return first.equals(peers.self().node())
        || rows.stream().anyMatch(row -> !row.primary().node().equals(first));
  }

  /** Returns whether a command with keys of several slots is sent in parts instead of rejected. */
  boolean splits(Route route) {
    return !redirects && (route == Route.SPLIT || route == Route.POP);
  }

  CommandException crossSlotError() {
    Peer self = peers.of(peers.self());
    return redirects || self == null
        ? ClusterErrors.CROSS_SLOT
        : ClusterErrors.crossSlotOnPlainPort(self.facts());
  }

  /** Answers a request with an error, without running it. Always returns true. */
  boolean reject(Arguments request, CommandException error) {
    boolean wasQueueing = isInTransaction();
    router.routed.reject(client, request, staged, error, peers.wallMs());
    if (wasQueueing && !isInTransaction()) {
      endTransaction();
    }
    answerStaged();
    return true;
  }

  /** Converts the state that refers to the only shard of an unsharded cluster. */
  void divided() {
    queue.forEach(PendingRequest::markUnsharded);
    transaction.divided();
    written.divided(router.slots().shards());
  }

  void endTransaction() {
    transaction.end();
    forwarding.sessionChanged();
  }

  boolean isInTransaction() {
    return client.queuedCount() >= 0;
  }

  /** Starts a request on the primary of a slot. Returns false if the request must wait. */
  boolean atSlot(int slot, CommandSpec spec, Arguments request) {
    return keyed.atSlot(slot, spec, request);
  }

  /** Checks a request that will run on another node. If it may not run, answers with the error. */
  boolean admit(Arguments request) {
    boolean admitted = router.routed.admit(client, request, staged, peers.wallMs());
    if (!admitted) {
      answerStaged();
    }
    return admitted;
  }

  /** Rejects a request that has waited too long for a primary. Returns false if it should wait. */
  boolean rejectIfDown(int shard, Arguments request) {
    return router.isDown(shard) && reject(request, router.queries().unavailable(shard));
  }

  /** Returns when the request that is now starting arrived, which may be before it was held. */
  long startedMs() {
    return held == null ? peers.now() : heldSinceMs;
  }

  void wroteTo(int shard) {
    written.add(shard, consistency().write());
  }

  @Override
  boolean resend(PendingRequest oldest) {
    forwarding.resend(oldest);
    return oldest.isDone();
  }

  @Override
  void resolved(PendingRequest blockedRequest, Arguments absolute) {
    blockedRequest.resolve(absolute);
  }

  @Override
  void checkForwarded(int sent) {
    forwarding.check(sent);
  }

  @Override
  void deliverStaged(boolean mayHaveWritten) {
    staged.moveTo(connection.reply());
    connection.wrote();
  }

  @Override
  void deliver(PendingRequest done) {
    if (!done.isSilent()) {
      Reply buffered = done.bufferedReply();
      if (buffered == null) {
        connection.reply().rawCounted(done.reply());
      } else {
        buffered.moveTo(connection.reply());
      }
    }
    connection.wrote();
  }

  // Methods of Outbox, which the engine calls.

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
    return queue.stream().anyMatch(PendingRequest::waitsForKey);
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
    return connection.outputBytes() + queuedBytes();
  }

  @Override
  public long heldBytes() {
    return connection.heldBytes()
        + queuedBytes()
        + staged.length()
        + (held == null ? 0 : held.span());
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
