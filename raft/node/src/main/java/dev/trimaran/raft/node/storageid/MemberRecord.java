package dev.trimaran.raft.node.storageid;

import dev.trimaran.base.Checks;
import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Configuration;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The content of the member file.
 *
 * @param storageId the storage ID, a nonzero random number that identifies this node's data
 *     directory. It is generated when the directory is created.
 * @param state the extent to which this node participates in its group
 * @param peerStorageIds the storage IDs of the peers that this node has seen
 * @param configuration the latest configuration that this node knows, or null as long as it knows
 *     of no membership change. The log decides quorums; this copy names the peers when the log is
 *     lost or incomplete. Once set, the value never returns to null.
 * @param fence the nodes to reject because the group was recovered on this node, or null
 */
public record MemberRecord(
    long storageId,
    MemberState state,
    Map<NodeId, Long> peerStorageIds,
    @Nullable Configuration configuration,
    @Nullable Fence fence) {

  public MemberRecord {
    peerStorageIds = Collections.unmodifiableMap(new TreeMap<>(peerStorageIds));
    Checks.that(fence == null || configuration != null, "a recovery must change the members");
  }

  /** Creates the record of a node that knows of no membership change. */
  public MemberRecord(long storageId, MemberState state, Map<NodeId, Long> peerStorageIds) {
    this(storageId, state, peerStorageIds, null, null);
  }

  /** Returns whether this node knows that the group's members have changed since its founding. */
  public boolean membersChanged() {
    return configuration != null;
  }

  /** Returns a copy with the given member state. */
  public MemberRecord with(MemberState newState) {
    return new MemberRecord(storageId, newState, peerStorageIds, configuration, fence);
  }

  /** Returns a copy that includes the given storage ID for a peer. */
  public MemberRecord with(NodeId node, long peerStorageId) {
    Map<NodeId, Long> updated = new TreeMap<>(peerStorageIds);
    updated.put(node, peerStorageId);
    return withPeers(updated);
  }

  /** Returns a copy with the given latest configuration. */
  public MemberRecord with(Configuration latest) {
    return new MemberRecord(storageId, state, peerStorageIds, latest, fence);
  }

  /** Returns a copy in which the given storage IDs replace those of all peers. */
  public MemberRecord withPeers(Map<NodeId, Long> storageIds) {
    return new MemberRecord(storageId, state, storageIds, configuration, fence);
  }

  /** Returns a copy for a node that has lost data and rejoins under a new storage ID. */
  public MemberRecord rejoining(long newStorageId) {
    return new MemberRecord(
        newStorageId, MemberState.REJOINING, peerStorageIds, configuration, fence);
  }
}
