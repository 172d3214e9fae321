package dev.trimaran.raft.core.progress;

import dev.trimaran.base.Checks;
import dev.trimaran.raft.core.log.RaftLog;
import dev.trimaran.raft.core.model.ProgressState;
import dev.trimaran.raft.core.model.RaftLimits;

/**
 * The leader's replication state for one follower: {@code nextIndex} and {@code matchIndex} from
 * figure 2 of the Raft paper, and the requests in flight. Invariant: {@code 0 <= match < next}.
 *
 * <p>The leader starts by probing: it sends one request at a time until it finds the index at which
 * the two logs match. It then pipelines requests, which means that it sends more without waiting
 * for responses. See {@link ProgressState}.
 */
public final class Progress {

  private final Inflight inflight;
  private ProgressState state = ProgressState.PROBE;
  private long match;
  private long next;
  private boolean probeSent;
  private boolean emptyProbe;
  private boolean stalled;
  private boolean active;
  private long matchAtHeartbeat = -1;
  private long commitSent;
  private long snapshotIndex;
  private long snapshotOffset;
  private int snapshotTicks;

  /**
   * The first index of the entries that are being read from disk for this follower, or 0 if no read
   * is in progress.
   */
  private long diskReadIndex;

  /** Index of the last entry that was read from the disk and sent. */
  private long fetchedIndex = -1;

  private long fetchedTerm;

  /** Ticks since the last response; the maximum if there was none on the current connection. */
  private int silentTicks = Integer.MAX_VALUE;

  /** The index of the follower's barrier until it confirms that it has rejoined, otherwise 0. */
  private long rejoinBarrier;

  public Progress(long next, RaftLimits limits) {
    this.next = next;
    inflight = new Inflight(limits.maxInflightMessages(), limits.maxInflightBytes());
  }

  public ProgressState state() {
    return state;
  }

  /** Returns the highest index known to be durable on the follower. */
  public long match() {
    return match;
  }

  /** Returns the index of the next entry to send. */
  public long next() {
    return next;
  }

  /** Returns whether more entries may be sent now. */
  public boolean isReady() {
    return switch (state) {
      case PROBE -> !probeSent;
      case REPLICATE -> !inflight.isFull();
      case SNAPSHOT -> false;
    };
  }

  /** Records that a request with entries up to {@code lastIndex} was sent. */
  public void recordSent(long lastIndex, long bytes) {
    switch (state) {
      case PROBE -> probeSent = true;
      case REPLICATE -> {
        if (lastIndex >= next) {
          inflight.add(lastIndex, bytes);
          next = lastIndex + 1;
        }
      }
      case SNAPSHOT -> Checks.that(false, "entries must not be sent during a snapshot transfer");
    }
  }

  /**
   * Records that the follower has stored the leader's log up to {@code index}, and returns whether
   * the match index advanced.
   */
  public boolean recordAcknowledgment(long index) {
    inflight.freeUpTo(index);
    boolean advanced = index > match;
    match = Math.max(match, index);
    if (state == ProgressState.PROBE && index >= next - 1) {
      state = ProgressState.REPLICATE;
      probeSent = false;
    }
    next = Math.max(next, match + 1);
    return advanced;
  }

  /**
   * Records that the follower rejected a request, and moves {@code next} back.
   *
   * @param prevIndex the {@code prevIndex} of the rejected request
   * @param lastPossibleMatch the largest index at which the logs may match
   * @return false if the rejection is stale and was ignored
   */
  public boolean recordRejection(long prevIndex, long lastPossibleMatch) {
    if (state == ProgressState.SNAPSHOT || prevIndex <= match) {
      return false;
    }
    if (state == ProgressState.PROBE && prevIndex != next - 1) {
      return false;
    }
    becomeProbe(Math.min(prevIndex, lastPossibleMatch + 1));
    return true;
  }

  /**
   * Switches to probing, starting at {@code from} or just after the match index, whichever is
   * later.
   */
  public void becomeProbe(long from) {
    state = ProgressState.PROBE;
    next = Math.max(from, match + 1);
    probeSent = false;
    emptyProbe = false;
    stalled = false;
    diskReadIndex = 0;
    inflight.clear();
  }

  /**
   * Returns whether the leader should read another batch of entries from disk for this follower. It
   * should if no other read is in progress and at most one request is unacknowledged.
   *
   * <p>Allowing one unacknowledged request keeps a lagging follower busy while the next batch is
   * read. Allowing no more than one ensures that other messages to the follower, such as
   * heartbeats, wait behind at most two batches.
   */
  public boolean canReadFromDisk() {
    return diskReadIndex == 0 && isReady() && inflight.count() <= 1;
  }

  /** Records that a disk read starting at {@code next} has been requested. */
  public void startDiskRead() {
    diskReadIndex = next;
  }

