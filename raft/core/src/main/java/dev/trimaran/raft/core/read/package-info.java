/**
 * Linearizable reads with the ReadIndex protocol (dissertation, section 6.4).
 *
 * <pre>
 *   read ──► leader records its commit index as the read index
 *        ──► a quorum responds to a round of heartbeats
 *        ──► the client's node applies up to the read index, then serves the read
 * </pre>
 *
 * <p>A leader may have been replaced without knowing it, so its state could be stale. The heartbeat
 * round proves that it was still the leader after the read arrived, without a disk write and
 * without relying on clocks. A follower asks the leader for the read index and then serves the read
 * from its own state. See {@code docs/internals/consensus.md}.
 */
@NullMarked
package dev.trimaran.raft.core.read;

import org.jspecify.annotations.NullMarked;
