package dev.trimaran.cache.cluster.replication;

import dev.trimaran.base.Checks;
import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.cluster.model.Acknowledgement;
import org.jspecify.annotations.Nullable;

/**
 * The state of this node's replica of one shard. The primary has a replica too.
 *
 * <pre>{@code
 *              Compare               Begin               End
 * INCOMPLETE ----------> COMPARING ---------> RESYNCING -----> COMPLETE
 *     ^                      |                    |             |    ^
 *     +------interrupt-------+------interrupt-----+     Compare |    | interrupt
 *     |                                           ^             v    |
 *     +--- Drop, from any state                   +--Begin-- COMPARING_COMPLETE
 * }</pre>
 *
 * <p>Only completeness and the last version are stored on disk, so a restart is an interruption.
 */
public final class Replica {

  private enum State {
    /** Entries may be missing or outdated. The next resync keeps those that are current. */
    INCOMPLETE,
    /** Computes the checksums for a resync, and accepts no units because they would change them. */
    COMPARING,
    /** Like {@link #COMPARING}, but the replica is still complete as of its last version. */
    COMPARING_COMPLETE,
    /** Accepts entries and units. */
    RESYNCING,
    /** Has every entry as it was at the last version, and accepts units. */
    COMPLETE
  }

  private final int shard;
  private State state = State.INCOMPLETE;

  /** The version of the last unit, or 0 if there is none. */
  private long last;

  /** The earliest epoch from which the replica accepts anything: {@code epoch <= promised}. */
  private int promised;

  /** The primary that probed the replica last, and its epoch. Null if this node is the primary. */
  private @Nullable Peer primary;

  private int epoch;

  /** When the last probe arrived, its stamp, and whether the replica was as it expected. */
  private long probedMs;

  private long stamp;
  private boolean agrees;

  /** Set exactly in the two comparing states. */
  private @Nullable RangeChecksums checksums;

  /** While resyncing, the version at which the resync started: {@code resyncStart <= last}. */
  private long resyncStart;

  Replica(int shard) {
    this.shard = shard;
  }

  /** Returns the replica of one of the shards into which this replica's entries are divided. */
  Replica part(int number) {
    Replica part = new Replica(number);
    part.last = last;
    part.promised = promised;
    part.enter(isComplete() ? State.COMPLETE : State.INCOMPLETE);
    return part;
  }

  public int shard() {
    return shard;
  }

  public long last() {
    return last;
  }

  public boolean isComplete() {
    return state == State.COMPLETE || state == State.COMPARING_COMPLETE;
  }

  boolean isResyncing() {
    return state == State.RESYNCING;
  }

  boolean acceptsUnits() {
    return state == State.COMPLETE || state == State.RESYNCING;
  }

  // Epochs and probes.

  int epoch() {
    return epoch;
  }

  int promised() {
    return promised;
  }

  @Nullable Peer primary() {
    return primary;
  }

  long probedMs() {
    return probedMs;
  }

  /** Promises to accept nothing from epochs before {@code first}. */
  void promise(int first) {
    promised = Math.max(promised, first);
  }

  /** Follows the primary of a new epoch. */
  void follow(Peer peer, int newEpoch) {
    primary = peer;
    epoch = newEpoch;
    promise(newEpoch);
    interrupt();
  }

  /** Stops following another node, because this node is the primary now. */
  void becomePrimary() {
    primary = null;
    interrupt();
  }

  /** Records a probe, and whether the replica is in the state that {@code token} describes. */
  void probed(long probeStamp, long token, long nowMs) {
    if (token == ReplicaProgress.NO_TOKEN) {
      interrupt();
    }
    agrees = token < 0 ? isComparing(token) : acceptsUnits() && last == token;
    stamp = probeStamp;
    probedMs = nowMs;
  }

  Acknowledgement acknowledgement() {
    return new Acknowledgement(shard, epoch, promised, last, isComplete(), stamp, agrees);
  }

  // Versions and resyncs.

  /** Records that the unit with this version has been applied. */
  void advanceTo(long version) {
    last = version;
  }

  @Nullable RangeChecksums checksums() {
    return checksums;
  }

  boolean isComparing(long token) {
    return checksums != null && checksums.token() == token;
  }

  void startComparing(RangeChecksums next) {
    checksums = next;
    enter(isComplete() ? State.COMPARING_COMPLETE : State.COMPARING);
  }

  /** Makes the replica incomplete. The next unit must follow {@code version}. */
  void restartAt(long version) {
    last = version;
    checksums = null;
    enter(State.INCOMPLETE);
  }

  void startResync() {
    Checks.that(state == State.INCOMPLETE, "a resync starts after the replica has been restarted");
    resyncStart = last;
    enter(State.RESYNCING);
  }

  /** Returns whether an entry with this version was written by a unit of the current resync. */
  boolean isWrittenDuringResync(long version) {
    return version > resyncStart && version <= last;
  }

  void markComplete() {
    checksums = null;
    enter(State.COMPLETE);
  }

  /** Abandons a comparison or a resync. The checksums of the next one show what has arrived. */
  void interrupt() {
    checksums = null;
    enter(isComplete() ? State.COMPLETE : State.INCOMPLETE);
  }

  private void enter(State next) {
    state = next;
    check();
  }

  private void check() {
    boolean isComparing = state == State.COMPARING || state == State.COMPARING_COMPLETE;
    Checks.that(isComparing == (checksums != null), "checksums exist exactly while comparing");
    Checks.that(epoch <= promised, "a replica has promised the epoch that it follows");
    Checks.that(
        primary != null || !(isComparing || isResyncing()), "only a primary starts a resync");
    Checks.that(!isResyncing() || resyncStart <= last, "a resync never goes back");
  }
}
