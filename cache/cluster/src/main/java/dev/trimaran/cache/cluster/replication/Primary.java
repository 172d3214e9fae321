package dev.trimaran.cache.cluster.replication;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.model.DiskState;
import dev.trimaran.cache.cluster.model.Wire;
import dev.trimaran.cache.cluster.table.ClusterBug;
import dev.trimaran.cache.cluster.table.Member;
import dev.trimaran.cache.cluster.table.Row;
import dev.trimaran.cache.core.protocol.session.Consistency;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * This node's role as the primary of one shard: whether it may serve requests, and which writes
 * have reached which replicas.
 *
 * <pre>{@code
 *             barrier on a quorum           successor chosen                it has every write
 * RECOVERING --------------------> SERVING <----------------> HANDING_OVER -----------> HANDED_OVER
 *     ^  |                            |     timeout, or no         |                        |
 *     |  |                            v     longer wanted          |                        |
 *     |  +-----------------------> FENCED <------------------------+                        |
 *     |      a later epoch was promised |                                                   |
 *     +---------------------------------+---------------------------------------------------+
 *                           the table names this node for a new epoch
 *
 * any state --> ENDED: another node is the primary
 * }</pre>
 *
 * <ol>
 *   <li>A new primary serves nothing until the <i>barrier</i>, the first version of its epoch, is
 *       on a quorum. Until then a failover can still discard the writes that it has inherited (as
 *       in section 5.4.2 of the Raft paper).
 *   <li>While a change of the in-sync replica set is pending, a quorum must be reached in both the
 *       old and the new set, because a failover may find either set in the table.
 *   <li>Replicas are identified by incarnation, not by node name. A restarted process has lost what
 *       its predecessor acknowledged.
 *   <li>A primary serves only while a quorum has answered a probe that was sent within the last two
 *       failure timeouts. This lease bounds how stale a read from a replaced primary can be.
 *   <li>Only a new epoch leaves {@link State#HANDED_OVER} or {@link State#FENCED}. No timeout does,
 *       because another node may already be serving.
 *   <li>A replica whose disk is full counts for reads and for the lease, so that reads continue
 *       even if every disk is full. It does not count for writes or for a change of the set,
 *       because it would not have those writes after a restart.
 * </ol>
 */
public final class Primary {

  /** How long a primary that cannot write holds writers back, in the hope of a handover. */
  private static final long DISK_HOLD_MS = 2 * InSyncPolicy.DISK_HANDOVER_DELAY_MS;

  /** The measures of a member's progress. */
  private enum Mark {
    APPLIED,
    LOGGED,
    STAMP
  }

  enum State {
    /** The barrier is not on a quorum yet. */
    RECOVERING,
    SERVING,
    /** New requests wait while the successor receives the remaining writes. */
    HANDING_OVER,
    /** The table has been asked to name the successor. */
    HANDED_OVER,
    /** This epoch is over, or this node's replica is incomplete. */
    FENCED,
    /** Another node has the role. Writes that have not reached their level by now never will. */
    ENDED
  }

  /** A handover to {@code successor} that started at {@code startedMs}. */
  record Handover(Member successor, long startedMs) {}

  /**
   * A pending change of the in-sync replica set, whose quorum must first have {@code
   * requiredVersion}.
   */
  record SetChange(List<Member> members, long requiredVersion) {}

  /** A row that was last proposed at {@code sentMs}. It is repeated until the row changes. */
  record Proposal(Row row, long sentMs) {}

  private final Peers peers;
  private final Stamps stamps;
  private final Storage storage;
  private final Replica localReplica;
  private final List<ReplicaProgress> replicas = new ArrayList<>();

  /** The unit that the current request is writing; null between requests. */
  private @Nullable Wire unit;

  private long unitVersion;
  private Row row;
  private State state = State.FENCED;
  private long barrier = Long.MAX_VALUE;

  /** Non-null exactly in {@link State#HANDING_OVER} and {@link State#HANDED_OVER}. */
  private @Nullable Handover handover;

  private @Nullable SetChange setChange;
  private @Nullable Proposal proposal;

  /** The last version on a quorum. Invariant: {@code onAll <= onMinCopies <= onQuorum <= last}. */
  private long onQuorum;

  /** The last version on a quorum of a set with at least {@code min-copies} members. */
  private long onMinCopies;

  /** The last version on all members of a set with at least {@code min-copies} members. */
  private long onAll;

  /** The stamp of the last probe that a quorum has answered. */
  private long confirmed;

  private long lastRemoval;

  Primary(Peers peers, Stamps stamps, Storage storage, Replica localReplica, Row row) {
    this.storage = storage;
    this.stamps = stamps;
    this.peers = peers;
    this.localReplica = localReplica;
    this.row = row;
  }

  public int shard() {
    return localReplica.shard();
  }

  public Storage storage() {
    return storage;
  }

  public int epoch() {
    return row.epoch();
  }

  public long last() {
    return localReplica.last();
  }

  /** Returns the last version that removed an entry. */
  public long lastRemoval() {
    return lastRemoval;
  }

  /** Returns the last version that no failover can discard. */
  public long committed() {
    return onQuorum;
  }

  /** Returns whether another node has the role now. */
  public boolean hasEnded() {
    return state == State.ENDED;
  }

  /** Returns whether this primary executes and acknowledges nothing more in this epoch. */
  public boolean isClosed() {
    return state == State.HANDED_OVER || state == State.FENCED || state == State.ENDED;
  }

  /** Returns whether the role is moving to another node, which takes a few milliseconds. */
  public boolean isHandingOver() {
    return handover != null;
  }

  /** Returns whether a request may be executed now. */
  public boolean serves() {
    return state == State.SERVING
        && peers.now() - Stamps.ms(confirmed) < 2 * peers.rules().timeoutMs();
  }

  /** Returns whether exactly the in-sync replicas follow this primary, and none begins to lag. */
  boolean isSettled() {
    long recentMs = peers.now() - 2 * peers.rules().heartbeatMs();
    for (ReplicaProgress replica : replicas) {
      if (!replica.isCaughtUp() || replica.healthyMs() < recentMs) {
        return false;
      }
    }
    return serves()
        && proposal == null
        && setChange == null
        && replicas.size() == row.inSync().size() - 1;
  }

  /**
   * Returns whether the in-sync replica set is smaller than {@code min-copies}, or is stuck with
   * replicas that cannot confirm a write.
   */
  public boolean lacksReplicas() {
    return row.inSync().size() < peers.rules().minCopies()
        || (proposal != null && isBlockedByFullReplicas());
  }

  /** Replicas with full disks stay in the set if the table cannot record their removal. */
  private boolean isBlockedByFullReplicas() {
    long full =
        replicas.stream()
            .map(ReplicaProgress::peer)
            .filter(peer -> peer.disk() == DiskState.FULL && row.inSync().contains(peer.member()))
            .filter(peer -> peer.unwritableMs() > DISK_HOLD_MS + peers.rules().requestTimeoutMs())
            .count();
    return row.inSync().size() - full < Row.quorum(row.inSync())
        && storage.diskState() == DiskState.WRITABLE;
  }

  /** Returns whether a version is on as many members as a write at this level requires. */
  public boolean has(long version, Consistency.Level level) {
    return switch (level) {
      case ONE -> true;
      case QUORUM -> onMinCopies >= version;
      case ALL -> onAll >= version;
    };
  }

  /** Returns whether a quorum has answered a probe with this stamp or a later one. */
  public boolean isConfirmed(long stamp) {
    return confirmed >= stamp;
  }

  /** Returns the number of replicas, not counting this node, that have a version. */
  public int replicasWith(long version) {
    return (int) replicas.stream().filter(replica -> replica.matched() >= version).count();
  }

  /** Returns whether an in-sync replica is out of memory and nothing can be evicted for it. */
  public boolean isFullElsewhere() {
    for (ReplicaProgress replica : replicas) {
      if (replica.stream().isFull() && row.inSync().contains(replica.peer().member())) {
        return true;
      }
    }
    return false;
  }

  /**
   * Returns whether writers must wait because a replica has too much unacknowledged data, or
   * because this node's log is behind or has just become unwritable.
   */
  public boolean isCongested() {
    if (storage.diskState() != DiskState.WRITABLE) {
      Peer self = peers.of(peers.self());
      return self != null && self.unwritableMs() < DISK_HOLD_MS;
    }
    for (ReplicaProgress replica : replicas) {
      Resync resync = replica.resync();
      if (resync != null && resync.holdsWriters() && !replica.peer().isLost()) {
        return true;
      }
      if (replica.receivesWrites() && replica.peer().stream().isCongested()) {
        return true;
      }
    }
    return storage.isBehind();
  }

  /** Returns an in-sync replica that has reported less free memory than this, if there is one. */
  @Nullable Peer replicaWithoutRoom(long bytes) {
    for (ReplicaProgress replica : replicas) {
      if (replica.peer().roomBytes() < bytes && counts(replica.peer().member())) {
        return replica.peer();
      }
    }
    return null;
  }

  Replica localReplica() {
    return localReplica;
  }

  Row row() {
    return row;
  }

  long barrier() {
    return barrier;
  }

  @Nullable Handover handover() {
    return handover;
  }

  @Nullable SetChange setChange() {
    return setChange;
  }

  @Nullable Proposal proposal() {
    return proposal;
  }

  // Transitions.

  /** Adopts the row of a new epoch. The primary stays closed until {@link #startRecovery}. */
  void beginEpoch(Row first) {
    Checks.that(state != State.ENDED && replicas.isEmpty(), "an epoch must start without replicas");
    close(State.FENCED);
    rowChanged(first);
  }

  /** Opens the epoch, whose barrier is about to be written. */
  void startRecovery(long barrierVersion) {
    barrier = barrierVersion;
    lastRemoval = barrierVersion;
    state = State.RECOVERING;
  }

  /** Adopts a newer row, which settles the pending proposal one way or the other. */
  void rowChanged(Row next) {
    row = next;
    proposal = null;
    setChange = null;
    updateQuorum();
  }

  /** Starts a handover, or cancels the current one if {@code successor} is null. */
  void handOverTo(@Nullable Member successor) {
    if (state == State.SERVING || state == State.HANDING_OVER) {
      state = successor == null ? State.SERVING : State.HANDING_OVER;
      handover = successor == null ? null : new Handover(successor, peers.now());
    }
  }

  /** Enters {@link State#HANDED_OVER}, {@link State#FENCED} or {@link State#ENDED}. */
  void close(State closed) {
    state = closed;
    handover = closed == State.HANDED_OVER ? handover : null;
  }

  /** Breaks rule 5, for {@link ClusterBug#HANDOVER_RESUMES}. */
  void resume() {
    state = State.SERVING;
    handover = null;
  }

  /**
   * Sets the pending change of the in-sync replica set, or cancels it if {@code members} is null.
   */
  void changeSetTo(@Nullable List<Member> members) {
    if (members == null) {
      setChange = null;
    } else if (setChange == null || !setChange.members().equals(members)) {
      setChange = new SetChange(members, Math.max(onQuorum, barrier));
    }
    updateQuorum();
  }

  void proposed(Row next) {
    proposal = new Proposal(next, peers.now());
  }

  // Writes.

  @Nullable Wire unit() {
    return unit;
  }

  void openUnit(Wire buffer, long version) {
    unit = buffer;
    unitVersion = version;
  }

  /** Makes the open unit the last version of this node's replica. */
  void commitUnit(boolean hasRemovedEntries) {
    unit = null;
    localReplica.advanceTo(unitVersion);
    if (hasRemovedEntries) {
      lastRemoval = unitVersion;
    }
  }

  // Replicas and quorums.

  /** Returns the live list, to avoid a copy on the write path. Callers must not modify it. */
  List<ReplicaProgress> replicas() {
    return replicas;
  }

  void add(ReplicaProgress replica) {
    replicas.add(replica);
  }

  void remove(ReplicaProgress replica) {
    replicas.remove(replica);
  }

  @Nullable ReplicaProgress replica(Member member) {
    for (ReplicaProgress replica : replicas) {
      if (replica.peer().run() == member.run()) {
        return replica;
      }
    }
    return null;
  }

  /** Returns whether a member belongs to the in-sync replica set or to the pending set. */
  boolean counts(Member member) {
    return row.inSync().contains(member)
        || (setChange != null && setChange.members().contains(member));
  }

  /** A replica is incomplete during a resync, so it must not count for a quorum or a failover. */
  boolean mayResync(Member member) {
    return !counts(member) || peers.rules().has(ClusterBug.RESYNC_INSIDE_THE_SET);
  }

  /** Recomputes which versions and probes have reached a quorum (rules 1 to 4, and 6). */
  void updateQuorum() {
    if (isClosed()) {
      return;
    }
    stamps.next(peers.now()); // This node answers its own probe.
    List<Member> old = row.inSync();
    List<Member> next = setChange == null ? old : setChange.members();
    long quorum = reached(old, Row.quorum(old), Mark.APPLIED);
    long logged = onQuorumOf(old);
    long stamp = reached(old, Row.quorum(old), Mark.STAMP);
    if (setChange != null && !peers.rules().has(ClusterBug.ONLY_OLD_SET_ACKNOWLEDGES)) {
      quorum = Math.min(quorum, reached(next, Row.quorum(next), Mark.APPLIED));
      logged = Math.min(logged, onQuorumOf(next));
    }
    if (setChange != null && !peers.rules().has(ClusterBug.ONLY_OLD_SET_CONFIRMS)) {
      stamp = Math.min(stamp, reached(next, Row.quorum(next), Mark.STAMP));
    }
    confirmed = Math.max(confirmed, stamp);
    if (quorum < barrier) {
      if (!peers.rules().has(ClusterBug.NO_BARRIER)) {
        return;
      }
      quorum = barrier;
      logged = barrier;
    }
    state = state == State.RECOVERING ? State.SERVING : state;
    onQuorum = Math.max(onQuorum, quorum);
    if (Math.min(old.size(), next.size()) >= peers.rules().minCopies()) {
      onMinCopies = Math.max(onMinCopies, logged);
      long all = setChange == null ? onAllOf(old) : Math.min(onAllOf(old), onAllOf(next));
      onAll = Math.max(onAll, all);
    }
  }

  /** Returns the last version that a quorum of the set has logged. */
  long onQuorumOf(List<Member> set) {
    return reached(set, Row.quorum(set), Mark.LOGGED);
  }

  /** Returns the last version that all members of the set have logged. */
  long onAllOf(List<Member> set) {
    return reached(set, set.size(), Mark.LOGGED);
  }

  /** Returns the highest version, or stamp, that {@code count} members of the set have. */
  private long reached(List<Member> set, int count, Mark mark) {
    if (count == set.size()) { // The usual case, because a quorum of two members is both.
      long lowest = Long.MAX_VALUE;
      for (int i = 0; i < count; i++) {
        lowest = Math.min(lowest, progress(set.get(i), mark));
      }
      return lowest;
    }
    long best = 0;
    for (int i = 0; i < set.size(); i++) {
      long candidate = progress(set.get(i), mark);
      int having = 0;
      for (int j = 0; j < set.size() && candidate > best; j++) {
        having += progress(set.get(j), mark) >= candidate ? 1 : 0;
      }
      best = having >= count ? candidate : best;
    }
    return best;
  }

  /** This node always counts, because the reply to a write also waits for this node's own log. */
  private long progress(Member member, Mark mark) {
    if (member.run() == peers.self().run()) {
      return mark == Mark.STAMP ? stamps.last() : localReplica.last();
    }
    ReplicaProgress replica = replica(member);
    if (replica == null) {
      return 0;
    }
    return switch (mark) {
      case APPLIED -> replica.applied();
      case LOGGED -> replica.matched();
      case STAMP -> replica.confirmed();
    };
  }

  /** Verifies the invariants. Runs after each reconfiguration step, not for each request. */
  void check() {
    Checks.that(row.primary().equals(peers.self()), "a primary's row must name this node");
    Checks.that(
        onAll <= onMinCopies && onMinCopies <= onQuorum,
        "a stricter level cannot be ahead of a weaker one",
        onAll,
        onQuorum);
    Checks.that(
        (handover != null) == (state == State.HANDING_OVER || state == State.HANDED_OVER),
        "a primary has a successor exactly while it hands over");
    Checks.that(
        setChange == null || setChange.members().contains(peers.self()),
        "a primary cannot remove itself from the in-sync replica set");
    if (!isClosed()) {
      Checks.that(onQuorum <= last(), "a quorum cannot be ahead of the primary", onQuorum, last());
      Checks.that(
          (state == State.RECOVERING) == (onQuorum < barrier),
          "a primary is recovering exactly until its barrier is on a quorum");
      Checks.that(localReplica.isComplete(), "an open primary must have a complete replica");
      replicas.forEach(replica -> replica.check(last()));
    }
  }
}
