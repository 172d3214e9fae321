/**
 * Multi-version concurrency control (MVCC). Every change to a key creates a new version, and old
 * versions remain readable until they are compacted. Two structures refer to the versions:
 *
 * <pre>
 *   sorted index:  key ──► newest version ──► previous version ──► ... ──► oldest retained version
 *   revision log:  all versions in revision order, used to replay past changes to watches
 * </pre>
 *
 * <p>All changes made by one put, delete or transaction share a revision. There is a single writer
 * thread. After each batch of commands, it calls {@code publish()}, which makes its latest revision
 * visible to readers. A reader notes this published revision when it starts, and skips newer
 * versions. A reader therefore always sees whole transactions, and readers and the writer never
 * wait for each other.
 *
 * <p>A deleted key stays in the index until it is compacted. {@code DeletedRanges} lets scans skip
 * such keys, so that the cost of a range does not depend on how many keys it once had.
 *
 * <p>After a compaction at revision {@code r}, reads at earlier revisions are rejected. The
 * versions that are no longer readable are freed later, a few at a time, while no reader holds the
 * store's lock. A long-running read can protect the versions that it needs with a {@link
 * dev.trimaran.raft.kv.mvcc.Pins pin}.
 *
 * <p>The store tracks the revision of the last compaction, the published revision and the writer's
 * current revision. They satisfy {@code compacted <= published <= current}. The last two differ
 * only while a batch is being applied.
 *
 * <p>See {@code docs/internals/mvcc.md}.
 */
@NullMarked
package dev.trimaran.raft.kv.mvcc;

import org.jspecify.annotations.NullMarked;
