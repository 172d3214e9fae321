/**
 * Log replication on the leader and the follower, and the commit rule (Raft paper, sections 5.3 and
 * 5.4.2).
 *
 * <pre>
 *   leader's log     1  2  3  4  5  6  7  8
 *                             │        │  └ last
 *                             │        └ next:  the first entry that has not been sent
 *                             └ match: the last entry that is durable on the follower
 * </pre>
 *
 * <p>The leader tracks {@code match} and {@code next} for each follower. A follower accepts entries
 * only if its log contains the preceding entry with the same term. If the follower rejects a
 * request, the leader moves {@code next} back and sends one request at a time until the logs match.
 * From then on, it pipelines requests up to a limit.
 *
 * <p>An entry is committed once it is durable on a quorum. The leader counts replicas only for
 * entries of its own term. Entries of earlier terms are committed indirectly, when the first entry
 * of the current term is committed.
 *
 * <p>A follower that is too far behind receives the snapshot or, if the log is never compacted,
 * entries read from the leader's disk. A voter that has lost its log follows the protocol in {@link
 * dev.trimaran.raft.core.replication.Rejoin}. See {@code docs/internals/consensus.md}.
 */
@NullMarked
package dev.trimaran.raft.core.replication;

import org.jspecify.annotations.NullMarked;
