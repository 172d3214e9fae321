package dev.trimaran.raft.node.model;

/**
 * The metrics of a node. Counters start at zero when the node starts.
 *
 * @param proposals the number of proposals accepted from this node's clients
 * @param refused the number of proposals rejected because the state machine was too far behind or
 *     the disk was nearly full
 * @param reproposed the number of retries after a rejection, a leader change or a missing response
 * @param pending the current number of proposals without an outcome
 * @param failed the number of proposals that failed after the node had accepted them; some of these
 *     may still have been applied
 * @param reads the number of linearizable reads accepted
 * @param committed the commit index
 * @param applied the applied index
 * @param walBatches the number of batches written to the log, each with one sync
 * @param syncMicrosBounds the upper bounds of the buckets in {@code syncCounts}, in microseconds;
 *     the last bucket has no bound
 * @param syncCounts a histogram of the time taken to write and sync a batch
 * @param syncTotalNanos the total time taken to write and sync batches
 * @param leaderChanges the number of leader changes observed
 * @param inboxDepth the number of events that were queued at the last iteration of the node's event
 *     loop
 * @param framesDropped the number of frames dropped because they were malformed or the event queue
 *     was full
 * @param snapshotsTaken the number of snapshots taken by this node
 * @param snapshotsInstalled the number of snapshots received from a leader
 * @param entriesFed the number of entries read from disk for followers that were far behind
 */
public record NodeMetrics(
    long proposals,
    long refused,
    long reproposed,
    long pending,
    long failed,
    long reads,
    long committed,
    long applied,
    long walBatches,
    long[] syncMicrosBounds,
    long[] syncCounts,
    long syncTotalNanos,
    long leaderChanges,
    long inboxDepth,
    long framesDropped,
    long snapshotsTaken,
    long snapshotsInstalled,
    long entriesFed) {}
