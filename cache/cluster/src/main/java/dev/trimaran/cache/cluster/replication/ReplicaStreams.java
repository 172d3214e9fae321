package dev.trimaran.cache.cluster.replication;

import static java.util.Objects.requireNonNull;

import dev.trimaran.cache.cluster.link.Link;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Acknowledgement;
import dev.trimaran.cache.cluster.model.DiskState;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.model.StreamMessage;
import dev.trimaran.cache.cluster.replication.ReplicaProgress.State;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.Version;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The streams from this node's primaries to their replicas, one for each peer. This class processes
 * acknowledgements, brings lagging replicas up to date, and evicts keys on behalf of replicas.
 */
final class ReplicaStreams {

  private final Peers peers;
  private final ReplicaStore replicaStore;
  private final Stamps stamps;
  private final Primaries primaries;
  private final Map<Peer, PeerStream> streams = new LinkedHashMap<>();

  /** The bytes that resyncs may still send; a token bucket that holds 100 ms of the move rate. */
  private long allowance;

  private long allowanceMs;

  ReplicaStreams(Peers peers, ReplicaStore replicaStore, Stamps stamps, Primaries primaries) {
    this.peers = peers;
    this.replicaStore = replicaStore;
    this.stamps = stamps;
    this.primaries = primaries;
  }

  /** Returns the number of replicas that are being resynced or wait for a resync. */
  long resyncing() {
    return streams.values().stream()
        .flatMap(stream -> stream.replicas.values().stream())
        .filter(replica -> replica.state() != State.STREAMING && replica.state() != State.UNKNOWN)
        .count();
  }

  /** Starts to replicate a shard to a peer. */
  void add(Primary primary, Peer peer) {
    PeerStream stream =
        streams.computeIfAbsent(peer, _ -> new PeerStream(peer, replicaStore, stamps, peers.now()));
    ReplicaProgress replica = new ReplicaProgress(stream, stamps.last(), peers.now());
    primary.add(replica);
    stream.replicas.put(primary, replica);
    stream.toProbe.add(primary);
  }

  /** Stops replicating to a replica, which keeps its data. */
  void remove(Primary primary, ReplicaProgress replica) {
    primary.remove(replica);
    replica.stream().replicas.remove(primary);
    if (replica.stream().replicas.isEmpty()) {
      streams.remove(replica.peer());
    }
  }

  void removeAll(Primary primary) {
    List.copyOf(primary.replicas()).forEach(replica -> remove(primary, replica));
  }

  /** Makes a peer delete its replica. The probe identifies this node as the current primary. */
  void drop(Primary primary, Peer peer) {
    Link link = peer.stream();
    StreamMessage.Expectation nothing =
        new StreamMessage.Expectation(primary.shard(), primary.epoch(), ReplicaProgress.NO_TOKEN);
    link.send(new StreamMessage.Probe(stamps.next(peers.now()), List.of(nothing)));
    link.send(new StreamMessage.Drop(primary.shard()));
  }

  /** Handles the loss of all messages that were in flight to a peer. */
  void reset(Peer peer) {
    PeerStream stream = streams.get(peer);
    if (stream != null) {
      stream.replicas.values().forEach(replica -> replica.become(State.UNKNOWN, stamps.last()));
      stream.toProbe.addAll(stream.replicas.keySet());
    }
  }

  void acknowledged(Peer from, Message.Acknowledgements report) {
    PeerStream stream = streams.get(from);
    if (stream == null) {
      return;
    }
    stream.pastReserve = report.pastReserve();
    long stamp = 0;
    List<Acknowledgement> unknown = new ArrayList<>();
    for (Acknowledgement ack : report.replicas()) {
      Primary primary = primaries.of(ack.shard());
      ReplicaProgress replica = primary == null ? null : stream.replicas.get(primary);
      if (primary != null && replica != null && ack.epoch() == primary.epoch()) {
        stamp = Math.max(stamp, ack.stamp());
        if (apply(primary, replica, ack, report.disk()) && !stream.pastReserve) {
          unknown.add(ack);
        }
      }
    }
    if (!unknown.isEmpty()) {
      catchUp(stream, unknown);
    }
    if (stream.isMemoryReportCurrent(stamp, peers.now())) {
      evictFor(stream, report.excessBytes());
    }
  }

