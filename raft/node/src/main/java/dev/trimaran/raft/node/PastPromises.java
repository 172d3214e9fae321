package dev.trimaran.raft.node;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.node.wire.Frame;
import java.util.HashMap;
import java.util.Map;

/**
 * Tracks the latest promise that each peer has made to this node since this node started. A promise
 * consists of the latest term in which the peer voted, led or acknowledged entries, and the last
 * index that the peer acknowledged in that term.
 *
 * <p>A peer makes this state durable before it sends the corresponding message. If a peer restarts
 * with an older term or a shorter log than it has promised, it must have lost data, for example
 * because its disk was restored from an older copy.
 */
final class PastPromises {

  private record Promise(long term, long index) {}

  private final Map<NodeId, Promise> latest = new HashMap<>();

  void onMessage(NodeId from, Message message) {
    if (message instanceof Message.AppendResponse response && response.success()) {
      recordPromise(from, response.term(), response.matchIndex());
    } else if (message instanceof Message.AppendRequest
        || (message instanceof Message.VoteRequest request && !request.pre())
        || (message instanceof Message.VoteResponse vote && vote.granted() && !vote.pre())) {
      recordPromise(from, message.term(), 0);
    }
  }

  private void recordPromise(NodeId from, long term, long index) {
    Promise previous = latest.get(from);
    if (previous == null
        || term > previous.term()
        || (term == previous.term() && index > previous.index())) {
      latest.put(from, new Promise(term, index));
    }
  }

  /** Discards the promise of a peer that has announced a new data directory. */
  void remove(NodeId peer) {
    latest.remove(peer);
  }

  /**
   * Returns whether a starting peer has promised a later term or a longer log than it has now found
   * on its disk.
   */
  boolean hasLostData(NodeId from, Frame.StartCheck startCheck) {
    Promise promise = latest.get(from);
    return promise != null
        && (promise.term() > startCheck.term()
            || (promise.term() == startCheck.term() && promise.index() > startCheck.lastIndex()));
  }
}
