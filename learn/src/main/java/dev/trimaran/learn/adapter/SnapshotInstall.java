package dev.trimaran.learn.adapter;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.SnapshotMeta;
import dev.trimaran.raft.core.state.IncomingSnapshot;

/**
 * The follower's side of InstallSnapshot (Raft paper, figure 13). The learner's code never sees
 * snapshot chunks, and receives a heartbeat in place of each chunk.
 */
final class SnapshotInstall {

  private final LabNode node;
  private final IncomingSnapshot incoming = new IncomingSnapshot();
  private long term;

  SnapshotInstall(LabNode node) {
    this.node = node;
  }

  /**
   * Returns whether a snapshot is being installed. During that time, the log must not change and
   * nothing is applied.
   */
  boolean isInstalling() {
    return incoming.isInstalling();
  }

  /** Handles a chunk from the leader of the current term. */
  void received(NodeId from, Message.SnapshotChunk chunk) {
    SnapshotMeta meta = chunk.meta();
    if (isInstalling()) {
      return;
    }
    term = chunk.term();
    if (isAlreadyInLog(meta)) {
      incoming.end();
      node.stored.commitTo(meta.index());
      reply(from, meta, true);
      return;
    }
    if (!incoming.isFor(from, term, meta)) {
      incoming.begin(from, term, meta);
    }
    if (incoming.phase() != IncomingSnapshot.Phase.WAITING) {
      return;
    }
    if (chunk.offset() == incoming.nextOffset()) {
      incoming.startWriting(chunk.data().length, chunk.last());
      node.emit(new Effect.WriteSnapshotChunk(meta, chunk.offset(), chunk.data()));
    } else {
      reply(from, meta, false);
    }
  }

  void written(Input.SnapshotChunkWritten written) {
    SnapshotMeta meta = incoming.meta();
    NodeId leader = incoming.leader();
    if (meta == null
        || leader == null
        || incoming.phase() != IncomingSnapshot.Phase.WRITING
        || meta.index() != written.snapshotIndex()
        || incoming.nextOffset() != written.nextOffset()) {
      return;
    }
    incoming.finishWriting();
    if (incoming.phase() == IncomingSnapshot.Phase.WAITING) {
      reply(leader, meta, false);
    }
  }

  /**
   * Installs a fully received snapshot once the state machine is idle. The snapshot is discarded if
   * the term has changed.
   */
  void flush(long currentTerm) {
    SnapshotMeta meta = incoming.meta();
    if (meta == null || incoming.phase() != IncomingSnapshot.Phase.COMPLETE) {
      return;
    }
    if (currentTerm != term || isAlreadyInLog(meta)) {
      incoming.end();
    } else if (!node.stored.isApplying()) {
      incoming.startInstalling();
      node.emit(new Effect.InstallSnapshot(meta));
    }
  }

  void installed(SnapshotMeta meta) {
    NodeId leader = incoming.leader();
    incoming.end();
    node.stored.reset(meta);
    if (leader != null) {
      reply(leader, meta, true);
    }
  }

  private boolean isAlreadyInLog(SnapshotMeta meta) {
    return meta.index() <= node.stored.knownCommit()
        || node.stored.matches(meta.index(), meta.term());
  }

  private void reply(NodeId leader, SnapshotMeta meta, boolean installed) {
    long offset = installed ? 0 : incoming.nextOffset();
    node.sendDurable(leader, new Message.SnapshotResponse(term, meta.index(), offset, installed));
  }
}
