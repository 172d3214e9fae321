/**
 * The four Raft roles. Each class holds the state that exists only while a node has that role.
 *
 * <pre>
 *                 timeout                 wins the pre-vote            wins the vote
 *   Follower ───────────────► PreCandidate ─────────────► Candidate ──────────────► Leader
 *      ▲                           │                          │                        │
 *      └───────────────────────────┴──────────────────────────┴────────────────────────┘
 *         sees a higher term or another leader, loses the vote, or loses its quorum
 * </pre>
 *
 * <p>A role change creates a new object, so no state from the old role can leak into the new one.
 * Vote counts, follower progress and pending reads are discarded with the old object. {@link
 * dev.trimaran.raft.core.state.Transitions} first rejects the pending reads, so that their clients
 * can retry.
 *
 * <p>The term, the vote and the log survive role changes and are kept in {@link
 * dev.trimaran.raft.core.state.CoreState}. See {@code docs/internals/consensus.md}.
 */
@NullMarked
package dev.trimaran.raft.core.role;

import org.jspecify.annotations.NullMarked;
