package dev.trimaran.cache.cluster.routing;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.replication.Primary;
import dev.trimaran.cache.core.commands.spec.CommandSpec;
import dev.trimaran.cache.core.engine.Client;
import dev.trimaran.cache.core.engine.Outcome;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.ClientMemoryErrors;
import dev.trimaran.cache.core.protocol.reply.ClientBudget;
import dev.trimaran.cache.core.protocol.reply.Reply;
import dev.trimaran.cache.core.protocol.session.Consistency;
import dev.trimaran.cache.core.protocol.session.Outbox;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayDeque;
import java.util.ArrayList;
import org.jspecify.annotations.Nullable;

/**
 * A client of the engine in a cluster. It runs requests on this node's primaries, and keeps the
 * replies in request order until they may be sent.
 */
abstract sealed class RoutedClient implements Outbox permits ConnectedClient, ProxyClient {

  /** The estimated memory of a queue entry, not counting its request and reply. */
  private static final int ENTRY_OVERHEAD_BYTES = 256;

  /** The estimated memory of an idle client's routing state. */
  private static final int CLIENT_BYTES = 1 << 10;

  /** The default capacity of an {@link ArrayDeque}. */
  static final int INITIAL_CAPACITY = 16;

  /** A longer reply waits in a buffer instead of an array. */
  static final int MAX_COPIED_BYTES = 1 << 10;

  /** The request that waits for a key on this node, and the primary on which it ran. */
  private record Blocked(PendingRequest request, Primary primary) {}

  /** The blocked request without {@code $}. It is valid once {@code replicated} holds. */
  private record Resolution(Arguments absolute, Awaited replicated) {}

  final Router router;
  final Peers peers;

  /**
   * Set once, last in the constructor of a subclass, because the engine calls the outbox of a
   * client that it opens.
   */
  @SuppressWarnings("NullAway.Init")
  Client client;

  /** The buffer that the engine writes to. Its bytes are then sent or moved into the queue. */
  final Reply staged;

  ArrayDeque<PendingRequest> queue = new ArrayDeque<>();

  /** The sum of {@link PendingRequest#chargedBytes} over the queue. */
  private long queuedBytes;

  /** The parts that have left the queue, and whose replies have not been merged yet. */
  private final ArrayList<PendingRequest> unmerged = new ArrayList<>(0);

  /** Whether the queues have grown beyond their initial capacity, which is not counted. */
  boolean hasGrown;

  private boolean closed;

  /** Whether the router will call {@link #review} during its next flush. */
  private boolean scheduled;

  private @Nullable Blocked blocked;

  /** Not null only while {@link #blocked} is not null. */
  private @Nullable Resolution resolution;

  RoutedClient(Router router, Reply staged) {
    this.router = router;
    this.staged = staged;
    peers = router.peers;
    router.budget.retain(CLIENT_BYTES);
  }

  /** Sends the staged bytes. The queue is empty. */
  abstract void deliverStaged(boolean mayHaveWritten);

  /** Returns whether the recipient can take another reply now. */
  abstract boolean mayDeliver();

  /** Releases the memory of the requests that have not started. */
  abstract void releaseInput();

  abstract void trimQueues();

  /** Sends the result of a request that has left the queue. */
  abstract void deliver(PendingRequest done);

  /** Handles the oldest request, which needs sending. Returns whether it leaves the queue. */
  abstract boolean resend(PendingRequest oldest);

  /** Records the meaning of {@code $} in the blocked request; see {@link StreamPositions}. */
  abstract void resolved(PendingRequest blockedRequest, Arguments absolute);

  /** Starts the requests that were waiting to start. */
  abstract void proceed();

  /** Returns whether a request waits to start, and must therefore be polled. */
  abstract boolean isHeld();

