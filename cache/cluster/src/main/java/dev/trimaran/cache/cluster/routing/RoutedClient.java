package dev.trimaran.cache.cluster.routing;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.replication.Primary;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.commands.spec.Flag;
import dev.trimaran.cache.core.commands.spec.KeyArgument;
import dev.trimaran.cache.core.commands.spec.KeyPositions;
import dev.trimaran.cache.core.engine.Client;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandErrors;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Consistency;
import dev.trimaran.cache.core.protocol.session.Outbox;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A client of the engine in a cluster. It runs requests at a primary on this node, and keeps their
 * replies in order until they may leave.
 */
abstract sealed class RoutedClient implements Outbox permits ConnectedClient, ProxyClient {

  /** What a waiting reply counts for beside its bytes. */
  private static final int PENDING_BYTES = 256;

  final Router router;
  final Peers peers;
  final Client client;

  /** The engine writes here; the bytes then leave, or wait in the queue. */
  final Reply staged;

  final ArrayDeque<PendingRequest> queue = new ArrayDeque<>();
  long queuedBytes;
  boolean closed;

  /** Whether the router looks at it at its next flush. */
  boolean attended;

  /** The request that is blocked here. */
  @Nullable PendingRequest blocked;

  private final View key = new View();

  @SuppressWarnings("NullAway") // The engine does not use the outbox of a client that it opens.
  RoutedClient(Router router, Reply staged, Function<Outbox, Client> open) {
    this.router = router;
    this.staged = staged;
    peers = router.peers;
    client = open.apply(this);
  }

  /** Passes on what is staged; nothing waits before it. */
  abstract void deliverStaged();

  abstract void deliver(PendingRequest done);

  /** Decides on the oldest request, which is {@code UNSENT}; it may stay so. */
  abstract void resend(PendingRequest oldest);

  /** Goes on with the requests that have not begun. */
  abstract void proceed();

  /** Whether anything but a new table or a message can let it go on. */
  abstract boolean isHeld();

  @Override
  public final Reply reply() {
    return staged;
  }

  @Override
  public final void wrote() {
    router.attend(this);
  }

  @Override
  public final void unblocked() {
    router.attend(this);
  }

  final Consistency consistency() {
    Consistency own = client.session().consistency();
    return own == null ? router.usual : own;
  }

  final PendingRequest add(PendingRequest.State state, int vnode) {
    PendingRequest pending = new PendingRequest(state, vnode, peers.now());
    pending.isBehindExclusive = state == PendingRequest.State.DONE && isExclusive();
    queue.add(pending);
    charge(pending, PENDING_BYTES);
    router.attend(this);
    return pending;
  }

  final void charge(PendingRequest pending, long bytes) {
    pending.bytes += bytes;
    queuedBytes += bytes;
  }

  final byte[] takeStaged() {
    byte[] bytes =
        staged.hasOverflowed()
            ? ClusterErrors.bytes(CommandErrors.OUT_OF_MEMORY)
            : Arrays.copyOf(staged.array(), staged.length());
    staged.clear();
    return bytes;
  }

  /** What is staged needs to wait for nothing but the replies before it. */
  final void answerStaged() {
    if (queue.isEmpty()) {
      deliverStaged();
    } else {
      keepStaged(add(PendingRequest.State.DONE, PendingRequest.NO_VNODE));
    }
  }

  private void keepStaged(PendingRequest pending) {
    pending.reply = takeStaged();
    charge(pending, pending.reply.length);
  }

  /** Whether a request waits that no other may follow; only messages stand behind one. */
  final boolean isExclusive() {
    PendingRequest last = queue.peekLast();
    return last != null && (last.exclusive || last.isBehindExclusive);
  }

  /** Runs a request that needs no primary, and answers it. */
  final void runLocal(Arguments request) {
    router.run(this, request);
    answerWhen(router.edits.take());
  }

  /**
   * Answers with the staged reply as soon as a condition is met. No later request of this client
   * starts before then.
   *
   * @param stored null if the reply waits only for earlier replies
   */
  final void answerWhen(PendingRequest.@Nullable Condition stored) {
    if (stored == null) {
      answerStaged();
      return;
    }
    PendingRequest pending = add(PendingRequest.State.AWAITING, PendingRequest.NO_VNODE);
    pending.reply = takeStaged();
    pending.silent = pending.reply.length == 0;
    pending.condition = stored;
    pending.exclusive = true;
  }

