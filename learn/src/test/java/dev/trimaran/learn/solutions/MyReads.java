package dev.trimaran.learn.solutions;

import dev.trimaran.base.NodeId;
import dev.trimaran.learn.parts.ReadLeader;
import dev.trimaran.learn.parts.Reads;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The read index protocol, with one round of heartbeats for each read. */
public final class MyReads implements Reads {

  private record Pending(long id, long round, Set<NodeId> confirmed) {}

  private final ReadLeader leader;
  private final List<Pending> pending = new ArrayList<>();

  public MyReads(ReadLeader leader) {
    this.leader = leader;
  }

  @Override
  public void onRead(long id) {
    Set<NodeId> confirmed = new HashSet<>();
    confirmed.add(leader.self());
    pending.add(new Pending(id, leader.startRound(), confirmed));
    serveConfirmed();
  }

  @Override
  public void onHeartbeatReply(NodeId from, long round) {
    for (Pending read : pending) {
      if (round >= read.round()) {
        read.confirmed().add(from);
      }
    }
    serveConfirmed();
  }

  @Override
  public void onCommit() {
    serveConfirmed();
  }

  private void serveConfirmed() {
    if (leader.commitTerm() != leader.term()) {
      return;
    }
    while (!pending.isEmpty() && leader.isMajority(pending.getFirst().confirmed())) {
      leader.serve(pending.removeFirst().id(), leader.commitIndex());
    }
  }
}
