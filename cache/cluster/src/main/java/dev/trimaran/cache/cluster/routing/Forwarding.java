package dev.trimaran.cache.cluster.routing;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.model.Arguments;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.model.Word;
import dev.trimaran.cache.core.protocol.reply.ReplyBytes;
import dev.trimaran.cache.core.protocol.session.Session;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sends one client's requests to proxy clients, and sends them again when a primary changes. */
final class Forwarding {

  private static final long OUT_OF_ORDER = -1;
  private static final Word GETLEASE = Word.of("GETLEASE");
  private static final CommandException UNBLOCKED =
      new CommandException("UNBLOCKED client unblocked via CLIENT UNBLOCK");

  /** A {@code CLIENT UNBLOCK} that still applies if the primary returns the request. */
  private record Cancellation(PendingRequest request, boolean asError) {}

  private final ConnectedClient client;
  private final Router router;
  private final Peers peers;

  /** The unanswered requests at each peer, oldest first. A proxy answers in this order. */
  private final Map<Peer, ArrayDeque<PendingRequest>> open = new LinkedHashMap<>();

  /** The total number of requests in {@link #open}. */
  private int openCount;

  /** The encoded {@link SessionContext}, or null if the session may have changed. */
  private byte @Nullable [] context;

  /**
   * The value of {@link Peers#changes} when the client's queue was last empty, or {@link
   * #OUT_OF_ORDER} if a request has had to wait for a primary since then.
   */
  private long orderedAt;

  private @Nullable Cancellation cancellation;

  Forwarding(ConnectedClient client) {
    this.client = client;
    router = client.router;
    peers = client.peers;
  }

  int openCount() {
    return openCount;
  }

  boolean hasOpenRequestsAt(Peer peer) {
    return openCount > 0 && open.containsKey(peer) && !open.get(peer).isEmpty();
  }

  void trim() {
    open.replaceAll((peer, unanswered) -> new ArrayDeque<>(unanswered));
  }

  void sessionChanged() {
    context = null;
  }

  /** Returns the client's current {@link SessionContext}, encoded. */
  byte[] context() {
    if (context == null) {
      Session session = client.client.session();
      context =
          new SessionContext(
                  session.identity().name(),
                  client.remoteAddress(),
                  session.name(),
                  session.database(),
                  client.staged.resp3(),
                  session.noTouch(),
                  session.wantsExport(),
                  client.consistency(),
                  client.transaction.number(),
                  session.library())
              .encode();
    }
    return context;
  }

  /**
   * Returns whether a new request is certain not to overtake an earlier one. After any change in
   * the cluster, this is certain only when all earlier requests have been answered.
   */
  boolean isInOrder() {
    if (client.queue.isEmpty()) {
      orderedAt = peers.changes();
    }
    return orderedAt == peers.changes();
  }

  /**
   * Appends an unsent request to the client's queue.
   *
   * @param sinceMs the time from which the request's timeout is measured
   */
  PendingRequest add(int shard, Replay replay, boolean writes, long sinceMs) {
    PendingRequest pending = client.add(shard, sinceMs, writes);
    client.keep(pending, replay);
    return pending;
  }

  /** Sends a request to the primary of its shard. It stays unsent if there is none. */
  void send(PendingRequest pending) {
    Peer owner = router.owner(pending.shard());
    if (owner == null) {
      orderedAt = OUT_OF_ORDER;
    } else {
      send(pending, owner);
    }
  }

  void send(PendingRequest pending, Peer to) {
    int shard = pending.shard();
    if (shard == PendingRequest.NO_SHARD) {
      pending.sent(0);
    } else {
      router.scripts.prepare(to, pending.replay().requests());
      pending.sent(peers.table().row(shard).epoch());
    }
    ForwardedRequest.send(to.clients(), clientId(), pending, peers);
    open.computeIfAbsent(to, _ -> new ArrayDeque<>()).add(pending);
    openCount++;
    router.countOpenRequests(to, 1);
  }

  /** Handles a {@code REPLY} message. */
  void replied(Peer from, WireReader message) {
    ArrayDeque<PendingRequest> unanswered = requireNonNull(open.get(from));
    switch (ReplyStatus.read(message)) {
      case ANSWERED -> answered(takeOldest(from, unanswered), message.rest());
      case RETURNED -> {
        orderedAt = OUT_OF_ORDER;
        takeOldest(from, unanswered).returned();
      }
      case RESOLVED -> {
        Arguments absolute = new Arguments();
        message.request(absolute);
        unanswered.getLast().resolve(absolute.detached());
      }
    }
  }

  private PendingRequest takeOldest(Peer from, ArrayDeque<PendingRequest> unanswered) {
    openCount--;
    router.countOpenRequests(from, -1);
    router.attend(client);
    return unanswered.remove();
  }

  private void answered(PendingRequest pending, View received) {
    byte[] reply = client.take(pending, received, pending.writes());
    if (pending.isResolved() && Arrays.equals(reply, ClusterErrors.bytes(ClusterErrors.DOWN))) {
      pending.fail(StreamPositions.LOST);
    } else {
      pending.done(reply);
    }

    int database = pending.replay().selects();
    if (database != Replay.SAME_DATABASE && isResult(received)) {
      client.client.session().database(database);
      sessionChanged();
    }
  }

