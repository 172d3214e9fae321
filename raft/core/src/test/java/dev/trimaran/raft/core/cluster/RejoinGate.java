package dev.trimaran.raft.core.cluster;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Input;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.core.model.View;
import org.jspecify.annotations.Nullable;

/** The member's side of a rejoin, which the node module's admission performs in production. */
final class RejoinGate {

  private final NodeId self;
  private final TestNetwork network;
  private @Nullable NodeId leader;
  private long term;
  private long barrier;

  RejoinGate(NodeId self, TestNetwork network) {
    this.self = self;
    this.network = network;
  }

  /** Returns whether the core may see the input, and asks a new leader for a barrier. */
  boolean admits(Input input) {
    if (!(input instanceof Input.Received(NodeId from, Message message))) {
      return !(input instanceof Input.Tick);
    }
    if (message instanceof Message.RejoinResponse response && response.term() > term) {
      leader = from;
      term = response.term();
      barrier = response.barrier();
    }
    if (!(message instanceof Message.AppendRequest || message instanceof Message.SnapshotChunk)) {
      return false;
    }
    boolean granted = from.equals(leader) && message.term() == term;
    if (!granted) {
      network.send(self, from, new Message.RejoinRequest(0));
    }
    return granted;
  }

  boolean isPassed(View view) {
    return barrier != 0 && view.term() == term && view.committed() >= barrier;
  }

  /** Returns the term in which a leader granted a barrier, or 0. */
  long term() {
    return term;
  }

  long barrier() {
    return barrier;
  }
}
