package dev.trimaran.cache.cluster.routing;

import dev.trimaran.cache.cluster.link.Peer;
import dev.trimaran.cache.core.commands.pubsub.SubscriberCounts;
import dev.trimaran.cache.core.protocol.reply.ClientBudget;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The subscriber counts of the other nodes. Each node reports every change of its counts, so {@code
 * PUBLISH} and {@code PUBSUB} count the whole cluster without a round trip. They are therefore as
 * fast in a pipeline as on one node, and also work in transactions and scripts.
 */
final class RemoteSubscribers {

  /** Contains only the peers that have subscribers. */
  private final Map<Peer, SubscriberCounts> byPeer = new LinkedHashMap<>();

  private final ClientBudget budget;

  RemoteSubscribers(ClientBudget budget) {
    this.budget = budget;
  }

  Collection<SubscriberCounts> all() {
    return byPeer.values();
  }

  void received(Peer from, ClientMessage.Subscribers change) {
    SubscriberCounts counts = byPeer.computeIfAbsent(from, _ -> new SubscriberCounts());
    long before = counts.bytes();
    counts.set(change.kind(), change.name(), change.count());
    budget.retain(counts.bytes() - before);
    if (counts.isEmpty()) {
      byPeer.remove(from);
    }
  }

  /** Forgets a peer whose link was reset. The peer reports all its counts again on the new link. */
  void reset(Peer peer) {
    SubscriberCounts counts = byPeer.remove(peer);
    if (counts != null) {
      budget.retain(-counts.bytes());
    }
  }

  /** Watches the peers, so that the subscribers of a failed node stop being counted. */
  void tick() {
    byPeer.keySet().forEach(Peer::need);
  }
}
