/**
 * Leader election (Raft paper, sections 5.2 and 5.4.1), with pre-vote, check-quorum and leadership
 * transfer.
 *
 * <pre>
 *   Timeouts              Campaign                     Votes
 *   election timeout ──►  pre-vote for term + 1  ──►   a quorum would vote for this node
 *                         vote in the new term   ──►   a quorum has voted: become leader
 * </pre>
 *
 * <p>A node votes at most once per term and a candidate needs a majority, so a term has at most one
 * leader. A node votes only for a candidate whose log is at least as up to date as its own, so the
 * leader has every committed entry.
 *
 * <p>Pre-vote keeps a node that cannot win from raising the term and disrupting the leader.
 * Check-quorum makes a leader step down when it loses contact with the majority. See {@code
 * docs/internals/consensus.md}.
 */
@NullMarked
package dev.trimaran.raft.core.election;

import org.jspecify.annotations.NullMarked;
