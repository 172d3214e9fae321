/**
 * Repairs damaged files. The method depends on when the damage is found.
 *
 * <p><b>While the node runs</b>, it has not forgotten anything: its term, vote and recent entries
 * are in memory. Each damaged file can therefore be replaced while the node keeps voting. A file of
 * a compacted log is replaced by a new snapshot. The entries of a kept log are committed, so they
 * are the same on every node and are fetched from any peer. The {@link
 * dev.trimaran.raft.node.healing.Scrub} reads all files once a day in order to find damage at this
 * stage, and before a second node is affected.
 *
 * <p><b>At startup</b>, an unreadable batch may have held a vote or an acknowledged entry, and the
 * node cannot know which. The node treats this like the loss of its directory:
 *
 * <pre>
 *   member/known says   the files move         the leader sends the log;   damaged/
 *   REJOINING       --&gt; to damaged/        --&gt; the barrier commits     --&gt; is deleted
 * </pre>
 *
 * <p>Until the barrier commits, the node counts in no quorum. If a majority is damaged, the group
 * therefore stops instead of electing a leader that lacks committed entries, and the files stay in
 * {@code damaged/}. A repair entry by entry could survive that case, but needs different election
 * rules (Alagappan et al., "Protocol-Aware Recovery for Consensus-Based Storage", FAST 2018).
 *
 * <p>See {@code docs/internals/storage.md} and {@code docs/operations/healing.md}.
 */
@NullMarked
package dev.trimaran.raft.node.healing;

import org.jspecify.annotations.NullMarked;