  /**
   * Records that the disk read starting at {@code from} has finished, and returns whether its
   * entries are still needed.
   */
  public boolean finishDiskRead(long from) {
    boolean stillNeeded = diskReadIndex == from && next == from && isReady();
    if (diskReadIndex == from) {
      diskReadIndex = 0;
    }
    return stillNeeded;
  }

  /** Records the last entry that was read from disk and sent. */
  public void recordSentFromDisk(long index, long term) {
    fetchedIndex = index;
    fetchedTerm = term;
  }

  /**
   * Returns the term of the entry at {@code index} if it is the last entry that was read from disk.
   * Otherwise returns {@link RaftLog#UNKNOWN_TERM}.
   */
  public long fetchedTerm(long index) {
    return index == fetchedIndex ? fetchedTerm : RaftLog.UNKNOWN_TERM;
  }

  /** Records a failed disk read. The leader retries after the next heartbeat. */
  public void onDiskReadFailed(long from) {
    if (finishDiskRead(from)) {
      becomeProbe(next);
      probeSent = true;
    }
  }

  /**
   * Records that the connection to the follower was lost, along with any requests in flight. The
   * leader starts probing at the next heartbeat.
   */
  public void connectionLost() {
    silentTicks = Integer.MAX_VALUE;
    if (state == ProgressState.REPLICATE) {
      becomeProbe(match + 1);
      probeSent = true;
      emptyProbe = true;
    }
  }

  /**
   * Checks for lost requests. This method is called once per heartbeat interval.
   *
   * <p>If the last probe is still unanswered, it will be repeated without entries, so that no
   * bandwidth is wasted on a follower that is down. If requests are in flight but the match index
   * has not advanced since the previous call, the pipeline is marked as stalled.
   */
  public void heartbeatTick() {
    emptyProbe = probeSent;
    probeSent = false;
    stalled = !inflight.isEmpty() && match == matchAtHeartbeat;
    matchAtHeartbeat = match;
  }

  /**
   * Returns whether the pipeline is stalled. If so, the next heartbeat should check whether
   * requests were lost.
   */
  public boolean isStalled() {
    return state == ProgressState.REPLICATE && stalled;
  }

  /** Returns whether the next probe should be sent without entries. */
  public boolean isEmptyProbe() {
    return state == ProgressState.PROBE && emptyProbe;
  }

  /** Returns the highest commit index that has been sent to the follower. */
  public long commitSent() {
    return commitSent;
  }

  public void commitSent(long index) {
    commitSent = Math.max(commitSent, index);
  }

  /** Returns whether the follower has responded since the last call to {@link #clearActive}. */
  public boolean isActive() {
    return active;
  }

  public void markActive() {
    active = true;
    silentTicks = 0;
  }

  /** Counts one tick toward {@link #hasRespondedWithin}. */
  public void tickSilence() {
    if (silentTicks < Integer.MAX_VALUE) {
      silentTicks++;
    }
  }

  public boolean hasRespondedWithin(int ticks) {
    return silentTicks < ticks;
  }

  /** Records that the follower does not vote until it has stored the entry at {@code barrier}. */
  public void startRejoin(long barrier) {
    rejoinBarrier = barrier;
  }

  /** Returns whether the follower has begun to rejoin and has not yet confirmed the end. */
  public boolean isRejoining() {
    return rejoinBarrier != 0;
  }

  /** Returns whether a rejoining follower has stored its barrier and was sent its commit. */
  public boolean mayHaveRejoined() {
    return isRejoining() && match >= rejoinBarrier && commitSent >= rejoinBarrier;
  }

  public void finishRejoin() {
    rejoinBarrier = 0;
  }

  public void clearActive() {
    active = false;
  }

  public void becomeSnapshot(long index) {
    state = ProgressState.SNAPSHOT;
    inflight.clear();
    snapshotIndex = index;
    snapshotOffset = 0;
    snapshotTicks = 0;
  }

  public boolean isSendingSnapshot(long index) {
    return state == ProgressState.SNAPSHOT && snapshotIndex == index;
  }

  public long snapshotIndex() {
    return snapshotIndex;
  }

  /** Returns the offset of the snapshot chunk in flight. */
  public long snapshotOffset() {
    return snapshotOffset;
  }

  /** Sets the offset of the chunk that the follower expects next. */
  public void snapshotOffset(long offset) {
    snapshotOffset = offset;
    snapshotTicks = 0;
  }

  /** Counts one tick and returns true if the snapshot chunk in flight has timed out. */
  public boolean snapshotTick(int timeout) {
    if (state != ProgressState.SNAPSHOT || ++snapshotTicks < timeout) {
      return false;
    }
    snapshotTicks = 0;
    return true;
  }

  /** Checks the invariant. Called after every input. */
  public void check() {
    Checks.that(0 <= match, "0 <= match", 0, match);
    Checks.that(match < next, "match < next", match, next);
  }
}
