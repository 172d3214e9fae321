package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.FailoverRecords.Mark;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.cluster.table.TableCommand;
import dev.trimaran.cache.cluster.table.Version;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the steps that {@link InSyncPolicy} chooses, by proposing rows to the ownership
 * table.
 *
 * <ol>
 *   <li>A shard has at most one proposal at a time, which is repeated until the row changes. A
 *       proposal that seems lost may still be committed, so it cannot be withdrawn.
 *   <li>A new in-sync replica set is proposed only when a quorum of that set has the barrier and
 *       every acknowledged write. A failover in the new set would otherwise lose writes.
 *   <li>A handover is proposed only when the successor has every write, and the epoch is closed at
 *       that moment. No write is lost, and two primaries never serve at once.
 *   <li>A fenced primary proposes itself for the next epoch, so that an abandoned failover does not
 *       block the shard. This is safe while the row still names it, because it then has every
 *       acknowledged write. It does the same before the positions of its epoch run out.
 *   <li>A replica is dropped only when it is outside the in-sync replica set and this primary is
 *       serving. It might otherwise be the only replica of some write. It also stays while it may
 *       be the only saved replica; see {@link ReplicaSaves}.
 *   <li>A conversion into shards is a handover to the primary itself, and waits until all in-sync
 *       replicas have every write. Each of them then divides the same data, and needs no resync.
 * </ol>
 */
final class Reconfiguration {

  /** Handovers start in waves, so that clients refresh their slot map once for many of them. */
  private static final long WAVE_INTERVAL_MS = 1000;

  private final Peers peers;
  private final ReplicaStore replicaStore;
  private final Primaries.Context context;
  private final ReplicaStreams streams;
  private final Redundancy redundancy;
  private final Admissions admissions;
  private final InSyncPolicy policy;
  private final SortedMap<Integer, Row> toPropose = new TreeMap<>();
  private long lastWaveMs;

  /** The latest request for a conversion. It lapses unless it is repeated. */
  private Message.@Nullable Convert conversion;

  private long conversionMs;

  Reconfiguration(
      Peers peers,
      ReplicaStore replicaStore,
      Primaries.Context context,
      ReplicaStreams streams,
      Redundancy redundancy) {
    this.peers = peers;
    this.replicaStore = replicaStore;
    this.context = context;
    this.streams = streams;
    this.redundancy = redundancy;
    admissions = redundancy.admissions();
    policy = new InSyncPolicy(peers, admissions);
  }

  void requestConversion(Message.Convert request) {
    conversion = request;
    conversionMs = peers.now();
  }

  /** Takes the next step for each of these primaries. */
  void step(Iterable<Primary> primaries) {
    if (replicaStore.store.slots().isSharded()
        || peers.now() - conversionMs > peers.rules().timeoutMs()) {
      conversion = null;
    }
    boolean mayHandOver =
        conversion != null
            || peers.now() - lastWaveMs >= WAVE_INTERVAL_MS
            || ReplicaPlacement.isStopping(peers, peers.self());
    for (Primary primary : primaries) {
      step(primary, mayHandOver);
      primary.check();
    }
    admissions.flush();
    if (!toPropose.isEmpty()) {
      context.table().accept(new TableCommand.SetRows(new TreeMap<>(toPropose)));
      toPropose.clear();
    }
  }

  private void step(Primary primary, boolean mayHandOver) {
    Primary.Proposal proposal = primary.proposal();
    if (proposal != null) {
      if (peers.now() - proposal.sentMs() >= peers.rules().heartbeatMs()) {
        propose(primary, proposal.row());
      }
      if (peers.rules().has(ClusterBug.HANDOVER_RESUMES) && hasHandoverTimedOut(primary)) {
        primary.resume();
        replicaStore.store.setOwned(primary.shard(), true);
      }
      primary.updateQuorum();
      return;
    }
    if (primary.isClosed() || Version.position(primary.last()) >= Version.LATE_POSITION) {
      proposeNextEpoch(primary);
      return;
    }
    List<Member> wanted = redundancy.wanted(primary);
    updateReplicas(primary, wanted);
    primary.changeSetTo(policy.nextSet(primary, wanted));
    Primary.SetChange change = primary.setChange();
    if (change == null) {
      handOver(
          primary,
          conversion != null ? peers.self() : policy.successor(primary, wanted),
          mayHandOver);
      return;
    }
    primary.handOverTo(null);
    if (primary.onQuorumOf(change.members()) >= change.requiredVersion()
        || peers.rules().has(ClusterBug.SET_CHANGED_TOO_EARLY)) {
      propose(primary, primary.row().withSet(change.members()));
    }
  }

