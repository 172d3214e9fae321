package dev.trimaran.raft.node.admission;

import dev.trimaran.base.NodeId;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * The storage IDs that this node has recorded for its peers. A peer's frames are dropped until the
 * record is durable. Otherwise this node could count a peer's vote, crash, and then accept the same
 * peer with an empty directory.
 */
final class PeerDirectories {

  /** How the storage ID of a frame compares with the record of its sender. */
  enum Match {
    /** The sender has no record. */
    UNKNOWN,
    /** The ID is recorded, but the record is not durable yet. */
    PENDING,
    /** The ID is durably recorded. */
    SAME,
    /** Another ID is recorded, so the sender has lost its directory. */
    DIFFERENT
  }

  private static final class Peer {
    final long storageId;
    boolean durable;

    /** Whether a frame has arrived since the last call of {@link #dropSilent}. */
    boolean heard = true;

    Peer(long storageId, boolean durable) {
      this.storageId = storageId;
      this.durable = durable;
    }
  }

  private final OwnRecord record;

  /** Invariant: has the same nodes and storage IDs as the latest content of the member file. */
  private final Map<NodeId, Peer> peers = new TreeMap<>();

  PeerDirectories(OwnRecord record) {
    this.record = record;
    record.latest().peerStorageIds().forEach((node, id) -> peers.put(node, new Peer(id, true)));
  }

  Match onFrame(NodeId from, long storageId) {
    Peer peer = peers.get(from);
    if (peer == null) {
      return Match.UNKNOWN;
    } else if (peer.storageId != storageId) {
      return Match.DIFFERENT;
    }
    peer.heard = true;
    return peer.durable ? Match.SAME : Match.PENDING;
  }

  /** Returns the recorded storage ID of a peer, or 0 if there is none. */
  long storageId(NodeId node) {
    Peer peer = peers.get(node);
    return peer == null ? 0 : peer.storageId;
  }

  /** Records a storage ID. The callback runs once the ID is durable, unless it was replaced. */
  @SuppressWarnings("ReferenceEquality") // a later record for the same node is another object
  void record(NodeId node, long storageId, Runnable onDurable) {
    Peer peer = new Peer(storageId, false);
    peers.put(node, peer);
    record.save(
        record.latest().with(node, storageId),
        () -> {
          if (peers.get(node) == peer) {
            peer.durable = true;
            onDurable.run();
          }
        });
  }

  /** Drops the records of the selected nodes. */
  void drop(Predicate<NodeId> selected) {
    if (peers.keySet().removeIf(selected)) {
      Map<NodeId, Long> remaining = new TreeMap<>(record.latest().peerStorageIds());
      remaining.keySet().retainAll(peers.keySet());
      record.save(record.latest().withPeers(remaining), () -> {});
    }
  }

  /**
   * Drops the records of the selected nodes that have sent nothing since the previous call. A node
   * that still sends frames, such as a leader that is leaving, would only be recorded again.
   */
  void dropSilent(Predicate<NodeId> selected) {
    drop(node -> selected.test(node) && !isHeard(node));
    peers.values().forEach(peer -> peer.heard = false);
  }

  private boolean isHeard(NodeId node) {
    Peer peer = peers.get(node);
    return peer != null && peer.heard;
  }
}