  /** Returns whether the acknowledgement reveals the position of a replica in state UNKNOWN. */
  private boolean apply(
      Primary primary, ReplicaProgress replica, Acknowledgement ack, DiskState disk) {
    if (ack.promised() > primary.epoch() && !peers.rules().has(ClusterBug.FENCED_ACKNOWLEDGES)) {
      primary.localReplica().promise(ack.promised());
      primaries.fenced(primary.shard());
      return false;
    }
    boolean fromAnswer = peers.rules().has(ClusterBug.LEASE_FROM_THE_ANSWER);
    replica.confirm(fromAnswer ? stamps.next(peers.now()) : ack.stamp());
    boolean isCurrent = replica.isCurrent(ack.stamp());
    boolean hasCaughtUp =
        ack.complete()
            && Version.epoch(ack.last()) == primary.epoch()
            && replica.acknowledge(
                ack.last(), isCurrent && ack.agrees(), disk != DiskState.FULL, peers.now());
    primary.updateQuorum();
    if (hasCaughtUp || primary.setChange() != null || primary.isHandingOver()) {
      primaries.reconsider(primary);
    }
    if (isCurrent
        && replica.expected(primary.last()) != ReplicaProgress.NO_TOKEN
        && !ack.agrees()) {
      replica.become(State.UNKNOWN, stamps.last());
      return false;
    }
    return isCurrent && replica.state() == State.UNKNOWN && !primary.isClosed();
  }

  /** Sends replicas their missing writes from the backlog, or schedules a resync if it has none. */
  private void catchUp(PeerStream stream, List<Acknowledgement> acks) {
    long[] reached = new long[replicaStore.all().size()];
    acks.forEach(ack -> reached[ack.shard()] = ack.complete() ? ack.last() : 0);
    if (acks.stream()
        .anyMatch(ack -> ack.complete() && ack.last() != replicaStore.of(ack.shard()).last())) {
      replicaStore.backlog.send(reached, stream.peer.stream());
    }
    for (Acknowledgement ack : acks) {
      Primary primary = requireNonNull(primaries.of(ack.shard()));
      ReplicaProgress replica = requireNonNull(stream.replicas.get(primary));
      if (reached[ack.shard()] == primary.last()) {
        replica.become(State.STREAMING, stamps.last());
        replicaStore.counts.catchUps++;
        stream.toProbe.add(primary);
      } else {
        replica.become(State.BEHIND, stamps.last());
        stream.hasResyncs = true;
        primaries.reconsider(primary);
      }
    }
  }

  /**
   * A replica never evicts, because a later write to a missing key would create a partial value.
   * Its primaries evict for it. If they cannot, they reject writes.
   */
  private void evictFor(PeerStream stream, long excessBytes) {
    boolean hasEvicted = excessBytes > 0 && replicaStore.store.evictBytes(excessBytes);
    stream.setFull(excessBytes > 0 && !hasEvicted);
    if (hasEvicted) {
      primaries.units().commit();
      stream.ignoreMemoryReportsUpTo(stamps.last());
      stream.toProbe.add(stream.replicas.keySet().iterator().next());
    }
  }

  /** A peer's limit was raised. Its reports that are still in flight refer to the old limit. */
  void limitRaised(Peer peer) {
    PeerStream stream = streams.get(peer);
    if (stream != null) {
      stream.ignoreMemoryReportsUntil(peers.now() + peers.rules().heartbeatMs());
    }
  }

  /** This node's limit was raised. The same command is usually on its way to the other nodes. */
  void ownLimitRaised() {
    long untilMs = peers.now() + peers.rules().timeoutMs();
    streams.values().forEach(stream -> stream.ignoreMemoryReportsUntil(untilMs));
  }

  /** Starts the resync of a replica that has sent its checksums. */
  void compared(Peer from, Primary primary, StreamMessage.Checksums message) {
    ReplicaProgress replica = primary.replica(from.member());
    long token = message.token();
    if (replica != null && replica.awaitsChecksums(token)) {
      Link link = from.stream();
      link.send(new StreamMessage.Begin(primary.shard(), token, primary.last()));
      long[] sums = RangeChecksums.of(message, replicaStore.store.ranges());
      // A later Clear of one of the peer's ranges would delete entries that have already arrived.
      for (int range = 0; range < sums.length && from.hasPublicSeedUnlikeThisNode(); range++) {
        if (sums[range] != 0) {
          link.send(new StreamMessage.Clear(primary.shard(), range));
          sums[range] = 0;
        }
      }
      replica.startResync(
          new Resync(replicaStore, from, primary.localReplica(), sums, peers.rules()),
          stamps.last());
    }
  }

  /** Schedules a probe of every replica. */
  void probeAll() {
    streams.values().forEach(stream -> stream.toProbe.addAll(stream.replicas.keySet()));
  }

  void tick() {
    streams.keySet().forEach(Peer::need);
    long perSecond = peers.rules().moveBytesPerSecond();
    long elapsedMs = Math.min(peers.now() - allowanceMs, 1000);
    allowance = Math.min(perSecond / 10, allowance + perSecond * elapsedMs / 1000);
    allowanceMs = peers.now();
  }

  /** Writes the resync data and the probes that are due. */
  void flush() {
    for (PeerStream stream : streams.values()) {
      allowance -= stream.resync(allowance);
      stream.probe(peers.now());
    }
  }
}