  /**
   * Runs a request at a primary that serves.
   *
   * @return what waits of it; null where it was answered
   */
  final @Nullable PendingRequest runAt(
      Primary primary, CommandSpec spec, Arguments request, boolean writes) {

    long before = primary.last();
    boolean silent = router.routed.dropsReply(client);
    router.units.begin(primary);
    router.run(this, request);
    boolean isBlocked = client.isBlocked();
    Awaited awaited = isBlocked ? null : awaited(primary, spec, request, writes, before);
    if (awaited != null && awaited.holds() && queue.isEmpty()) {
      deliverStaged();
      return null;
    }
    PendingRequest pending =
        add(
            isBlocked ? PendingRequest.State.BLOCKED : PendingRequest.State.AWAITING,
            primary.vnode());
    pending.primary = primary;
    pending.epoch = primary.epoch();
    pending.writes = writes;
    pending.silent = silent;
    pending.condition = awaited;
    if (isBlocked) {
      pending.blocks = true;
      pending.exclusive = true;
      blocked = pending;
    } else {
      keepStaged(pending);
    }
    return pending;
  }

  private Awaited awaited(
      Primary primary, CommandSpec spec, Arguments request, boolean writes, long before) {
    int database = client.session().database();
    Consistency levels = consistency();
    boolean isOfKeys =
        !writes
            && spec.is(Flag.READONLY)
            && !spec.runsScript()
            && !spec.keys().isEmpty()
            && !spec.name().equals("sort_ro");
    boolean changed = primary.last() != before;
    long version = primary.last();
    if (isOfKeys && !changed && primary.committed() < version) {
      version = restsOn(primary, spec, request, database);
    } else if (writes && !changed && peers.rules().has(ClusterBug.NO_CHANGE_DOES_NOT_WAIT)) {
      version = 0;
    }
    // A write that has changed nothing has only read.
    boolean needsRound = levels.read() == Consistency.Level.QUORUM && !(writes && changed);
    if (needsRound && isOfKeys) {
      router.primaries.verify(
          primary, database, key.of(request, KeyPositions.first(spec, request)));
    }
    long round = needsRound ? router.primaries.round(primary) : 0;
    return new Awaited(peers, primary, version, writes ? levels.write() : null, round, peers.now());
  }

  /** The latest version of the keys that a read names; of an absent one, the last removal. */
  private long restsOn(Primary primary, CommandSpec spec, Arguments request, int database) {
    if (KeyPositions.hasSingleKey(spec)) {
      return restsOn(primary, database, key.of(request, KeyPositions.first(spec, request)));
    }
    long latest = 0;
    for (KeyArgument each : KeyPositions.of(spec, request)) {
      latest = Math.max(latest, restsOn(primary, database, key.of(request, each.index())));
    }
    return latest;
  }

  private long restsOn(Primary primary, int database, View name) {
    long version = router.store.version(database, name);
    return version == 0 ? primary.lastRemoval() : Math.min(version, primary.last());
  }

  /** Lets the replies leave that may, and goes on; returns whether it needs another look soon. */
  final boolean review() {
    if (closed) {
      return false;
    }
    reviewBlocked();
    if (staged.length() > 0 || staged.hasOverflowed()) {
      pushed();
    }
    while (!queue.isEmpty() && isDone(queue.getFirst())) {
      PendingRequest done = queue.removeFirst();
      queuedBytes -= done.bytes;
      deliver(done);
    }
    proceed();
    PendingRequest oldest = queue.peekFirst();
    return isHeld()
        || (oldest != null
            && oldest.state != PendingRequest.State.SENT
            && oldest.state != PendingRequest.State.BLOCKED);
  }

  private void reviewBlocked() {
    PendingRequest waiting = blocked;
    if (waiting == null) {
      return;
    }
    Primary primary = requireNonNull(waiting.primary);
    if (!client.isBlocked()) {
      blocked = null;
      waiting.reply = takeStaged();
      waiting.state = PendingRequest.State.AWAITING;
      Consistency.Level level = waiting.writes ? consistency().write() : null;
      waiting.condition = new Awaited(peers, primary, primary.last(), level, 0, peers.now());
    } else if (primary.isClosed() || primary.epoch() != waiting.epoch) {
      blocked = null;
      router.routed.cancelWait(client);
      waiting.comeBack();
    }
  }

  /** A message waits for the replies before it, but not for one that is blocked. */
  private void pushed() {
    PendingRequest last = queue.peekLast();
    if (last != null
        && last.blocks
        && last.state != PendingRequest.State.AWAITING
        && last.state != PendingRequest.State.DONE) {
      queue.removeLast();
      answerStaged();
      queue.add(last);
    } else {
      answerStaged();
    }
  }

  private boolean isDone(PendingRequest oldest) {
    if (oldest.state == PendingRequest.State.AWAITING) {
      requireNonNull(oldest.condition).isMet(oldest);
    }
    if (oldest.state == PendingRequest.State.UNSENT) {
      resend(oldest);
    }
    if (oldest.state == PendingRequest.State.MERGING && peers.now() >= oldest.notBeforeMs) {
      requireNonNull(oldest.then).run();
    }
    return oldest.state == PendingRequest.State.DONE;
  }
}
