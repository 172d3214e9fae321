package dev.trimaran.raft.node.member;

import dev.trimaran.base.NodeId;
import java.util.Map;
import java.util.TreeMap;

/**
 * The content of the member file.
 *
 * @param storageId the storage ID, a nonzero random number that identifies this node's data
 *     directory. It is generated when the directory is created.
 * @param state the extent to which this node participates in its group
 * @param peerStorageIds the storage IDs of the peers that this node has seen
 */
public record MemberRecord(long storageId, MemberState state, Map<NodeId, Long> peerStorageIds) {

  public MemberRecord {
    peerStorageIds = java.util.Collections.unmodifiableMap(new TreeMap<>(peerStorageIds));
  }

  /** Returns a copy with the given member state. */
  public MemberRecord with(MemberState newState) {
    return new MemberRecord(storageId, newState, peerStorageIds);
  }

  /** Returns a copy that includes the given storage ID for a peer. */
  public MemberRecord with(NodeId node, long peerStorageId) {
    Map<NodeId, Long> updated = new TreeMap<>(peerStorageIds);
    updated.put(node, peerStorageId);
    return new MemberRecord(storageId, state, updated);
  }
}
