package dev.trimaran.learn.adapter;

import dev.trimaran.base.NodeId;
import dev.trimaran.learn.parts.ReadLeader;
import dev.trimaran.learn.parts.Reads;
import dev.trimaran.learn.raft.Status;
import dev.trimaran.raft.core.model.Effect;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.Refusal;
import dev.trimaran.raft.core.model.Role;
import dev.trimaran.raft.core.role.ForwardedReads;
import dev.trimaran.raft.core.role.ReadRounds;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Routes linearizable reads (Raft dissertation, section 6.4). A follower forwards its reads to the
 * leader, and the leader passes all reads to a {@link Reads} instance.
 */
final class ReadRequests implements ReadLeader {

  private final LabNode node;
  private final Function<ReadLeader, Reads> factory;
  private final ForwardedReads forwarded = new ForwardedReads();
  private final Map<Long, ReadRounds.Read> waiting = new LinkedHashMap<>();

  /** The instance for the current term of leadership, or null until its first read arrives. */
  private @Nullable Reads reads;

  private long context;
  private long lastId;
  private long reportedCommit;

  ReadRequests(LabNode node, Function<ReadLeader, Reads> factory) {
    this.node = node;
    this.factory = factory;
    // Start at a random value, so that a reply to a request from before a restart cannot match a
    // new request.
    context = node.randomness.nextLong();
  }

  void onReadRequested(long id, Status status) {
    if (status.role() == Role.LEADER) {
      add(new ReadRounds.Read(node.self(), id));
    } else if (status.leader() != null) {
      forwarded.add(id);
    } else {
      reject(List.of(id));
    }
  }

  void onReadIndexRequest(NodeId from, long id, Status status) {
    var read = new ReadRounds.Read(from, id);
    if (status.role() == Role.LEADER) {
      add(read);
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
    if (reads != null && node.catchUp.countsTowardMajority(from)) {
      reads.onHeartbeatReply(from, echo);
    }
  }

  private void add(ReadRounds.Read read) {
    if (reads == null) {
      reads = factory.apply(this);
    }
    waiting.put(++lastId, read);
    reads.onRead(lastId);
  }

  @Override
  public NodeId self() {
    return node.self();
  }

  @Override
  public long term() {
    return node.savedTerm();
  }

  @Override
  public long commitIndex() {
    return node.log().commitIndex();
  }

  @Override
  public long commitTerm() {
    return node.log().termAt(commitIndex());
  }

  @Override
  public boolean isMajority(Set<NodeId> nodes) {
    return node.quorums.isQuorum(nodes);
  }

  @Override
  public long startRound() {
    node.readRound++;
    node.peers().forEach(peer -> node.catchUp.heartbeat(peer, term()));
    return node.readRound;
  }

  @Override
  public void serve(long id, long index) {
    ReadRounds.Read read = waiting.remove(id);
    if (read == null) {
      throw new IllegalArgumentException("cannot serve read " + id + ", which is not waiting");
    }
    answer(List.of(read), index);
  }

  void tick() {
    if (forwarded.tick(node.electionTicks())) {
      reject(forwarded.takeForwarded());
    }
  }

  /** Rejects all pending reads after a change of role, term or leader. */
  void rejectAll() {
    reject(forwarded.takeAll());
    answer(List.copyOf(waiting.values()), -1);
    waiting.clear();
    reads = null;
  }

  /** Reports a new commit index on a leader, and forwards the queued reads on a follower. */
  void flush(Status status) {
    NodeId leader = status.leader();
    if (reads != null && commitIndex() > reportedCommit) {
      reportedCommit = commitIndex();
      reads.onCommit();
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
