package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.model.Message.Purpose;
import dev.trimaran.cache.cluster.model.Message.ReplicaRequest;
import dev.trimaran.cache.cluster.model.Message.Verdict;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.core.store.VNodeStore;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The primary's side of {@link ReplicaBudget}: asks other nodes whether they have memory for a new
 * replica, and remembers their answers. Requests and answers may be lost or reordered, so a request
 * is repeated until the replica is in sync, and the latest answer counts.
 */
final class Admissions {

  /** The first protocol release with admission. Older nodes accept every replica. */
  private static final int FIRST_RELEASE = 2;

  /** A node that has declined is asked again after this many failure timeouts. */
  private static final int RETRY_TIMEOUTS = 2;

  /** The state of one request. */
  private static final class Admission {

    /** Null until the first answer. */
    private @Nullable Verdict verdict;

    private long sentMs = Long.MIN_VALUE / 2;
  }

  private final Peers peers;
  private final VNodeStore store;
  private final ReplicaSizes sizes;
  private final List<Map<Member, Admission>> byVnode;
  private final Map<Peer, List<ReplicaRequest>> toSend = new LinkedHashMap<>();

  Admissions(Peers peers, VNodeStore store, ReplicaSizes sizes) {
    this.peers = peers;
    this.store = store;
    this.sizes = sizes;
    byVnode =
        Stream.<Map<Member, Admission>>generate(LinkedHashMap::new)
            .limit(store.slots().vnodes())
            .toList();
  }

  static boolean isSupportedBy(Peer peer) {
    return peer.facts().release() >= FIRST_RELEASE;
  }

  private @Nullable Verdict verdict(int vnode, Member member) {
    Admission admission = byVnode.get(vnode).get(member);
    return admission == null ? null : admission.verdict;
  }

  boolean hasAccepted(int vnode, Peer peer) {
    return !isSupportedBy(peer) || verdict(vnode, peer.member()) == Verdict.ACCEPT;
  }

  boolean hasDeclined(int vnode, Member member) {
    Verdict verdict = verdict(vnode, member);
    return verdict == Verdict.DECLINE || verdict == Verdict.RELEASE;
  }

  /** Records an answer. Returns whether it differs from the previous answer. */
  boolean decided(int vnode, Member member, Verdict verdict) {
    Admission admission =
        verdict == Verdict.RELEASE
            ? byVnode.get(vnode).computeIfAbsent(member, unused -> new Admission())
            : byVnode.get(vnode).get(member);
    if (admission == null || admission.verdict == verdict) {
      return false;
    }
    admission.verdict = verdict;
    return true;
  }

  /** Returns the members that wait for their replica to be dropped. */
  List<Member> releasing(int vnode) {
    if (byVnode.get(vnode).isEmpty()) {
      return List.of();
    }
    return byVnode.get(vnode).keySet().stream()
        .filter(member -> verdict(vnode, member) == Verdict.RELEASE)
        .toList();
  }

  /**
   * Queues the requests that are due for one virtual node, and forgets all other answers, except
   * for releases.
   */
  void request(int vnode, Map<Member, Purpose> candidates) {
    Map<Member, Admission> admissions = byVnode.get(vnode);
    if (admissions.isEmpty() && candidates.isEmpty()) {
      return;
    }
    admissions
        .entrySet()
        .removeIf(each ->
            peers.of(each.getKey()) == null
                || (!candidates.containsKey(each.getKey())
                    && each.getValue().verdict != Verdict.RELEASE));
    candidates.forEach((member, purpose) -> {
      Peer peer = peers.of(member);
      if (peer == null || !isSupportedBy(peer)) {
        return;
      }
      Admission admission = admissions.computeIfAbsent(member, unused -> new Admission());
      long intervalMs =
          hasDeclined(vnode, member) && purpose != Purpose.RESCUE
              ? RETRY_TIMEOUTS * peers.rules().timeoutMs()
              : peers.rules().heartbeatMs();
      if (peers.now() - admission.sentMs >= intervalMs) {
        admission.sentMs = peers.now();
        long bytes = sizes.bytes(vnode, peers.now());
        toSend
            .computeIfAbsent(peer, unused -> new ArrayList<>())
            .add(new ReplicaRequest(vnode, purpose, store.count(vnode), bytes));
      }
    });
  }

  /** This node is no longer the primary of a virtual node. */
  void forget(int vnode) {
    byVnode.get(vnode).clear();
  }

  /** Sends the queued requests, in one message to each node. */
  void flush() {
    if (toSend.isEmpty()) {
      return;
    }
    long held =
        peers.table().rows().stream().filter(row -> row.inSync().contains(peers.self())).count();
    // The shares of equal nodes differ by up to one virtual node.
    long bytesPerVnode = store.capacityBytes() / Math.min(held + 1, byVnode.size());
    toSend.forEach((peer, all) -> peer.send(new Message.ReplicaRequests(bytesPerVnode, all)));
    toSend.clear();
  }
}
