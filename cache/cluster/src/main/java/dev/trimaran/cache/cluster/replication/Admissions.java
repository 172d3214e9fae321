package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.model.Message.Purpose;
import dev.trimaran.cache.cluster.model.Message.ReplicaRequest;
import dev.trimaran.cache.cluster.model.Message.Verdict;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.core.model.Slots;
import dev.trimaran.cache.core.store.ShardStore;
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

  /** A node that has declined is asked again after this many failure timeouts. */
  private static final int RETRY_TIMEOUTS = 2;

  /** The state of one request. */
  private static final class Admission {

    /** Null until the first answer. */
    private @Nullable Verdict verdict;

    private long sentMs = Long.MIN_VALUE / 2;
  }

  private final Peers peers;
  private final ShardStore store;
  private final ReplicaSizes sizes;
  private final List<Map<Member, Admission>> byShard;
  private final Map<Peer, List<ReplicaRequest>> toSend = new LinkedHashMap<>();

  Admissions(Peers peers, ShardStore store, ReplicaSizes sizes) {
    this.peers = peers;
    this.store = store;
    this.sizes = sizes;
    byShard =
        Stream.<Map<Member, Admission>>generate(LinkedHashMap::new).limit(Slots.SHARDED).toList();
  }

  private @Nullable Verdict verdict(int shard, Member member) {
    Admission admission = byShard.get(shard).get(member);
    return admission == null ? null : admission.verdict;
  }

  boolean hasAccepted(int shard, Member member) {
    return verdict(shard, member) == Verdict.ACCEPT;
  }

  boolean hasDeclined(int shard, Member member) {
    Verdict verdict = verdict(shard, member);
    return verdict == Verdict.DECLINE || verdict == Verdict.RELEASE;
  }

  /** Records an answer. Returns whether it differs from the previous answer. */
  boolean decided(int shard, Member member, Verdict verdict) {
    Admission admission =
        verdict == Verdict.RELEASE
            ? byShard.get(shard).computeIfAbsent(member, _ -> new Admission())
            : byShard.get(shard).get(member);
    if (admission == null || admission.verdict == verdict) {
      return false;
    }
    admission.verdict = verdict;
    return true;
  }

  /** Returns the members that wait for their replica to be dropped. */
  List<Member> releasing(int shard) {
    if (byShard.get(shard).isEmpty()) {
      return List.of();
    }
    return byShard.get(shard).keySet().stream()
        .filter(member -> verdict(shard, member) == Verdict.RELEASE)
        .toList();
  }

  /**
   * Queues the requests that are due for one shard, and forgets all other answers, except for
   * releases.
   */
  void request(int shard, Map<Member, Purpose> candidates) {
    Map<Member, Admission> admissions = byShard.get(shard);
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
      if (peer == null) {
        return;
      }
      Admission admission = admissions.computeIfAbsent(member, _ -> new Admission());
      long intervalMs =
          hasDeclined(shard, member) && purpose != Purpose.RESCUE
              ? RETRY_TIMEOUTS * peers.rules().timeoutMs()
              : peers.rules().heartbeatMs();
      if (peers.now() - admission.sentMs >= intervalMs) {
        admission.sentMs = peers.now();
        long bytes = sizes.bytes(shard, peers.now());
        toSend
            .computeIfAbsent(peer, _ -> new ArrayList<>())
            .add(new ReplicaRequest(shard, purpose, store.count(shard), bytes));
      }
    });
  }

  /** This node is no longer the primary of a shard. */
  void forget(int shard) {
    byShard.get(shard).clear();
  }

  /** Sends the queued requests, in one message to each node. */
  void flush() {
    if (toSend.isEmpty()) {
      return;
    }
    long held =
        peers.table().rows().stream().filter(row -> row.inSync().contains(peers.self())).count();
    // The shares of equal nodes differ by up to one shard.
    long bytesPerShard = store.capacityBytes() / Math.min(held + 1, store.slots().shards());
    toSend.forEach((peer, all) -> peer.send(new Message.ReplicaRequests(bytesPerShard, all)));
    toSend.clear();
  }
}
