package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.link.Link;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Acknowledgement;
import dev.trimaran.cache.cluster.model.DiskState;
import dev.trimaran.cache.cluster.model.Message;
import dev.trimaran.cache.cluster.model.Notices;
import dev.trimaran.cache.cluster.model.RecordKind;
import dev.trimaran.cache.cluster.model.StreamCodec;
import dev.trimaran.cache.cluster.model.StreamMessage;
import dev.trimaran.cache.cluster.model.WireReader;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.core.model.CommandException;
import dev.trimaran.cache.core.store.ShardStore;
import dev.trimaran.cache.core.store.packed.View;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.SequencedSet;

/**
 * Applies the replication streams of other nodes to this node's replicas, and answers fences.
 *
 * <ol>
 *   <li><b>A replica accepts nothing from an epoch before the one that it has promised.</b>
 *       Otherwise the old primary could acknowledge a write that the new primary lacks.
 *   <li><b>A replica accepts no unit between computing its checksums and the start of the
 *       resync.</b> Otherwise a range could be skipped as equal although it has changed since.
 *   <li><b>A resync starts only with the token of the current comparison.</b> Otherwise a late
 *       message could take a complete replica back to an earlier version.
 *   <li><b>A replica becomes complete only at the version that ends the resync.</b> A replica that
 *       has skipped a unit or an entry would otherwise join the in-sync replica set.
 *   <li><b>A node that is far above its memory limit accepts no data.</b> A replica cannot evict,
 *       so it would run out of memory. It falls behind and leaves the in-sync replica set instead.
 *       The same applies if too many records wait in memory for the disk, or if one message exceeds
 *       the free memory.
 *   <li><b>A slow disk slows down the primaries, but only for one failure timeout at a time.</b>
 *       Otherwise a resync would overrun the log, or a hung disk would stop all writers.
 * </ol>
 */
public final class ReplicaReceiver implements Link.Listener {

  /** The number of entries whose checksums are computed in one background step. */
  private static final int MAX_CHECKSUM_ENTRIES = 1000;

  private static final long WARNING_INTERVAL_MS = 10_000;

  private final Peers peers;
  private final ReplicaStore replicas;
  private final Primaries primaries;
  private final Notices notices;
  private final ShardStore store;
  private final ReplicaReports reports;
  private final ReplicaSaves saves;
  private final ResyncLog resyncLog;
  private final SequencedSet<Replica> comparing = new LinkedHashSet<>();

  /**
   * The replicas that a primary has asked this node to drop, one in each background step. Any later
   * probe or fence cancels the drop, because the cluster may count on the replica again.
   */
  private final SequencedSet<Replica> dropping = new LinkedHashSet<>();

  private boolean loading = true;

  /** When the log was last not behind (rule 6). */
  private long logKeptUpMs;

  private long nextWarningMs;

  public ReplicaReceiver(Peers peers, ReplicaStore replicas, Primaries primaries, Notices notices) {
    this.peers = peers;
    this.replicas = replicas;
    this.primaries = primaries;
    this.notices = notices;
    store = replicas.store;
    saves = new ReplicaSaves(peers, replicas);
    reports = new ReplicaReports(peers, replicas, saves);
    resyncLog = new ResyncLog(notices);
  }

  public ReplicaSaves saves() {
    return saves;
  }

  /** Starts to accept streams and to report replicas, after the files have been read. */
  public void loaded() {
    loading = false;
  }

  /** Ends the work on the replicas that the store has just divided. */
  public void divided() {
    comparing.clear();
    dropping.clear();
    saves.divided();
  }

  @Override
  public void preview(WireReader message) {
    if (!loading) {
      replicas.preview(message);
    }
  }

  @Override
  public void prefetch() {
    replicas.prefetch();
  }

  @Override
  public void received(Peer from, WireReader message) {
    if (loading) {
      return;
    }
    int code = message.small();
    if (code == RecordKind.UNIT.code() || code == RecordKind.ENTRY.code()) {
      peers.markBusy();
      Replica replica = replicas.of(message.small());
      if (follows(replica, from)) {
        apply(replica, code == RecordKind.UNIT.code(), message);
        reports.acknowledge(from, replica);
      }
      return;
    }
    switch (StreamCodec.read(code, message)) {
      case StreamMessage.Probe probe ->
          probe.replicas().forEach(each -> probed(from, probe.stamp(), each));
      case StreamMessage.Checksums checksums -> primaries.compared(from, checksums);
      case StreamMessage.FromPrimary control -> {
        if (!(control instanceof StreamMessage.Check)) {
          peers.markBusy();
        }
        Replica replica = replicas.of(control.shard());
        if (follows(replica, from)) {
          handle(replica, control, from.hasPublicSeedUnlikeThisNode());
          reports.acknowledge(from, replica);
        }
      }
    }
  }

