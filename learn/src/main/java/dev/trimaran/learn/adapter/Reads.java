package dev.trimaran.learn.adapter;

import dev.trimaran.base.NodeId;
import dev.trimaran.learn.raft.Status;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Refusal;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.role.ForwardedReads;
import dev.trimaran.raft.core.role.ReadRounds;
import java.util.List;

/**
 * Serves linearizable reads with a read index (Raft dissertation, section 6.4), on leaders and
 * followers.
 */
final class Reads {

  private final LabNode node;
  private final ForwardedReads forwarded = new ForwardedReads();
  private long context;

  Reads(LabNode node) {
    this.node = node;
    // Start at a random value, so that a reply to a request from before a restart cannot match a
    // new request.
    context = node.randomness.nextLong();
  }

  void onReadRequested(long id, Status status) {
    if (status.role() == Role.LEADER) {
      node.rounds.add(new ReadRounds.Read(node.self(), id));
    } else if (status.leader() != null) {
      forwarded.add(id);
    } else {
      reject(List.of(id));
    }
  }

  void onReadIndexRequest(NodeId from, long id, Status status) {
    var read = new ReadRounds.Read(from, id);
    if (status.role() == Role.LEADER) {
      node.rounds.add(read);
    } else {
      answer(List.of(read), -1);
    }
  }

  void onReadIndexResponse(Message.ReadIndexResponse answer) {
    if (forwarded.isForwarded(answer.context())) {
      forwarded.takeForwarded().forEach(id -> completeLocalRead(id, answer.index()));
    }
  }

  /**
   * Records that a follower has acknowledged a heartbeat. {@code echo} identifies the round of
   * heartbeats that it acknowledged.
   */
  void onHeartbeatAcknowledged(NodeId from, long echo) {
    if (node.rounds.recordEcho(from, echo)) {
      confirm();
    }
  }

  private void confirm() {
    long echoes =
        node.peers().stream()
            .filter(node.rounds::hasEchoed)
            .filter(node.catchUp::countsTowardMajority)
            .count();
    if (echoes + 1 >= node.majority()) {
      answer(node.rounds.takeRound(), node.rounds.index());
    }
  }

  void tick() {
    if (forwarded.tick(node.electionTicks())) {
      reject(forwarded.takeForwarded());
    }
  }

  /** Rejects all pending reads after a change of role, term or leader. */
  void rejectAll() {
    reject(forwarded.takeAll());
    answer(node.rounds.takeAll(), -1);
  }

  /**
   * Starts processing the queued reads. A leader sends a round of heartbeats to confirm that it is
   * still the leader. A follower forwards the reads to the leader.
   */
  void flush(Status status) {
    NodeId leader = status.leader();
    if (status.role() == Role.LEADER && node.rounds.canStart()) {
      long commit = node.log().commitIndex();
      if (node.log().termAt(commit) == status.term()) {
        node.rounds.start(commit);
        node.peers().forEach(peer -> node.catchUp.heartbeat(peer, status.term()));
        confirm();
      }
    } else if (leader != null && forwarded.canForward()) {
      forwarded.forward(++context);
      node.sendNow(leader, new Message.ReadIndexRequest(status.term(), context));
    }
  }

  private void reject(List<Long> ids) {
    ids.forEach(id -> completeLocalRead(id, -1));
  }

  private void answer(List<ReadRounds.Read> reads, long index) {
    for (ReadRounds.Read read : reads) {
      if (read.origin().equals(node.self())) {
        completeLocalRead(read.id(), index);
      } else {
        node.sendNow(
            read.origin(), new Message.ReadIndexResponse(node.savedTerm(), read.id(), index));
      }
    }
  }

  private void completeLocalRead(long id, long index) {
    node.emit(
        index < 0
            ? new Effect.ReadRefused(id, Refusal.NO_LEADER)
            : new Effect.ReadReady(id, index));
  }
}
