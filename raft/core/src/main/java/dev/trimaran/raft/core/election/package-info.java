/**
 * Leader election (Raft paper, sections 5.2 and 5.4.1) and leadership transfer. An election has
 * five steps, each shown with the class that performs it:
 *
 * <pre>
 *   1. Timeouts   detects that the election timeout has expired
 *   2. Campaign   asks the voters whether they would vote for this node (pre-vote)
 *   3. Votes      counts the responses and continues if a quorum agrees
 *   4. Campaign   increments the term and requests real votes
 *   5. Votes      counts the votes; with a quorum, this node becomes leader
 * </pre>
 *
 * <p>A node votes at most once per term and a candidate needs a majority, so a term has at most one
 * leader. A node votes only for a candidate whose log is at least as up to date as the node's own
 * log, so the leader has every committed entry.
 *
 * <p>The pre-vote prevents a node that cannot win from raising the term and disrupting the leader.
 * In addition, a leader steps down when it loses contact with the majority; this is called
 * check-quorum. See {@code docs/internals/consensus.md}.
 */
@NullMarked
package dev.trimaran.raft.core.election;

import org.jspecify.annotations.NullMarked;
