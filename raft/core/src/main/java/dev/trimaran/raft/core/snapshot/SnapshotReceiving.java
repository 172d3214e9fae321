package dev.trimaran.raft.core.snapshot;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.log.RaftLog;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.core.state.CoreState;
import dev.trimaran.raft.core.state.IncomingSnapshot;

/** The follower's side of InstallSnapshot (Raft paper, figure 13). */
public final class SnapshotReceiving {

  private SnapshotReceiving() {}

  /** Handles a chunk from the leader of the current term. */
  public static void onChunk(CoreState state, NodeId from, Message.SnapshotChunk chunk) {
    IncomingSnapshot incomingSnapshot = state.incomingSnapshot();
    SnapshotMeta meta = chunk.meta();
    if (incomingSnapshot.isInstalling() || state.log().isKept()) {
      // Ignore the chunk. If a snapshot is being installed, the leader gets a response when the
      // installation finishes. If the log is configured never to be compacted, a snapshot must not
      // replace it.
      return;
    }
    if (isInLog(state, meta)) {
      incomingSnapshot.end();
      state.log().commitTo(Math.max(state.log().knownCommit(), meta.index()));
      state.sendWhenDurable(from, response(state, meta.index(), 0, true));
      return;
    }
    if (!incomingSnapshot.isFor(from, state.term(), meta)) {
      incomingSnapshot.begin(from, state.term(), meta);
    }
    if (incomingSnapshot.phase() != IncomingSnapshot.Phase.WAITING) {
      return; // the previous chunk is still being handled and will be answered
    }
    if (chunk.offset() != incomingSnapshot.nextOffset()) {
      state.sendWhenTermDurable(
          from, response(state, meta.index(), incomingSnapshot.nextOffset(), false));
      return;
    }
    incomingSnapshot.startWriting(chunk.data().length, chunk.last());
    state.out().emit(new Effect.WriteSnapshotChunk(meta, chunk.offset(), chunk.data()));
  }

  /**
   * Returns whether the log already contains every entry that the snapshot covers, which makes the
   * snapshot unnecessary.
   */
  private static boolean isInLog(CoreState state, SnapshotMeta meta) {
    RaftLog log = state.log();
    return meta.index() <= log.knownCommit()
        || (meta.index() <= log.lastIndex() && log.matches(meta.index(), meta.term()));
  }

  public static void onChunkWritten(CoreState state, Input.SnapshotChunkWritten written) {
    IncomingSnapshot incomingSnapshot = state.incomingSnapshot();
    SnapshotMeta meta = incomingSnapshot.meta();
    if (meta == null) {
      return;
    }
    boolean isExpectedChunk =
        incomingSnapshot.phase() == IncomingSnapshot.Phase.WRITING
            && meta.index() == written.snapshotIndex()
            && incomingSnapshot.nextOffset() == written.nextOffset();
    if (!isExpectedChunk) {
      return;
    }
    incomingSnapshot.finishWriting();
    NodeId leader = incomingSnapshot.leader();
    if (incomingSnapshot.phase() == IncomingSnapshot.Phase.WAITING && leader != null) {
      state.sendWhenTermDurable(
          leader, response(state, meta.index(), incomingSnapshot.nextOffset(), false));
    }
  }

  /**
   * Installs a completely received snapshot once the state machine has applied all pending entries.
   * Called after each input has been handled.
   */
  public static void flush(CoreState state) {
    IncomingSnapshot incomingSnapshot = state.incomingSnapshot();
    SnapshotMeta meta = incomingSnapshot.meta();
    if (incomingSnapshot.phase() != IncomingSnapshot.Phase.COMPLETE
        || meta == null
        || state.log().isApplying()) {
      return;
    }
    if (isInLog(state, meta)) {
      incomingSnapshot.end(); // the log has caught up, so the snapshot is not needed
      return;
    }
    incomingSnapshot.startInstalling();
    state.out().emit(new Effect.InstallSnapshot(meta));
  }

  /**
   * Resets the log and adopts the snapshot's configuration. Called after the state machine has been
   * restored from the snapshot.
   */
  public static void installed(CoreState state, SnapshotMeta meta) {
    IncomingSnapshot incomingSnapshot = state.incomingSnapshot();
    Checks.that(
        incomingSnapshot.isInstalling() && meta.equals(incomingSnapshot.meta()),
        "an installed snapshot must have been requested by the core");
    NodeId leader = incomingSnapshot.leader();
    incomingSnapshot.end();
    state.resetTo(meta);
    if (leader != null) {
      state.sendWhenTermDurable(leader, response(state, meta.index(), 0, true));
    }
  }

  private static Message.SnapshotResponse response(
      CoreState state, long index, long nextOffset, boolean installed) {
    return new Message.SnapshotResponse(state.term(), index, nextOffset, installed);
  }
}