  /** Rule 5. A missing unit shows at the next probe, but a missing entry would go unnoticed. */
  @Override
  public boolean admit(Peer from, int bytes) {
    long needed = replicas.storage.isLogging() ? 2L * bytes : bytes;
    // The budget has a minimum, so that this node's clients cannot lock out replication.
    if (needed <= replicas.memory.freeBytes()
        || peers.heapBytes() + needed <= replicas.memory.budgetBytes()) {
      return true;
    }
    interruptResyncs(from);
    if (peers.now() >= nextWarningMs) {
      nextWarningMs = peers.now() + WARNING_INTERVAL_MS;
      notices.warn(
          "this node has no memory to receive a write of "
              + Math.ceilDiv(bytes, 1 << 20)
              + " MiB from "
              + from.member().node()
              + ", so its replica will be resynced; if this repeats, give it a larger heap");
    }
    return false;
  }

  private boolean follows(Replica replica, Peer sender) {
    return replica.primary() == sender && keepsPromise(replica, replica.epoch());
  }

  /** Rule 1. */
  private boolean keepsPromise(Replica replica, int epoch) {
    return epoch >= replica.promised() || peers.rules().has(ClusterBug.FENCED_ACKNOWLEDGES);
  }

  private void probed(Peer from, long stamp, StreamMessage.Expectation expected) {
    Replica replica = replicas.of(expected.shard());
    dropping.remove(replica);
    int epoch = expected.epoch();
    if (epoch < replica.epoch() || !keepsPromise(replica, epoch)) {
      Acknowledgement rejection =
          new Acknowledgement(replica.shard(), epoch, replica.promised(), 0, false, 0, false);
      from.send(new Message.Acknowledgements(0, false, List.of(rejection), DiskState.WRITABLE));
      return;
    }
    if (replica.primary() != from || replica.epoch() != epoch) {
      primaries.replaced(replica.shard());
      replica.follow(from, epoch);
    }
    replica.probed(stamp, expected.token(), peers.now());
    if (expected.token() == ReplicaProgress.NO_TOKEN) {
      saves.catchingUp(replica);
    }
    reports.acknowledge(from, replica);
  }

  private void apply(Replica replica, boolean isUnit, WireReader record) {
    if (store.isFarOverLimit() || replicas.storage.isOverflowing()) { // Rule 5.
      if (replica.isResyncing()) {
        replica.interrupt();
      }
    } else if (isUnit ? acceptsUnits(replica) : replica.isResyncing()) {
      if (!isUnit) {
        resyncLog.received(record.length(), peers.now());
      }
      try {
        replicas.applyAndLog(record);
      } catch (CommandException failure) {
        replicas.counts.failedEffects++;
        notices.warn(
            "dropping the local replica of shard "
                + replica.shard()
                + " for a resync, because a replicated write failed: "
                + failure.text());
        replicas.drop(replica);
      }
    }
  }

  /** Rule 2. */
  private boolean acceptsUnits(Replica replica) {
    return replica.acceptsUnits()
        || (replica.checksums() != null && peers.rules().has(ClusterBug.UNIT_AFTER_CHECKSUMS));
  }

  /**
   * @param hasOtherRanges whether the primary's hash ranges differ from this node's. The replica
   *     then reports itself as empty, and becomes so when the resync begins.
   */
  private void handle(Replica replica, StreamMessage.FromPrimary message, boolean hasOtherRanges) {
    switch (message) {
      case StreamMessage.Compare compare -> {
        replica.interrupt();
        if (prepareResync(replica)) {
          replica.startComparing(
              new RangeChecksums(store, replica.shard(), compare.token(), hasOtherRanges));
          comparing.add(replica);
        }
      }
      case StreamMessage.Begin begin -> { // Rule 3.
        if (replica.isComparing(begin.token()) || peers.rules().has(ClusterBug.LATE_RESYNC)) {
          if (hasOtherRanges) {
            replicas.drop(replica);
          }
          replicas.begin(replica, begin.version());
          replica.startResync();
        }
      }
      case StreamMessage.Clear clear -> {
        if (replica.isResyncing()) {
          replicas.remove(replica, clear.range(), each -> !replica.isWrittenDuringResync(each));
        }
      }
      case StreamMessage.End end -> { // Rule 4.
        if (replica.isResyncing() && end.version() == replica.last()) {
          replicas.end(replica);
          saves.resynced(replica);
          resyncLog.completed();
        }
        replica.interrupt();
      }
      case StreamMessage.Drop _ -> dropping.add(replica);
      case StreamMessage.Check check -> {
        if (!hasOtherRanges) {
          check(replica, check);
        }
      }
      case StreamMessage.Verify verify -> verify(replica, verify);
    }
  }

