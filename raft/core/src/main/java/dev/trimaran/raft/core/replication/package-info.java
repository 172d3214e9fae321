/**
 * Log replication on the leader and the follower, and the commit rule (Raft paper, sections 5.3 and
 * 5.4.2).
 *
 * <p>The leader tracks two indexes for each follower, {@code match} and {@code next}. For example:
 *
 * <pre>
 *   leader's log     1  2  3  4  5  6  7  8
 *                             │        │  └ the leader's last entry
 *                             │        └ next:  the first entry not yet sent to the follower
 *                             └ match: the last entry that is durable on the follower
 * </pre>
 *
 * <p>A follower accepts entries only if its log contains the preceding entry with the same term. If
 * the follower rejects a request, the leader moves {@code next} back and sends one request at a
 * time until the logs match. From then on, the leader sends a limited number of requests without
 * waiting for their responses (pipelining).
 *
 * <p>An entry from the leader's own term is committed once it is durable on a quorum. Entries from
 * earlier terms are never committed by counting replicas. They are committed indirectly, together
 * with the first entry of the current term.
 *
 * <p>If a follower is too far behind, the leader sends it a snapshot. If the log is configured
 * never to be compacted, the leader instead sends the missing entries from its disk. A member that
 * has lost its log follows the protocol in {@link dev.trimaran.raft.core.replication.Rejoin}, and
 * {@link dev.trimaran.raft.core.replication.Reconfiguration} changes the members. See {@code
 * docs/internals/consensus.md}.
 */
@NullMarked
package dev.trimaran.raft.core.replication;

import org.jspecify.annotations.NullMarked;
