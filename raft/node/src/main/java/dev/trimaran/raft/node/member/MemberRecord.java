package dev.trimaran.raft.node.member;

import dev.trimaran.base.NodeId;
import java.util.Map;
import java.util.TreeMap;

/**
 * The content of the member file.
 *
 * @param storage the storage ID, a nonzero random number that identifies this node's data
 *     directory. It is generated when the directory is created.
 * @param state the extent to which this node participates in its group
 * @param known the storage IDs of the peers that this node has seen
 */
public record MemberRecord(long storage, MemberState state, Map<NodeId, Long> known) {

  public MemberRecord {
    known = java.util.Collections.unmodifiableMap(new TreeMap<>(known));
  }

  /** Returns a copy with the given member state. */
  public MemberRecord with(MemberState newState) {
    return new MemberRecord(storage, newState, known);
  }

  /** Returns a copy that includes the given storage ID for a peer. */
  public MemberRecord with(NodeId node, long peerStorageId) {
    Map<NodeId, Long> updated = new TreeMap<>(known);
    updated.put(node, peerStorageId);
    return new MemberRecord(storage, state, updated);
  }
}
