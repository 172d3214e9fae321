package dev.trimaran.cache.cluster.replication;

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
  final Map<Primary, Follower> followers = new LinkedHashMap<>();

  /** The virtual nodes that the next flush probes. */
  final Set<Primary> toProbe = new LinkedHashSet<>();

  /** The last report of too much memory that was acted on answers a probe before this stamp. */
  long relievedAt;

  /** Whether the peer has too much, and nothing can give way. */
  boolean full;

  /** Whether the peer takes no more. */
  boolean pastReserve;

  /** Whether a follower waits for a resync or has one; false only after a look at all of them. */
  boolean hasResyncs;

  private final Holdings holdings;
  private final Stamps stamps;
  private long batchEnd;

  PeerStream(Peer peer, Holdings holdings, Stamps stamps) {
    this.peer = peer;
    this.holdings = holdings;
    this.stamps = stamps;
  }

  void probe(long nowMs) {
    if (!toProbe.isEmpty() && !peer.isLost()) {
      Wire out = peer.stream().begin(StreamMessages.PROBE).number(stamps.next(nowMs));
      for (Primary primary : toProbe) {
        Follower follower = followers.get(primary);
        if (follower != null) {
          out.number(primary.vnode())
              .number(primary.epoch())
              .fixed(follower.expected(primary.last()));
        }
      }
      peer.stream().end();
    }
    toProbe.clear();
  }

  /**
   * Begins resyncs, and sends their next batch. It is as large as all else that is under way, so
   * writers cannot starve it.
   *
   * @return the bytes that it has used of its allowance
   */
  long resync(long allowance) {
    Link link = peer.stream();
    if (!hasResyncs || peer.isLost() || allowance <= 0 || link.acknowledged() < batchEnd) {
      return 0;
    }
    long batch = Math.clamp(link.underWay(), LEAST_BATCH, MOST_BATCH);
    long before = link.written();
    long left = batch;
    int running = 0;
    for (Map.Entry<Primary, Follower> each : followers.entrySet()) {
      Follower follower = each.getValue();
      if (follower.resync != null && left > 0 && !each.getKey().isClosed()) {
        left = advance(each.getKey(), follower, follower.resync, left);
      }
      running += follower.resync != null || follower.state == Follower.State.COMPARING ? 1 : 0;
    }
    hasResyncs = begin(MOST_RESYNCS - running) || running > 0;
    if (left < batch) {
      link.ask();
      batchEnd = link.written();
    }
    holdings.counts.resyncBytes += link.written() - before;
    return link.written() - before;
  }

  private long advance(Primary primary, Follower follower, Resync resync, long bytes) {
    long left = resync.advance(bytes);
    if (resync.isComplete()) {
      peer.stream().begin(StreamMessages.END).number(primary.vnode()).fixed(primary.last());
      peer.stream().end();
      follower.become(Follower.State.STREAMING, stamps.last());
      toProbe.add(primary);
      holdings.counts.resyncs++;
    }
    return left;
  }

  /** Asks for the checksums of so many copies; returns whether any has waited for that. */
  private boolean begin(int most) {
    int left = most;
    boolean any = false;
    for (Map.Entry<Primary, Follower> each : followers.entrySet()) {
      Primary primary = each.getKey();
      Follower follower = each.getValue();
      if (follower.state != Follower.State.BEHIND) {
        continue;
      }
      any = true;
      // Only a node outside the set is resynced, so every member is whole.
      if (!primary.counts(peer.member()) && !primary.isClosed() && !pastReserve && left-- > 0) {
        follower.token = -stamps.next(0);
        follower.matched = 0;
        follower.become(Follower.State.COMPARING, stamps.last());
        peer.stream().begin(StreamMessages.COMPARE).number(primary.vnode()).fixed(follower.token);
        peer.stream().end();
      }
    }
    return any;
  }
}