  /** Ends the epoch, after which the store must not expire or evict the shard's keys. */
  void close(Primary primary, Primary.State closed) {
    primary.close(closed);
    replicaStore.store.setOwned(primary.shard(), false);
    context.onLoss().run();
  }

  private void proposeNextEpoch(Primary primary) {
    if (primary.localReplica().isComplete()) {
      close(primary, Primary.State.FENCED);
      Row row = primary.row();
      int epoch = Math.max(row.epoch() + 1, primary.localReplica().promised());
      propose(primary, new Row(row.version() + 1, epoch, row.primary(), row.inSync()));
    }
  }

  /** Replicates to the in-sync members, and to the wanted members that have enough memory. */
  private void updateReplicas(Primary primary, List<Member> wanted) {
    List<Member> inSync = primary.row().inSync();
    for (ReplicaProgress replica : List.copyOf(primary.replicas())) {
      Member member = replica.peer().member();
      if (peers.of(member) == null || !(wanted.contains(member) || inSync.contains(member))) {
        streams.remove(primary, replica);
      }
    }
    for (List<Member> members : List.of(inSync, wanted)) {
      for (Member member : members) {
        Peer peer = peers.of(member);
        if (peer != null
            && !peer.isSelf()
            && primary.replica(member) == null
            && (inSync.contains(member) || admissions.hasAccepted(primary.shard(), member))) {
          streams.add(primary, peer);
        }
      }
    }
    for (Member member : admissions.releasing(primary.shard())) {
      Peer peer = peers.of(member);
      // The peer needs the memory, so one saved replica is enough.
      if (peer != null
          && mayDrop(primary, peer)
          && !inSync.stream().allMatch(each -> Mark.UNSAVED.isOn(peers.table(), each))) {
        streams.drop(primary, peer);
        admissions.decided(primary.shard(), member, Message.Verdict.DECLINE);
      }
    }
  }

  /** Drops a stale replica once the shard is fully replicated without it. */
  void offered(Primary primary, Peer from) {
    List<Member> inSync = primary.row().inSync();
    if (mayDrop(primary, from)
        && !ReplicaSaves.isAnyUnsaved(peers, inSync)
        && inSync.size() >= peers.table().planned(primary.shard()).size()
        && inSync.containsAll(redundancy.wanted(primary))) {
      streams.drop(primary, from);
    }
  }

  private static boolean mayDrop(Primary primary, Peer peer) {
    return primary.serves()
        && !primary.counts(peer.member())
        && primary.replica(peer.member()) == null
        && !peer.isLost();
  }

  private void handOver(Primary primary, @Nullable Member successor, boolean mayStart) {
    Primary.Handover current = primary.handover();
    if (current == null || !current.successor().equals(successor)) {
      primary.handOverTo(mayStart ? successor : null);
      lastWaveMs = primary.isHandingOver() ? peers.now() : lastWaveMs;
    }
    if (successor == null || !primary.isHandingOver()) {
      return;
    }
    List<Member> heirs =
        successor.equals(peers.self()) ? primary.row().inSync() : List.of(successor);
    if (primary.onAllOf(heirs) == primary.last() && primary.committed() == primary.last()) {
      close(primary, Primary.State.HANDED_OVER);
      replicaStore.counts.handovers++;
      propose(primary, primary.row().withPrimary(successor));
    } else if (hasHandoverTimedOut(primary)) {
      primary.handOverTo(null);
    }
  }

  private boolean hasHandoverTimedOut(Primary primary) {
    Primary.Handover handover = primary.handover();
    return handover != null && peers.now() - handover.startedMs() > peers.rules().timeoutMs();
  }

  private void propose(Primary primary, Row row) {
    primary.proposed(row);
    Primary.Handover handover = primary.handover();
    if (conversion != null && handover != null && handover.successor().equals(peers.self())) {
      context
          .table()
          .accept(new TableCommand.SetShards(conversion.slots(), conversion.lastRun(), row));
    } else {
      toPropose.put(primary.shard(), row);
    }
  }
}
