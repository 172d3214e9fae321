package dev.trimaran.cache.cluster.replication;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.link.Link;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.model.Wire;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * What the primaries of this node send to one peer beside units: probes, and resyncs. Both cover
 * all virtual nodes of which the peer has a copy.
 */
final class PeerStream {

  /** Virtual nodes that are compared or resynced at a time. */
  private static final int MOST_RESYNCS = 8;

  /** A resync sends a batch, and the next when that has arrived. */
  private static final long LEAST_BATCH = 256 << 10;

  private static final long MOST_BATCH = 4 << 20;

  final Peer peer;
  final Map<Primary, ReplicaProgress> replicas = new LinkedHashMap<>();

  /** The virtual nodes that the next flush probes. */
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

  private final Holdings holdings;
  private final Stamps stamps;
  private long batchEnd;

  PeerStream(Peer peer, Holdings holdings, Stamps stamps) {
    this.peer = peer;
    this.holdings = holdings;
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
      Wire out = peer.stream().begin(StreamMessages.PROBE).number(stamps.next(nowMs));
      for (Primary primary : toProbe) {
        ReplicaProgress replica = replicas.get(primary);
        if (replica != null) {
          out.number(primary.vnode())
              .number(primary.epoch())
              .fixed(replica.expected(primary.last()));
        }
      }
      peer.stream().end();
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
    long batch = Math.clamp(link.underWay(), (isUrgent ? 2 : 1) * LEAST_BATCH, MOST_BATCH);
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
    hasResyncs = begin(MOST_RESYNCS - running) || running > 0;
    if (left < batch) {
      link.ask();
      batchEnd = link.written();
    }
    holdings.counts.resyncBytes += link.written() - before;
    return isUrgent ? 0 : link.written() - before;
  }

  private boolean holdsWriters(Primary primary) {
    Resync resync = requireNonNull(replicas.get(primary)).resync();
    return resync != null && resync.holdsWriters() && !primary.isClosed();
  }

  private long advance(Primary primary, ReplicaProgress replica, Resync resync, long bytes) {
    long left = resync.advance(bytes);
    if (resync.isComplete()) {
      peer.stream().begin(StreamMessages.END).number(primary.vnode()).fixed(primary.last());
      peer.stream().end();
      replica.become(ReplicaProgress.State.STREAMING, stamps.last());
      toProbe.add(primary);
      holdings.counts.resyncs++;
    }
    return left;
  }

  /** Asks for the checksums of so many copies; returns whether any has waited for that. */
  private boolean begin(int most) {
    int left = most;
    boolean any = false;
    for (Map.Entry<Primary, ReplicaProgress> each : replicas.entrySet()) {
      Primary primary = each.getKey();
      ReplicaProgress replica = each.getValue();
      if (replica.state() != ReplicaProgress.State.BEHIND) {
        continue;
      }
      any = true;
      // Only a node outside the set is resynced, so every member is whole.
      if (primary.mayResync(peer.member()) && !primary.isClosed() && !pastReserve && left-- > 0) {
        long token = -stamps.next(0);
        replica.startComparing(token, stamps.last());
        peer.stream().begin(StreamMessages.COMPARE).number(primary.vnode()).fixed(token);
        peer.stream().end();
      }
    }
    return any;
  }
}
