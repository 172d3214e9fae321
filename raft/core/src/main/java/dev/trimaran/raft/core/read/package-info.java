/**
 * Linearizable reads with the ReadIndex protocol (Ongaro's dissertation, section 6.4). A read takes
 * three steps:
 *
 * <ol>
 *   <li>The leader records its current commit index. This is the <em>read index</em>.
 *   <li>The leader sends a round of heartbeats and waits until a quorum has responded.
 *   <li>The node that received the read from the client applies all entries up to the read index,
 *       and then serves the read.
 * </ol>
 *
 * <p>The heartbeats are needed because a leader may have been replaced without knowing it, in which
 * case its state could be stale. The responses prove that the node was still the leader after the
 * read arrived. This proof needs no disk write and does not rely on clocks.
 *
 * <p>A follower can serve reads too. It asks the leader for the read index and then reads from its
 * own state machine. See {@code docs/internals/consensus.md}.
 */
@NullMarked
package dev.trimaran.raft.core.read;

import org.jspecify.annotations.NullMarked;
