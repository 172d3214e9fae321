/**
 * Multi-version concurrency control (MVCC). Every change to a key creates a new version, and old
 * versions remain readable until they are compacted.
 *
 * <pre>
 *   ordered index:  key ──► newest ──► older ──► oldest retained
 *   revision log:   all versions in revision order, for watches that catch up
 * </pre>
 *
 * All changes made by one put, delete or transaction share a revision. A single thread writes, and
 * calls {@code publish()} after each batch of commands to make the changes visible. A reader notes
 * the published revision when it starts, and skips newer versions. A reader therefore always sees
 * whole transactions, and readers and the writer never wait for each other.
 *
 * <p>After a compaction at revision {@code r}, reads before {@code r} are rejected. The versions
 * that only those reads could see are freed later, a few at a time, while no reader holds the
 * store's lock. A long-running read can protect the versions that it needs with a {@link
 * dev.trimaran.raft.kv.mvcc.Pins pin}.
 *
 * <p>The three revisions of the store satisfy {@code compacted <= published <= current}. The
 * writer's revision, {@code current}, is ahead of the published revision only while a batch is
 * being applied.
 *
 * <p>See {@code docs/internals/mvcc.md}.
 */
@NullMarked
package dev.trimaran.raft.kv.mvcc;

import org.jspecify.annotations.NullMarked;
