package dev.trimaran.raft.core.snapshot;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.progress.Progress;
import dev.trimaran.raft.core.role.Leader;
import dev.trimaran.raft.core.state.CoreState;
import org.jspecify.annotations.Nullable;

/**
 * The leader's side of InstallSnapshot (Raft paper, figure 13). Each follower has at most one chunk
 * in flight.
 */
public final class SnapshotSending {

  private SnapshotSending() {}

  public static void onChunkRead(CoreState state, Input.SnapshotChunkRead chunk) {
    Progress progress = progressIfSending(state, chunk.to(), chunk.meta().index());
    if (progress == null || progress.snapshotOffset() != chunk.offset()) {
      return;
    }
    var message =
        new Message.SnapshotChunk(
            state.term(), chunk.meta(), chunk.offset(), chunk.data(), chunk.last());
    state.out().send(chunk.to(), message);
  }

  /**
   * Restarts the transfer with the latest snapshot, because the snapshot that was being sent has
   * been deleted or cannot be read.
   */
  public static void onChunkFailed(CoreState state, Input.SnapshotChunkFailed failed) {
    Progress progress = progressIfSending(state, failed.to(), failed.snapshotIndex());
    if (progress != null) {
      progress.becomeSnapshot(state.log().snapshotIndex());
      readChunk(state, failed.to(), progress);
    }
  }

  /** Handles a response from the current term. */
  public static void onResponse(CoreState state, NodeId from, Message.SnapshotResponse response) {
    Leader leader = state.leaderState();
    Progress follower = leader == null ? null : leader.follower(from);
    if (follower == null) {
      return;
    }
    follower.markActive();
    Progress progress = progressIfSending(state, from, response.snapshotIndex());
    if (progress == null) {
      return;
    }
    if (response.installed()) {
      progress.recordAcknowledgment(response.snapshotIndex());
      progress.becomeProbe(progress.match() + 1);
    } else if (response.nextOffset() != progress.snapshotOffset()) {
      progress.snapshotOffset(response.nextOffset());
      readChunk(state, from, progress);
    }
  }

  private static @Nullable Progress progressIfSending(CoreState state, NodeId to, long index) {
    Leader leader = state.leaderState();
    Progress progress = leader == null ? null : leader.follower(to);
    return progress != null && progress.isSendingSnapshot(index) ? progress : null;
  }

  private static void readChunk(CoreState state, NodeId to, Progress progress) {
    int bytes = state.limits().snapshotChunkBytes();
    state
        .out()
        .emit(
            new Effect.ReadSnapshotChunk(
                to, progress.snapshotIndex(), progress.snapshotOffset(), bytes));
  }
}