  /** Returns whether a resync may start now. Otherwise the primary asks again. */
  private boolean prepareResync(Replica replica) {
    if (store.isFarOverLimit()
        || replicas.storage.isOverflowing()
        || replicas.storage.diskState() == DiskState.FULL) {
      return false;
    }
    boolean isAllowed = saves.prepareResync(replica);
    return isAllowed && !replicas.storage.isTakingSnapshot();
  }

  // Anti-entropy and read repair. Neither finds anything unless memory or code is faulty.

  private void check(Replica replica, StreamMessage.Check check) {
    if (replica.isComplete() && check.version() == replica.last()) {
      replicas.counts.rangesChecked++;
      if (check.checksum() != RangeChecksums.ofValues(store, replica.shard(), check.range())) {
        replicas.counts.differences++;
        repair(replica, check.range());
      }
    }
  }

  private void verify(Replica replica, StreamMessage.Verify verify) {
    View key = new View().of(verify.key().bytes());
    if (replica.isComplete()
        && verify.version() == replica.last()
        && verify.keyVersion() != store.version(verify.key().database(), key)) {
      replicas.counts.readRepairs++;
      repair(replica, store.range(key));
    }
  }

  /** Empties a range, because a resync compares only versions and would find it equal. */
  private void repair(Replica replica, int range) {
    notices.warn(
        "the replica of shard "
            + replica.shard()
            + " differs from the primary at the same version and will be resynced");
    replicas.begin(replica, replica.last());
    replicas.remove(replica, range, _ -> true);
  }

  @Override
  public void reset(Peer peer) {
    primaries.reset(peer);
    interruptResyncs(peer);
  }

  private void interruptResyncs(Peer peer) {
    for (Replica replica : replicas.all()) {
      if (replica.primary() == peer) {
        replica.interrupt();
      }
    }
  }

  /** Promises to accept nothing from earlier epochs, and reports each replica's last version. */
  public void fenced(Peer controller, Message.Fence fence) {
    List<Message.FencedReplica> states = new ArrayList<>();
    for (Message.NextEpoch next : fence.epochs()) {
      // Until its files are loaded, the store may have other shards than the table.
      Replica replica = loading ? new Replica(next.shard()) : replicas.of(next.shard());
      dropping.remove(replica);
      replica.promise(next.epoch());
      primaries.fenced(replica.shard());
      states.add(
          new Message.FencedReplica(
              replica.shard(), next.rowVersion(), replica.isComplete(), replica.last()));
    }
    controller.send(new Message.Fenced(loading, states));
  }

  public boolean hasBackgroundWork() {
    return !comparing.isEmpty() || !dropping.isEmpty();
  }

  /** Drops one replica, or computes some checksums. */
  public void backgroundStep() {
    if (dropping.isEmpty()) {
      computeChecksums();
      return;
    }
    Replica replica = dropping.removeFirst();
    boolean isPrimary = replica.primary() == null;
    if (!replicas.storage.isTakingSnapshot() && !isPrimary) {
      replicas.drop(replica);
    }
  }

  /** Returns whether no replica is arriving, and the disk keeps up. */
  public boolean isSettled() {
    return saves.isEmpty()
        && replicas.storage.diskState() == DiskState.WRITABLE
        && !replicas.storage.isBehind();
  }

  private void computeChecksums() {
    long left = MAX_CHECKSUM_ENTRIES;
    while (left > 0 && !comparing.isEmpty()) {
      RangeChecksums checksums = comparing.getFirst().checksums();
      Peer primary = comparing.getFirst().primary();
      if (checksums != null && primary != null) {
        left = checksums.advance(left);
        if (!checksums.isComplete()) {
          break;
        }
        primary.stream().send(checksums.toMessage());
      }
      comparing.removeFirst();
    }
  }

  /** Sends the acknowledgements. */
  public void flush() {
    reports.sendAcknowledgements();
    throttlePrimaries();
  }

  /** Rule 6. */
  private void throttlePrimaries() {
    boolean isBehind = replicas.storage.isBehind();
    if (!isBehind) {
      logKeptUpMs = peers.now();
    }
    boolean holds = isBehind && peers.now() - logKeptUpMs < peers.rules().timeoutMs();
    for (Peer peer : peers.all()) {
      peer.stream().holdAcknowledgements(holds);
    }
  }

  public void tick() {
    if (!loading) {
      saves.tick();
      resyncLog.tick(peers.now());
      reports.tick();
    }
  }
}
