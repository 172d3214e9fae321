package dev.trimaran.learn.adapter;

import dev.trimaran.base.NodeId;
import dev.trimaran.learn.parts.ReadLeader;
import dev.trimaran.learn.parts.Reads;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * The built-in {@link Reads}. One round of heartbeats runs at a time, and confirms all reads that
 * arrived before the round started.
 */
final class BatchedReads implements Reads {

  private final ReadLeader leader;
  private final List<Long> waiting = new ArrayList<>();
  private final List<Long> inRound = new ArrayList<>();
  private final Set<NodeId> confirmed = new HashSet<>();
  private long round;
  private long readIndex;

  BatchedReads(ReadLeader leader) {
    this.leader = leader;
  }

  @Override
  public void onRead(long id) {
    waiting.add(id);
    advance();
  }

  @Override
  public void onHeartbeatReply(NodeId from, long echoed) {
    if (echoed == round) {
      confirmed.add(from);
      advance();
    }
  }

  @Override
  public void onCommit() {
    advance();
  }

  private void advance() {
    if (!inRound.isEmpty() && leader.isMajority(confirmed)) {
      inRound.forEach(id -> leader.serve(id, readIndex));
      inRound.clear();
    }
    if (inRound.isEmpty() && !waiting.isEmpty() && leader.commitTerm() == leader.term()) {
      inRound.addAll(waiting);
      waiting.clear();
      confirmed.clear();
      confirmed.add(leader.self());
      readIndex = leader.commitIndex();
      round = leader.startRound();
      advance();
    }
  }
}
