package dev.trimaran.cache.cluster.routing;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.core.model.Arguments;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The requests of one client that run at proxy clients, and those that must be sent again. */
final class Forwarding {

  private final ConnectedClient client;

  /** By peer, in their order; a proxy client answers in that order. */
  private final Map<Peer, ArrayDeque<PendingRequest>> open = new LinkedHashMap<>();

  private int sent;
  private byte @Nullable [] context;

  /** {@link Peers#changes} when the queue was last empty; -1 once a request waits to be sent. */
  private long orderedAt;

  Forwarding(ConnectedClient client) {
    this.client = client;
  }

  int sent() {
    return sent;
  }

  boolean isWith(Peer peer) {
    return sent > 0 && open.containsKey(peer) && !open.get(peer).isEmpty();
  }

  void sessionChanged() {
    context = null;
  }

  /** All of the session that a request depends on, as it is now. */
  byte[] context() {
    if (context == null) {
      context =
          ProxyClient.context(
              client.client.session(),
              client.staged.resp3(),
              client.consistency(),
              client.transaction.number);
    }
    return context;
  }

  /**
   * Whether a new request cannot overtake an earlier one. After anything has changed in the cluster
   * that is known only when all earlier ones are answered.
   */
  boolean isInOrder() {
    if (client.queue.isEmpty()) {
      orderedAt = client.peers.changes();
    }
    return orderedAt == client.peers.changes();
  }

  PendingRequest add(int vnode, List<Arguments> requests, boolean writes, byte[] itsContext) {
    PendingRequest pending = client.add(PendingRequest.State.UNSENT, vnode);
    pending.requests = requests;
    pending.writes = writes;
    pending.context = itsContext;
    for (int i = 0; i < requests.size(); i++) {
      client.charge(pending, requests.get(i).span());
    }
    return pending;
  }

  /** Sends it to the primary of its virtual node; it stays unsent where there is none. */
  void send(PendingRequest pending) {
    Peer owner = client.router.owner(pending.vnode);
    if (owner == null) {
      orderedAt = -1;
    } else {
      pending.epoch = client.peers.table().row(pending.vnode).epoch();
      send(pending, owner);
    }
  }

  void send(PendingRequest pending, Peer to) {
    Peers peers = client.peers;
    long waitedMs = pending.blocks ? pending.waitedMs + peers.now() - pending.sinceMs : 0;
    ProxyClient.forward(
        to.clients(),
        client.client.session().id(),
        pending,
        peers.table().definitions().number(),
        waitedMs);
    pending.state = PendingRequest.State.SENT;
    pending.cameBack = false;
    open.computeIfAbsent(to, _ -> new ArrayDeque<>()).add(pending);
    sent++;
    client.router.sentTo(to, 1);
  }

  void replied(Peer from, WireReader message) {
    PendingRequest pending = requireNonNull(open.get(from)).remove();
    sent--;
    client.router.sentTo(from, -1);
    if (message.flag()) {
      pending.done(message.rest().copy());
      client.charge(pending, pending.reply.length);
      if (pending.then != null) {
        pending.then.run();
      }
    } else {
      pending.comeBack();
      orderedAt = -1;
    }
    client.router.attend(client);
  }

  /** The replies of a peer will not come. A write may have run; a read can be sent again. */
  void lost(Peer peer) {
    ArrayDeque<PendingRequest> unanswered = open.remove(peer);
    if (unanswered == null) {
      return;
    }
    for (PendingRequest pending : unanswered) {
      if (pending.writes || pending.vnode == PendingRequest.NO_VNODE) {
        pending.fail(ClusterErrors.UNSURE);
      } else {
        pending.state = PendingRequest.State.UNSENT;
        orderedAt = -1;
      }
    }
    sent -= unanswered.size();
    client.router.attend(client);
  }

  void resend(PendingRequest oldest) {
    Peers peers = client.peers;
    orderedAt = -1;
    if (oldest.watches > 0) {
      oldest.done((client.staged.resp3() ? "_\r\n" : "*-1\r\n").getBytes(US_ASCII));
      return;
    }
    for (PendingRequest later : client.queue) {
      if (later.writes
          && later.vnode == oldest.vnode
          && later.state != PendingRequest.State.UNSENT) {
        // The read would see a write that its client has sent after it.
        if (later.state != PendingRequest.State.SENT) {
          oldest.fail(ClusterErrors.DOWN);
        }
        return;
      }
    }
    Peer owner = client.router.owner(oldest.vnode);
    if (owner == null
        || (oldest.cameBack && peers.table().row(oldest.vnode).epoch() <= oldest.epoch)) {
      if (client.router.isDown(oldest.vnode)) {
        oldest.fail(client.router.queries().unavailable(oldest.vnode));
      }
    } else if (oldest.slot >= 0 && !owner.isSelf()) {
      oldest.fail(ClusterErrors.moved(oldest.slot, owner.facts()));
    } else {
      send(oldest);
    }
  }

  /** {@code CLIENT UNBLOCK}; false where no request is blocked elsewhere. */
  boolean unblock(boolean asError) {
    for (Map.Entry<Peer, ArrayDeque<PendingRequest>> each : open.entrySet()) {
      if (!each.getValue().isEmpty() && each.getValue().getLast().blocks) {
        new ClientMessage.Unblock(client.client.session().id(), asError)
            .send(each.getKey().clients());
        return true;
      }
    }
    return false;
  }

  /** The client has gone: so do its proxy clients. */
  void close() {
    open.forEach((peer, unanswered) -> {
      client.router.sentTo(peer, -unanswered.size());
      new ClientMessage.Close(client.client.session().id()).send(peer.clients());
    });
    open.clear();
  }
}
