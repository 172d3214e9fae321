package dev.trimaran.learn.adapter;

import dev.trimaran.base.NodeId;
import dev.trimaran.learn.parts.Chunk;
import dev.trimaran.learn.parts.Snapshots;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.SnapshotMeta;
import org.jspecify.annotations.Nullable;

/**
 * The follower's side of InstallSnapshot (Raft paper, figure 13). {@link Snapshots} makes the
 * decisions, and this class waits for the disk. The learner's Raft never sees snapshot chunks, and
 * receives a heartbeat in place of each chunk.
 */
final class SnapshotInstall {

  private enum Phase {
    WRITING,
    COMPLETE,
    INSTALLING
  }

  /** An accepted chunk that has not been answered yet. Further chunks are dropped meanwhile. */
  private record Pending(NodeId leader, Message.SnapshotChunk chunk, Phase phase) {}

  private final LabNode node;
  private @Nullable Pending pending;

  SnapshotInstall(LabNode node) {
    this.node = node;
  }

  /**
   * Returns whether a snapshot is being installed. During that time, the log must not change and
   * nothing is applied.
   */
  boolean isInstalling() {
    return pending != null && pending.phase() == Phase.INSTALLING;
  }

  /** Handles a chunk from the leader of the current term. */
  void received(NodeId from, Message.SnapshotChunk chunk) {
    SnapshotMeta meta = chunk.meta();
    if (pending != null) {
      return;
    }
    if (node.snapshots.alreadyHas(meta.index(), meta.term())) {
      node.stored.commitTo(meta.index());
      reply(from, chunk, true);
    } else if (node.snapshots.accept(
        new Chunk(chunk.term(), meta.index(), chunk.offset(), chunk.data().length))) {
      pending = new Pending(from, chunk, Phase.WRITING);
      node.emit(new Effect.WriteSnapshotChunk(meta, chunk.offset(), chunk.data()));
    } else {
      reply(from, chunk, false);
    }
  }

  void written(Input.SnapshotChunkWritten written) {
    Pending write = pending;
    if (write == null || write.chunk().meta().index() != written.snapshotIndex()) {
      return;
    }
    if (write.chunk().last()) {
      pending = new Pending(write.leader(), write.chunk(), Phase.COMPLETE);
    } else {
      pending = null;
      reply(write.leader(), write.chunk(), false);
    }
  }

  /**
   * Installs a fully received snapshot once the state machine is idle. The snapshot is discarded if
   * the term has changed.
   */
  void flush(long currentTerm) {
    Pending file = pending;
    if (file == null || file.phase() != Phase.COMPLETE) {
      return;
    }
    SnapshotMeta meta = file.chunk().meta();
    if (currentTerm != file.chunk().term()
        || node.snapshots.alreadyHas(meta.index(), meta.term())) {
      pending = null;
    } else if (!node.stored.isApplying()) {
      pending = new Pending(file.leader(), file.chunk(), Phase.INSTALLING);
      node.emit(new Effect.InstallSnapshot(meta));
    }
  }

  void installed(SnapshotMeta meta) {
    Pending file = pending;
    pending = null;
    node.stored.reset(meta);
    node.quorums.reset(meta.configuration());
    if (file != null) {
      reply(file.leader(), file.chunk(), true);
    }
  }

  private void reply(NodeId leader, Message.SnapshotChunk chunk, boolean installed) {
    long offset = installed ? 0 : node.snapshots.nextOffset();
    node.sendDurable(
        leader,
        new Message.SnapshotResponse(chunk.term(), chunk.meta().index(), offset, installed));
  }
}
