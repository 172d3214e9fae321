package dev.trimaran.raft.node.driver;

import dev.trimaran.raft.core.model.View;
import dev.trimaran.raft.node.admission.Admission;
import dev.trimaran.raft.node.apply.Applier;
import dev.trimaran.raft.node.kept.EntryFeed;
import dev.trimaran.raft.node.kept.LogRepair;
import dev.trimaran.raft.node.requests.PeerRequests;
import dev.trimaran.raft.node.snapshot.SnapshotLoop;
import dev.trimaran.raft.node.wal.Wal;
import org.jspecify.annotations.Nullable;

/**
 * The components that execute the driver's effects.
 *
 * @param repair the component that repairs corrupt log entries, or null. Repair is available only
 *     for a log that is never compacted.
 */
record Components(
    Wal wal,
    Outbound outbound,
    Applier applier,
    SnapshotLoop snapshots,
    EntryFeed feed,
    @Nullable LogRepair repair,
    PeerRequests peerRequests,
    Admission admission,
    LogMemory logMemory,
    FrameMemory frameMemory,
    DelayedProposals delayed) {
  /** Returns whether no component needs a punctual tick before the given time. */
  boolean isIdle(View view, long untilNanos) {
    return admission.isIdle()
        && view.applied() >= view.committed() // The applier does not wake the driver.
        && delayed.isEmpty()
        && !logMemory.needsSnapshot(view)
        && !peerRequests.mayExpireBefore(untilNanos);
  }
}
