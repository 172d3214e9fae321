package dev.trimaran.raft.core.state;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.SnapshotMeta;
import org.jspecify.annotations.Nullable;

/**
 * The state of a snapshot that this node is receiving. Each transfer is tied to one leader and one
 * term, so the received file never mixes chunks from different leaders.
 */
public final class IncomingSnapshot {

  /** The steps from the first chunk to the installed snapshot. */
  public enum Phase {
    IDLE,
    /** The node is waiting for the next chunk. */
    WAITING,
    /** A chunk is being written to disk. */
    WRITING,
    /**
     * All chunks have been written. The node is waiting for the state machine to apply its pending
     * entries.
     */
    COMPLETE,
    /** The snapshot is being verified and restored. The log does not change in this phase. */
    INSTALLING
  }

  private Phase phase = Phase.IDLE;
  private @Nullable NodeId leader;
  private @Nullable SnapshotMeta meta;
  private long term;
  private long nextOffset;
  private boolean last;

  public Phase phase() {
    return phase;
  }

  public boolean isInstalling() {
    return phase == Phase.INSTALLING;
  }

  public @Nullable NodeId leader() {
    return leader;
  }

  public @Nullable SnapshotMeta meta() {
    return meta;
  }

  public long nextOffset() {
    return nextOffset;
  }

  public boolean isFor(NodeId from, long leaderTerm, SnapshotMeta snapshotMeta) {
    return phase != Phase.IDLE
        && from.equals(leader)
        && term == leaderTerm
        && snapshotMeta.equals(meta);
  }

  public void begin(NodeId from, long leaderTerm, SnapshotMeta snapshotMeta) {
    phase = Phase.WAITING;
    leader = from;
    term = leaderTerm;
    meta = snapshotMeta;
    nextOffset = 0;
    last = false;
  }

  public void startWriting(int length, boolean isLast) {
    phase = Phase.WRITING;
    nextOffset += length;
    last = isLast;
  }

  public void finishWriting() {
    phase = last ? Phase.COMPLETE : Phase.WAITING;
  }

  public void startInstalling() {
    phase = Phase.INSTALLING;
  }

  public void end() {
    phase = Phase.IDLE;
    meta = null;
    leader = null;
  }
}
