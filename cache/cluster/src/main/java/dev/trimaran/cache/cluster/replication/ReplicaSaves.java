package dev.trimaran.cache.cluster.replication;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.Acknowledgement;
import dev.trimaran.cache.cluster.model.DiskState;
import dev.trimaran.cache.cluster.table.FailoverRecords.Mark;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.Version;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Saves the replicas that this node receives, so that moving a shard does not take it off the disk.
 *
 * <pre>{@code
 *       probed or resynced            caught up          saved           in sync
 * NONE -------------------> RECEIVING --------> WITHHELD -----> SAVED ---------> NONE
 *                                                  |                ^
 *                              the shard needs it  +-> MARKING -> UNSAVED
 * }</pre>
 *
 * <ol>
 *   <li>During a move, a replica reports itself as incomplete until it is saved. The primary,
 *       whatever its release, therefore keeps the old replica.
 *   <li>A replica that restores redundancy does not wait for the disk, or a slow or broken disk
 *       could block a failover. The node marks itself as {@link Mark#UNSAVED} instead, which keeps
 *       old replicas from being dropped. The replica is withheld until the table has the mark, but
 *       for at most one failure timeout.
 *   <li>A snapshot interrupts resyncs and covers all shards, so it starts when the resyncs have
 *       ended. If they continue for long, further moves wait for it.
 *   <li>A resync that restores redundancy cancels that snapshot instead of waiting for it.
 * </ol>
 */
public final class ReplicaSaves {

  /** The resyncs count as ended when none has run for this many heartbeats. */
  private static final int QUIET_BEATS = 2;

  /** Further moves wait once a replica has been unsaved for this many failure timeouts. */
  private static final int OVERDUE_TIMEOUTS = 60;

  private enum State {
    RECEIVING,
    WITHHELD,
    MARKING,
    UNSAVED,
    SAVED
  }

  private static final class Progress {
    private State state = State.RECEIVING;
    private BooleanSupplier isSaved = () -> false;
    private long caughtUpMs;
    private long markProposedMs;

    boolean awaitsSave() {
      return state == State.WITHHELD || needsMark();
    }

    boolean needsMark() {
      return state == State.MARKING || state == State.UNSAVED;
    }
  }

  private final Peers peers;
  private final ReplicaStore replicas;

  /** The replicas in the state {@code NONE} have no entry. */
  private final Map<Replica, Progress> arriving = new LinkedHashMap<>();

  private long resyncedMs;
  private boolean hasNewUnsaved;

  ReplicaSaves(Peers peers, ReplicaStore replicas) {
    this.peers = peers;
    this.replicas = replicas;
  }

  /** Returns whether one of the members has in-sync replicas that are not on its disk yet. */
  static boolean isAnyUnsaved(Peers peers, List<Member> members) {
    return members.stream().anyMatch(member -> Mark.UNSAVED.isOn(peers.table(), member));
  }

  /** Returns whether this node must have the mark of rule 2. */
  public boolean hasUnsaved() {
    return arriving.values().stream().anyMatch(Progress::needsMark);
  }

  boolean isEmpty() {
    return arriving.isEmpty();
  }

  /** Returns whether {@link #hasUnsaved} has become true since the last call. */
  public boolean pollNewUnsaved() {
    boolean result = hasNewUnsaved;
    hasNewUnsaved = false;
    return result;
  }

  /** The parts of an unsaved replica are unsaved too. Any other progress starts again. */
  void divided() {
    Optional<Progress> unsaved = arriving.values().stream().filter(Progress::needsMark).findAny();
    arriving.clear();
    unsaved.ifPresent(progress -> replicas.all().forEach(part -> arriving.put(part, progress)));
  }

  /** A primary has asked for the position of a replica, in order to bring it up to date. */
  void catchingUp(Replica replica) {
    if (!peers.isInSync(replica.shard())) {
      arriving.computeIfAbsent(replica, _ -> new Progress());
    }
  }

  /** Applies rules 3 and 4, and returns whether a resync may start. */
  boolean prepareResync(Replica replica) {
    if (!isMove(replica.shard())) {
      replicas.storage.cancelSave();
      return true;
    }
    long overdueMs = peers.now() - OVERDUE_TIMEOUTS * peers.rules().timeoutMs();
    return arriving.values().stream()
        .noneMatch(each -> each.awaitsSave() && each.caughtUpMs < overdueMs);
  }

  void resynced(Replica replica) {
    arriving.put(replica, new Progress());
    resyncedMs = peers.now();
  }

  /** Returns the progress to report to the primary (rule 1). */
  Acknowledgement acknowledgement(Replica replica) {
    Acknowledgement ack = replica.acknowledgement();
    Progress progress = arriving.get(replica);
    // Without agreement, the primary needs the true state to choose between backlog and resync.
    if (progress == null || !ack.agrees() || !ack.complete() || !replica.acceptsUnits()) {
      return ack;
    }
    if (progress.state == State.RECEIVING) {
      caughtUp(replica, progress);
    }
    advance(replica, progress);
    return new Acknowledgement(
        ack.shard(),
        ack.epoch(),
        ack.promised(),
        ack.last(),
        progress.state != State.WITHHELD && progress.state != State.MARKING,
        ack.stamp(),
        true);
  }

  private void caughtUp(Replica replica, Progress progress) {
    // Each epoch starts with a barrier, which takes one position. A new cluster has nothing else.
    boolean isUnwritten =
        Version.position(replica.last()) <= Version.epoch(replica.last())
            && replicas.store.count(replica.shard()) == 0;
    progress.state = isUnwritten ? State.SAVED : State.WITHHELD;
    progress.isSaved = replicas.storage.saveBarrier();
    progress.caughtUpMs = peers.now();
  }

  private void advance(Replica replica, Progress progress) {
    if (progress.awaitsSave() && progress.isSaved.getAsBoolean()) {
      progress.state = State.SAVED;
    } else if (progress.state == State.WITHHELD && !isMove(replica.shard())) {
      hasNewUnsaved |= !hasUnsaved();
      progress.state = State.MARKING;
      progress.markProposedMs = peers.now();
    }
    if (progress.state == State.MARKING
        && (Mark.UNSAVED.isOn(peers.table(), peers.self())
            || peers.isInSync(replica.shard())
            || peers.now() - progress.markProposedMs >= peers.rules().timeoutMs())) {
      progress.state = State.UNSAVED;
    }
  }

  /** Returns whether a shard has enough healthy in-sync replicas without this node. */
  private boolean isMove(int shard) {
    long healthy = peers.table().row(shard).inSync().stream().filter(this::isHealthy).count();
    return !peers.isInSync(shard) && healthy >= peers.table().planned(shard).size();
  }

  private boolean isHealthy(Member member) {
    Peer peer = peers.of(member);
    return peer != null
        && !peer.isLost()
        && peer.disk() == DiskState.WRITABLE
        && !ReplicaPlacement.isStopping(peers, member);
  }

  void tick() {
    if (arriving.isEmpty()) {
      return;
    }
    arriving.entrySet().removeIf(each -> hasEnded(each.getKey(), each.getValue()));
    arriving.forEach(this::advance);
    if (replicas.all().stream().anyMatch(this::isBeingResynced)) {
      resyncedMs = peers.now();
    } else if (peers.now() - resyncedMs >= QUIET_BEATS * peers.rules().heartbeatMs()
        && arriving.values().stream().anyMatch(Progress::awaitsSave)) {
      replicas.storage.save();
    }
  }

  private boolean hasEnded(Replica replica, Progress progress) {
    if (!peers.isInSync(replica.shard())) {
      return isAbandoned(replica);
    }
    return progress.state == State.SAVED
        || (progress.state == State.RECEIVING && replica.primary() == null);
  }

  private boolean isBeingResynced(Replica replica) {
    return (replica.isResyncing() || replica.checksums() != null) && !isAbandoned(replica);
  }

  /** A primary that no longer wants a replica just stops probing it. */
  private boolean isAbandoned(Replica replica) {
    return peers.now() - Math.max(replica.probedMs(), peers.pausedUntil())
        > peers.rules().requestTimeoutMs();
  }
}