  /** Verifies that {@code sent} is the number of requests that are open at other nodes. */
  abstract void checkForwarded(int sent);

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
    return own == null ? router.defaultConsistency : own;
  }

  /** Returns whether a primary has too few in-sync replicas for this client's writes. */
  final boolean lacksReplicas(Primary primary) {
    return primary.lacksReplicas() && consistency().write() != Consistency.Level.ONE;
  }

  /** Returns whether there is memory for a copy of a request. */
  final boolean fits(long bytes) {
    return bytes <= MAX_COPIED_BYTES
        || (bytes <= ClientBudget.SMALL_BYTES
            ? router.budget.hasRoomForSmall(bytes)
            : router.budget.hasRoom(bytes));
  }

  final long queuedBytes() {
    return queuedBytes;
  }

  final boolean isClosed() {
    return closed;
  }

  /** Marks the client as closed, and releases its memory. */
  final void release() {
    if (!closed) {
      closed = true;
      queue.forEach(this::release);
      releaseParts();
      releaseInput();
      staged.close();
      router.budget.retain(-CLIENT_BYTES);
    }
  }

  private void release(PendingRequest pending) {
    pending.closeBuffer();
    router.budget.add(-pending.countedBytes());
    if (pending.isPart()) {
      router.openParts--;
    }
  }

  /** Frees the unused capacity of the buffer and the queues. */
  final void trim() {
    staged.trim();
    if (hasGrown) {
      hasGrown = queue.size() > INITIAL_CAPACITY;
      queue = new ArrayDeque<>(queue);
      unmerged.trimToSize();
      trimQueues();
    }
  }

  final void releaseParts() {
    unmerged.forEach(this::release);
    unmerged.clear();
  }

  /** Marks the client for the next flush. Returns false if it was already marked. */
  final boolean schedule() {
    boolean wasScheduled = scheduled;
    scheduled = true;
    return !wasScheduled;
  }

  final boolean isBlockedHere() {
    return blocked != null;
  }

  /** Appends an entry that belongs to no shard. The caller gives the entry its state. */
  final PendingRequest add() {
    return add(PendingRequest.NO_SHARD, peers.now(), false);
  }

  /** Appends an unsent request to the queue. */
  final PendingRequest add(int shard, long sinceMs, boolean writes) {
    PendingRequest pending = new PendingRequest(shard, sinceMs, writes);
    queue.add(pending);
    hasGrown |= queue.size() > INITIAL_CAPACITY;
    charge(pending, ENTRY_OVERHEAD_BYTES);
    router.attend(this);
    return pending;
  }

  final void charge(PendingRequest pending, long bytes) {
    charge(pending, bytes, bytes);
  }

  private void charge(PendingRequest pending, long bytes, long counted) {
    pending.charge(bytes, counted);
    queuedBytes += bytes;
    router.budget.add(counted);
  }

  /** Keeps what is needed to send a request again, and charges it to the request's entry. */
  final void keep(PendingRequest pending, Replay replay) {
    pending.keep(replay);
    for (int i = 0; i < replay.requests().size(); i++) {
      charge(pending, LinkLimits.bytes(replay.requests().get(i)));
    }
  }

  /** Charges a copy of a reply to its entry. Returns an error instead if the reply does not fit. */
  final byte[] take(PendingRequest pending, View reply, boolean hadEffect) {
    if (reply.length() <= MAX_COPIED_BYTES) {
      charge(pending, reply.length());
      return reply.copy();
    }
    Reply buffer = router.newReply();
    buffer.rejectable(!hadEffect);
    buffer.raw(reply.array(), reply.offset(), reply.length());
    if (buffer.hasOverflowed()) {
      buffer.close();
      return ClusterErrors.bytes(ClientMemoryErrors.ofReply(hadEffect));
    }
    return take(pending, buffer);
  }

  private byte[] take(PendingRequest pending, Reply buffer) {
    charge(pending, buffer.length(), Reply.INITIAL_BYTES);
    return pending.buffer(buffer);
  }

  /** Removes the staged bytes, and charges them to a queue entry. */
  final byte[] takeStaged(PendingRequest pending) {
    if (staged.length() > MAX_COPIED_BYTES || staged.hasOverflowed()) {
      Reply buffer = router.newReply();
      staged.moveTo(buffer);
      return take(pending, buffer);
    }
    byte[] bytes = staged.copy(0, staged.length());
    staged.clear();
    charge(pending, bytes.length);
    return bytes;
  }

  /** Sends the staged bytes as soon as all earlier replies have been sent. */
  final void answerStaged() {
    if (queue.isEmpty()) {
      deliverStaged(false);
      return;
    }
    boolean isBehindExclusive = isExclusive();
    PendingRequest pending = add();
    pending.done(takeStaged(pending));
    if (isBehindExclusive) {
      pending.markExclusive();
    }
  }

  /** Returns whether the queue holds a request that no other request may follow. */
  final boolean isExclusive() {
    PendingRequest last = queue.peekLast();
    return last != null && last.isExclusive();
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
   * @param condition null if the reply waits only for earlier replies
   */
  final void answerWhen(PendingRequest.@Nullable Condition condition) {
    if (condition == null) {
      answerStaged();
    } else {
      awaitStaged(condition).markExclusive();
    }
  }

  /** Queues the staged reply until a condition is met. Later requests may start meanwhile. */
  final PendingRequest awaitStaged(PendingRequest.Condition condition) {
    PendingRequest pending = add();
    pending.await(0, takeStaged(pending), condition);
    if (pending.bufferedReply() == null && pending.replyLength() == 0) {
      pending.markSilent(); // The client has turned replies off, which includes errors.
    }
    return pending;
  }

  /**
   * Runs a request on a primary that is serving.
   *
   * @param startedMs the time from which the timeout of a blocking request is measured
   * @return the request's queue entry, or null if the reply has already been sent
   */
  final @Nullable PendingRequest runAt(
      Primary primary, CommandSpec spec, Arguments request, boolean writes, long startedMs) {
    long before = primary.last();
    boolean silent = router.routed.dropsReply(client);
    router.units.begin(primary);
    Outcome outcome = router.run(this, request);
    PendingRequest pending;
    if (outcome == Outcome.BLOCKED) {
      pending = add(primary.shard(), startedMs, writes);
      block(pending, primary, spec, request);
    } else {
      Awaited awaited = router.conditions.ofReply(this, primary, spec, request, writes, before);
      if (awaited.holds() && queue.isEmpty()) {
        deliverStaged(writes);
        return null;
      }
      pending = add(primary.shard(), startedMs, writes);
      pending.await(primary.epoch(), takeStaged(pending), awaited);
    }
    if (silent) {
      pending.markSilent();
    }
    if (StreamPositions.isRelative(spec, request)) {
      pending.markRelative();
    }
    return pending;
  }

  private void block(PendingRequest pending, Primary primary, CommandSpec spec, Arguments request) {
    boolean isRelative = StreamPositions.isRelative(spec, request);
    if (isRelative
        && router.positions.isOvertaken(pending, spec, request, client.session().database())) {
      router.routed.cancelWait(client);
      pending.fail(StreamPositions.LOST);
      return;
    }
    pending.blocked(primary.epoch());
    blocked = new Blocked(pending, primary);
    long waitedMs = peers.now() - pending.sinceMs();
    if (waitedMs > 0) {
      router.routed.shortenWait(client, waitedMs);
    }
    if (isRelative) {
      resolution =
          new Resolution(
              router.routed.resolveIds(client, spec, request),
              router.conditions.ofPosition(this, primary));
    }
  }

  /**
   * Sends the replies that are ready, and starts waiting requests. Returns whether the client must
   * be reviewed again even if no event concerns it.
   */
  final boolean review() {
    scheduled = false;
    if (closed) {
      return false;
    }
    reviewBlocked();
    if (staged.length() > 0 || staged.hasOverflowed()) {
      queuePushMessages();
    }
    while (!queue.isEmpty() && isReady(queue.getFirst()) && mayDeliver()) {
      PendingRequest done = queue.removeFirst();
      queuedBytes -= done.chargedBytes();
      deliver(done);
      if (done.isPart()) {
        unmerged.add(done);
      } else {
        release(done);
      }
    }
    proceed();
    PendingRequest oldest = queue.peekFirst();
    return isHeld() || resolution != null || (oldest != null && needsPolling(oldest));
  }

  private static boolean needsPolling(PendingRequest oldest) {
    return switch (oldest.state()) {
      case SENT, BLOCKED -> false;
      case UNSENT, RETURNED, AWAITING, MERGING, DONE -> true;
    };
  }

  private void reviewBlocked() {
    if (blocked == null) {
      return;
    }
    PendingRequest waiting = blocked.request();
    Primary primary = blocked.primary();
    if (resolution != null && resolution.replicated().holds()) {
      resolved(waiting, resolution.absolute());
      resolution = null;
    }
    if (!client.isBlocked()) {
      Consistency.Level level = waiting.writes() ? consistency().write() : null;
      Awaited replicated = new Awaited(peers, primary, primary.last(), level, 0, peers.now());
      waiting.await(waiting.epoch(), takeStaged(waiting), replicated);
    } else if (primary.isClosed() || primary.epoch() != waiting.epoch()) {
      router.routed.cancelWait(client);
      waiting.interrupt();
    } else {
      return;
    }
    blocked = null;
    resolution = null;
  }

  /** A push message waits for earlier replies, but not for a request that waits for a key. */
  private void queuePushMessages() {
    PendingRequest last = queue.peekLast();
    if (last != null && last.waitsForKey()) {
      queue.removeLast();
      answerStaged();
      queue.add(last);
    } else {
      answerStaged();
    }
  }

  private boolean isReady(PendingRequest oldest) {
    oldest.poll();
    return oldest.needsSending() ? resend(oldest) : oldest.isDone();
  }

  /** Verifies the invariants of the queue. */
  final void check() {
    long bytes = 0;
    int sent = 0;
    for (PendingRequest pending : queue) {
      pending.check();
      bytes += pending.chargedBytes();
      sent += pending.state() == PendingRequest.State.SENT ? 1 : 0;
      Checks.that(
          (pending.state() == PendingRequest.State.BLOCKED)
              == (blocked != null && blocked.request() == pending),
          "a client has at most one blocked request, and knows which");
    }
    Checks.that(
        bytes == queuedBytes, "the queue's size is that of its entries", bytes, queuedBytes);
    Checks.that(resolution == null || blocked != null, "only a blocked request is being resolved");
    checkForwarded(sent);
  }
}
