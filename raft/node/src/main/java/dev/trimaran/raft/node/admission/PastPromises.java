package dev.trimaran.raft.node.admission;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Message;
import dev.trimaran.raft.node.wire.Frame;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Remembers how far each peer's durable state is known to have advanced, in order to detect peers
 * that lose data. For each peer, this class keeps a <em>promise</em>, which consists of two values:
 * the latest term in which the peer voted, led or acknowledged entries, and the last index that the
 * peer acknowledged in that term. Promises are kept only in memory.
 *
 * <p>A peer always writes its term and entries to disk before it sends such a message. If a peer
 * restarts with an older term or a shorter log than it has promised, it must have lost data, for
 * example because its disk was restored from an older copy.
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

  /** Discards the promises of peers that have a new data directory or have been removed. */
  void removeIf(Predicate<NodeId> selected) {
    latest.keySet().removeIf(selected);
  }

  /**
   * Returns whether a starting peer has lost data. This is the case if the term or log that the
   * peer has found on its disk is behind the peer's promise.
   */
  boolean hasLostData(NodeId from, Frame.StartCheck startCheck) {
    Promise promise = latest.get(from);
    return promise != null
        && (promise.term() > startCheck.term()
            || (promise.term() == startCheck.term() && promise.index() > startCheck.lastIndex()));
  }
}