  /** Returns whether a reply is neither an error nor null, which its first two bytes show. */
  private static boolean isResult(View reply) {
    byte[] start = Arrays.copyOfRange(reply.array(), reply.offset(), reply.offset() + 2);
    return !ReplyBytes.isError(start) && !ReplyBytes.isNull(start);
  }

  /** Handles the loss of a link: the peer's replies will never arrive. */
  void lost(Peer peer) {
    ArrayDeque<PendingRequest> unanswered = open.remove(peer);
    if (unanswered == null) {
      return;
    }
    for (PendingRequest pending : unanswered) {
      pending.linkLost();
      if (pending.needsSending()) {
        orderedAt = OUT_OF_ORDER;
      }
    }
    openCount -= unanswered.size();
    router.attend(client);
  }

  /**
   * Sends the client's oldest request again, ends it, or leaves it waiting for a primary.
   *
   * <ol>
   *   <li>A transaction with watched keys is aborted, because the new primary has not watched them.
   *   <li>A request that was cancelled with {@code CLIENT UNBLOCK} does not block again.
   *   <li>A request is not repeated after a later write of the same client may have run. A read
   *       would otherwise see that write.
   *   <li>A returned request waits for a later epoch, because its old primary would return it
   *       again.
   *   <li>A client of the cluster port is redirected, unless it would repeat {@code $}; see {@link
   *       StreamPositions}.
   *   <li>The request carries the time that it has already waited, so its timeout does not restart.
   * </ol>
   */
  void resend(PendingRequest oldest) {
    orderedAt = OUT_OF_ORDER;
    Replay replay = oldest.replay();
    if (replay.watches() > 0) {
      oldest.done(nullArray());
      return;
    }
    if (endIfCancelled(oldest)
        || isOvertaken(oldest)
        || (oldest.isUnsharded() && !Rerouting.findShard(client, oldest))) {
      return;
    }
    int shard = oldest.shard();
    Peer owner = router.owner(shard);
    boolean isReturned = oldest.state() == PendingRequest.State.RETURNED;
    if (owner == null || (isReturned && peers.table().row(shard).epoch() <= oldest.epoch())) {
      if (router.isDown(shard)) {
        oldest.fail(router.queries().unavailable(shard));
      }
    } else if (replay.redirectSlot() >= 0 && !owner.isSelf() && !oldest.isResolved()) {
      oldest.fail(ClusterErrors.moved(replay.redirectSlot(), owner.facts()));
    } else if (!LinkLimits.isCongested(owner)) {
      send(oldest, owner);
    }
  }

  /** Returns whether a later write has run or may still run. Fails the request if it has run. */
  private boolean isOvertaken(PendingRequest oldest) {
    for (PendingRequest later : client.queue) {
      if (later.writes() && later.shard() == oldest.shard() && !later.needsSending()) {
        if (later.state() != PendingRequest.State.SENT) {
          oldest.fail(ClusterErrors.DOWN);
        }
        return true;
      }
    }
    return false;
  }

  private boolean endIfCancelled(PendingRequest oldest) {
    Cancellation cancelled = cancellation;
    if (cancelled == null || cancelled.request() != oldest) {
      return false;
    }
    if (cancelled.asError()) {
      oldest.done(ClusterErrors.bytes(UNBLOCKED));
    } else if (!oldest.replay().requests().getLast().is(0, GETLEASE)) {
      oldest.done(nullArray()); // GETLEASE has another timeout reply, which only a primary writes.
    }
    cancellation = null;
    return oldest.isDone();
  }

  private byte[] nullArray() {
    return (client.staged.resp3() ? "_\r\n" : "*-1\r\n").getBytes(US_ASCII);
  }

  /** Applies {@code CLIENT UNBLOCK}. Returns false if no forwarded request waits for a key. */
  boolean unblock(boolean asError) {
    for (Map.Entry<Peer, ArrayDeque<PendingRequest>> each : open.entrySet()) {
      PendingRequest newest = each.getValue().peekLast();
      if (newest != null && newest.waitsForKey()) {
        cancellation = new Cancellation(newest, asError);
        new ClientMessage.Unblock(clientId(), asError).send(each.getKey().clients());
        return true;
      }
    }
    PendingRequest last = client.queue.peekLast();
    if (last != null && last.waitsForKey() && last.needsSending()) {
      cancellation = new Cancellation(last, asError);
      return true;
    }
    return false;
  }

  /** Closes the client's proxies after its connection has closed. */
  void close() {
    open.forEach((peer, unanswered) -> {
      router.countOpenRequests(peer, -unanswered.size());
      new ClientMessage.Close(clientId()).send(peer.clients());
    });
    open.clear();
    openCount = 0;
  }

  private long clientId() {
    return client.client.session().id();
  }

  /** Verifies that the open requests are the {@code sent} requests in the client's queue. */
  void check(int sent) {
    Checks.that(sent == openCount, "each forwarded request is open at one peer", sent, openCount);
  }
}
