package dev.trimaran.learn.adapter;

import dev.trimaran.base.NodeId;
import dev.trimaran.learn.raft.AppendEntries;
import dev.trimaran.learn.raft.AppendReply;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Entry;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Brings followers up to date in two cases that the learner's code does not handle, because figure
 * 2 of the Raft paper does not cover them.
 *
 * <p>If a follower needs entries that have been compacted, this class sends the snapshot (section
 * 7).
 *
 * <p>If a follower has lost its data, this class sends the log again. The learner's code cannot do
 * so, because its matchIndex never decreases. This class also appends a new log entry, called a
 * <em>barrier</em>. Until the barrier is committed and the follower has stored it, the follower's
 * replies are hidden from the learner's code and do not count toward a majority. See {@link
 * dev.trimaran.raft.core.replication.Rejoin}.
 */
final class CatchUp {

  private static final class Transfer {
    long index;
    long offset;
    int ticks;
  }

  private static final class Rejoining {
    long barrier;
    long next;
  }

  private final LabNode node;
  private final Map<NodeId, Transfer> transfers = new TreeMap<>();
  private final Map<NodeId, Rejoining> rejoining = new TreeMap<>();

  CatchUp(LabNode node) {
    this.node = node;
  }

  /** Resets all state when leadership changes. */
  void clear() {
    transfers.clear();
    rejoining.clear();
  }

  /** Returns whether this follower's replies count toward a majority. */
  boolean countsTowardMajority(NodeId follower) {
    return !rejoining.containsKey(follower);
  }

  void send(NodeId to, AppendEntries original) {
    Rejoining voter = rejoining.get(to);
    AppendEntries request = voter == null ? original : from(voter.next, original.term());
    if (request.prevLogIndex() >= 0 && node.snapshots.mustSendSnapshot(request.prevLogIndex())) {
      if (!transfers.containsKey(to)) {
        startTransfer(to);
      }
      heartbeat(to, request.term());
      return;
    }
    node.sendDurable(
        to,
        new Message.AppendRequest(
            request.term(),
            request.prevLogIndex(),
            request.prevLogTerm(),
            request.entries(),
            request.leaderCommit(),
            node.readRound));
  }

  /**
   * Sends an empty AppendEntries request. Its previous index is 0, so it passes the consistency
   * check on every follower.
   */
  void heartbeat(NodeId to, long term) {
    node.sendDurable(to, new Message.AppendRequest(term, 0, 0, List.of(), 0, node.readRound));
  }

  private AppendEntries from(long next, long term) {
    LabLog log = node.log();
    return new AppendEntries(
        term, next - 1, log.termAt(next - 1), log.entriesFrom(next), log.commitIndex());
  }

  /**
   * Handles a follower's reply that carries the leader's current term, and returns whether to pass
   * the reply on to the learner's code.
   */
  boolean shouldDeliver(NodeId from, AppendReply reply) {
    if (transfers.containsKey(from)) {
      if (!reply.success() || reply.index() < node.log().base()) {
        return false;
      }
      transfers.remove(from);
    }
    Rejoining voter = rejoining.get(from);
    if (voter == null) {
      return true;
    }
    if (reply.success() && Math.min(reply.index(), node.log().commitIndex()) >= voter.barrier) {
      rejoining.remove(from);
      return true;
    }
    long next = Math.min(reply.index(), node.log().lastIndex()) + 1;
    if (reply.success() ? next > voter.next : next < voter.next) {
      voter.next = next;
      send(from, from(next, reply.term()));
    }
    return false;
  }

  /**
   * Handles a rejoin request from a follower that has lost its data. Returns whether a new barrier
   * entry was appended.
   */
  boolean rejoin(NodeId from, long term) {
    Rejoining voter = rejoining.computeIfAbsent(from, _ -> new Rejoining());
    boolean needsNewBarrier = voter.barrier <= node.log().commitIndex();
    if (needsNewBarrier) {
      voter.barrier = node.log().lastIndex() + 1;
      node.log().append(Entry.noop(voter.barrier, term));
    }
    voter.next = voter.barrier;
    transfers.remove(from);
    node.sendNow(from, new Message.RejoinResponse(term, voter.barrier));
    return needsNewBarrier;
  }

  /** Starts to send the latest snapshot. */
  private void startTransfer(NodeId to) {
    var transfer = new Transfer();
    transfer.index = node.stored.snapshotIndex();
    transfers.put(to, transfer);
    read(to, transfer);
  }

  private void read(NodeId to, Transfer transfer) {
    transfer.ticks = 0;
    int bytes = node.limits.snapshotChunkBytes();
    node.emit(new Effect.ReadSnapshotChunk(to, transfer.index, transfer.offset, bytes));
  }

  /** Resends a chunk whose reply is overdue. */
  void tick() {
    transfers.forEach((to, transfer) -> {
      if (++transfer.ticks >= 4 * node.limits.heartbeatTicks()) {
        read(to, transfer);
      }
    });
  }

  void chunkRead(Input.SnapshotChunkRead chunk, long term) {
    Transfer transfer = transfer(chunk.to(), chunk.meta().index());
    if (transfer != null && transfer.offset == chunk.offset()) {
      node.sendNow(
          chunk.to(),
          new Message.SnapshotChunk(
              term, chunk.meta(), chunk.offset(), chunk.data(), chunk.last()));
    }
  }

  void chunkFailed(Input.SnapshotChunkFailed failed) {
    if (transfer(failed.to(), failed.snapshotIndex()) != null) {
      startTransfer(failed.to());
    }
  }

  /** Handles the reply to a chunk, and returns whether the follower has installed the snapshot. */
  boolean onSnapshotResponse(NodeId from, Message.SnapshotResponse response) {
    Transfer transfer = transfer(from, response.snapshotIndex());
    if (transfer == null) {
      return false;
    }
    if (response.installed()) {
      transfers.remove(from);
    } else if (response.nextOffset() != transfer.offset) {
      transfer.offset = response.nextOffset();
      read(from, transfer);
    }
    return response.installed();
  }

  private @Nullable Transfer transfer(NodeId to, long index) {
    Transfer transfer = transfers.get(to);
    return transfer != null && transfer.index == index ? transfer : null;
  }
}
