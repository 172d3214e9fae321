/**
 * Multi-version concurrency control (MVCC). Every change to a key creates a new version, and old
 * versions remain readable until they are compacted.
 *
 * <pre>
 *   ordered index:  key ──► newest ──► older ──► oldest retained
 *   revision log:   all versions in revision order, for watches that catch up
 * </pre>
 *
 * All changes of one put, delete or transaction share a revision. A single thread writes, and
 * {@code publish} makes its changes visible one batch at a time. A reader takes the published
 * revision and skips newer versions. It therefore always sees whole transactions, and readers and
 * the writer never wait for each other.
 *
 * <p>A compaction at revision {@code r} rejects reads before {@code r}, and frees the versions that
 * only those reads could see. The versions are freed later, in small slices, when no reader holds
 * the lock and no {@link dev.trimaran.raft.kv.mvcc.Pins pin} needs them.
 *
 * <p>The invariant is {@code compacted <= published <= current}. The writer's revision, {@code
 * current}, is ahead of the published revision only inside a batch.
 *
 * <p>See {@code docs/internals/mvcc.md}.
 */
@NullMarked
package dev.trimaran.raft.kv.mvcc;

import org.jspecify.annotations.NullMarked;
