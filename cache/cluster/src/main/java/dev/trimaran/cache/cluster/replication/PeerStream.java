package dev.trimaran.cache.cluster.replication;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.link.Link;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.model.StreamMessage;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Sends probes and resyncs to one peer, for all shards of which this node is the primary and the
 * peer has a replica. All resyncs to the peer share one batch, which bounds the sender's memory.
 */
final class PeerStream {

  /** The number of shards that may be compared or resynced at the same time. */
  private static final int MAX_RESYNCS = 8;

  /** The limits on the size of a batch, in bytes. Writes to all shards wait behind each batch. */
  private static final long MIN_BATCH = 48 << 10;

  private static final long MIN_URGENT_BATCH = 512 << 10;
  private static final long MAX_BATCH = 4 << 20;

  final Peer peer;

  /** When this node began to replicate to the peer. */
  final long startedMs;

  final Map<Primary, ReplicaProgress> replicas = new LinkedHashMap<>();

  /** The shards that the next flush probes. */
  final Set<Primary> toProbe = new LinkedHashSet<>();

  /** Memory reports count only from this stamp on, and from this time on. */
  private long firstReportStamp;

  private long firstReportMs;

  /** Whether the peer is above its memory limit and nothing can be evicted for it. */
  private boolean isFull;

  /** Whether the peer is so far above its memory limit that it accepts no more data. */
  boolean pastReserve;

  /** Whether a replica waits for a resync or has one; false only after a look at all of them. */
  boolean hasResyncs;

  private final ReplicaStore replicaStore;
  private final Stamps stamps;

  /** The position in the link at which the last batch ends. */
  private long batchEnd;

  PeerStream(Peer peer, ReplicaStore replicaStore, Stamps stamps, long nowMs) {
    startedMs = nowMs;
    this.peer = peer;
    this.replicaStore = replicaStore;
    this.stamps = stamps;
  }

  boolean isFull() {
    return isFull;
  }

  void setFull(boolean value) {
    isFull = value;
  }

  boolean isMemoryReportCurrent(long stamp, long nowMs) {
    return stamp >= firstReportStamp && nowMs >= firstReportMs;
  }

  /** Keys were evicted for the peer. Reports up to this stamp would evict them a second time. */
  void ignoreMemoryReportsUpTo(long stamp) {
    firstReportStamp = stamp + 1;
  }

  /** A memory limit was raised, so the latest report and those still in flight are void. */
  void ignoreMemoryReportsUntil(long timeMs) {
    isFull = false;
    firstReportMs = Math.max(firstReportMs, timeMs);
  }

  void probe(long nowMs) {
    if (!toProbe.isEmpty() && !peer.isLost()) {
      List<StreamMessage.Expectation> expected = new ArrayList<>();
      for (Primary primary : toProbe) {
        ReplicaProgress replica = replicas.get(primary);
        if (replica != null) {
          expected.add(
              new StreamMessage.Expectation(
                  primary.shard(), primary.epoch(), replica.expected(primary.last())));
        }
      }
      peer.stream().send(new StreamMessage.Probe(stamps.next(nowMs), expected));
    }
    toProbe.clear();
  }

  /**
   * Starts resyncs and sends their next batch, once the previous batch has arrived. A batch is as
   * large as everything else in flight, so writers cannot starve it. A resync that holds writers
   * gets a larger batch to itself and is not throttled.
   *
   * @return the bytes that count against the allowance
   */
  long resync(long allowance) {
    Link link = peer.stream();
    if (!hasResyncs || peer.isLost() || link.acknowledged() < batchEnd) {
      return 0;
    }
    boolean isUrgent = replicas.keySet().stream().anyMatch(this::holdsWriters);
    if (allowance <= 0 && !isUrgent) {
      return 0;
    }
    long batch =
        Math.clamp(link.inFlightBytes(), isUrgent ? MIN_URGENT_BATCH : MIN_BATCH, MAX_BATCH);
    long before = link.written();
    long left = batch;
    int running = 0;
    for (Map.Entry<Primary, ReplicaProgress> each : replicas.entrySet()) {
      ReplicaProgress replica = each.getValue();
      Resync resync = replica.resync();
      if (resync != null
          && left > 0
          && !each.getKey().isClosed()
          && isUrgent == holdsWriters(each.getKey())) {
        left = advance(each.getKey(), replica, resync, left);
      }
      running +=
          replica.resync() != null || replica.state() == ReplicaProgress.State.COMPARING ? 1 : 0;
    }
    hasResyncs = begin(MAX_RESYNCS - running) || running > 0;
    if (left < batch) {
      link.ask();
      batchEnd = link.written();
    }
    replicaStore.counts.resyncBytes += link.written() - before;
    return isUrgent ? 0 : link.written() - before;
  }

  private boolean holdsWriters(Primary primary) {
    Resync resync = requireNonNull(replicas.get(primary)).resync();
    return resync != null && resync.holdsWriters() && !primary.isClosed();
  }

  private long advance(Primary primary, ReplicaProgress replica, Resync resync, long bytes) {
    long left = resync.advance(bytes);
    if (resync.isComplete()) {
      peer.stream().send(new StreamMessage.End(primary.shard(), primary.last()));
      replica.become(ReplicaProgress.State.STREAMING, stamps.last());
      toProbe.add(primary);
      replicaStore.counts.resyncs++;
    }
    return left;
  }

  /** Asks up to {@code max} replicas for their checksums. Returns whether any needs a resync. */
  private boolean begin(int max) {
    int left = max;
    boolean any = false;
    for (Map.Entry<Primary, ReplicaProgress> each : replicas.entrySet()) {
      Primary primary = each.getKey();
      ReplicaProgress replica = each.getValue();
      if (replica.state() != ReplicaProgress.State.BEHIND) {
        continue;
      }
      any = true;
      // A failover trusts every in-sync replica to be complete, so none is resynced.
      if (primary.mayResync(peer.member()) && !primary.isClosed() && !pastReserve && left-- > 0) {
        long token = -stamps.next(0);
        replica.startComparing(token, stamps.last());
        peer.stream().send(new StreamMessage.Compare(primary.shard(), token));
      }
    }
    return any;
  }
}
