/**
 * Linearizable reads with the ReadIndex protocol (dissertation, section 6.4).
 *
 * <pre>
 *   read ──► leader records its commit index as the read index
 *        ──► a quorum responds to a round of heartbeats
 *        ──► the client's node applies entries up to the read index, then serves the read
 * </pre>
 *
 * <p>A leader may have been replaced without knowing it, so its state could be stale. The heartbeat
 * round proves that the node was still the leader after the read arrived. This proof needs no disk
 * write and does not rely on clocks. A follower asks the leader for the read index and then serves
 * the read from the follower's own state. See {@code docs/internals/consensus.md}.
 */
@NullMarked
package dev.trimaran.raft.core.read;

import org.jspecify.annotations.NullMarked;
