package dev.trimaran.raft.node.driver;

import dev.trimaran.base.NodeId;
import dev.trimaran.raft.core.model.Effect;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;

/**
 * Tells whether a follower is receiving a snapshot. It needs that file and all later entries, so a
 * newer snapshot would make it start again.
 */
final class SnapshotTransfers {

  /** The time for the next chunk, or for installing the snapshot and fetching the entries. */
  private static final long GRACE_NANOS = TimeUnit.SECONDS.toNanos(10);

  private final Map<NodeId, Long> offsets = new HashMap<>();
  private long progressNanos;
  private boolean hasProgress;

  /** A follower that is down causes only repeated requests, which are no progress. */
  void onRequest(Effect.ReadSnapshotChunk request, long nowNanos) {
    Long previous = offsets.put(request.to(), request.offset());
    if (previous != null && request.offset() > previous) {
      progressNanos = nowNanos;
      hasProgress = true;
    }
  }

  boolean isActive(long nowNanos) {
    return hasProgress && nowNanos - progressNanos < GRACE_NANOS;
  }
}
