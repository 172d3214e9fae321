package dev.trimaran.cache.cluster;

import dev.trimaran.cache.cluster.link.Peers;
import dev.trimaran.cache.cluster.table.NodeEntry;
import dev.trimaran.cache.cluster.table.NodeFacts;
import dev.trimaran.cache.core.store.ShardStore;

/**
 * Replaces a public seed of the key hash, with which a client could choose keys that collide. The
 * private seed is the cluster's ID, which is random and appears in no reply.
 *
 * <ol>
 *   <li>A node chooses its seed when it joins, and keeps it until it exits. The choice is part of
 *       its entry in the table, so no other node can be mistaken about it.
 *   <li>Ranges and checksums depend on the seed. A cluster that was created before release 0.5.0
 *       can still have a running node of 0.8.0 with the public seed. If two nodes differ, the node
 *       with the private seed turns their resyncs into full copies and omits anti-entropy; see
 *       {@code Peer.hasPublicSeedUnlikeThisNode}. The other node does nothing special.
 * </ol>
 */
final class HashSeed {

  private final ClusterNode node;
  private final ClusterHost host;
  private final Peers peers;
  private final ShardStore store;

  HashSeed(ClusterNode node, ClusterHost host, Peers peers) {
    this.node = node;
    this.host = host;
    this.peers = peers;
    store = node.parts().store().shards();
  }

  /** Returns whether the seed can be chosen. An empty table is certain only on the controller. */
  boolean canChoose() {
    return !host.isHashSeedPublic() || peers.table().id() != 0 || node.isController();
  }

  /** Returns the facts with which this node joins (rule 1). */
  NodeFacts choose(NodeFacts configured) {
    return host.isHashSeedPublic() ? configured.withPrivateSeed() : configured;
  }

  /**
   * Applies the seed with which this node has joined. Returns false if a snapshot must end first,
   * because it iterates in the order of the hashes.
   */
  boolean apply() {
    NodeEntry self = peers.table().running(peers.self());
    if (self == null || !self.facts().hasPrivateSeed() || store.hasPrivateSeed()) {
      return true;
    }
    if (!host.storage().isTakingSnapshot()) {
      store.usePrivateSeed(peers.table().id());
    }
    return store.hasPrivateSeed();
  }
}
