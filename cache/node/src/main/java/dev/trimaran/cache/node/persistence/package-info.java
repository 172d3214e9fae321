/**
 * Persists a cache with an append-only log of requests and with snapshots. A snapshot is itself a
 * list of requests that rebuilds the state from an empty cache. Both kinds of file consist of
 * checksummed frames, and each frame holds the requests of one disk write.
 *
 * <p>Files are numbered by <em>generation</em>, and each snapshot starts a new generation. While
 * the snapshot for generation 8 is being written, the directory contains these files:
 *
 * <pre>
 *   cache-0000000000000007.snapshot   the state at the start of generation 7
 *   cache-0000000000000007.log        the changes made during generation 7
 *   cache-0000000000000008.tmp        the unfinished snapshot of the start of generation 8
 *   cache-0000000000000008.log        the changes made since generation 8 started
 * </pre>
 *
 * <p>A snapshot gets its final name only when it is complete and durable, and only then are the
 * files of earlier generations deleted. A crash at any point therefore leaves the latest complete
 * snapshot, if there is one, and every log written since that snapshot.
 *
 * <p>{@link dev.trimaran.cache.node.persistence.Persistence} is the entry point. {@link
 * dev.trimaran.cache.node.persistence.AppendLog} writes the log, {@link
 * dev.trimaran.cache.node.persistence.SnapshotRun} writes a snapshot while commands continue to
 * run, and {@link dev.trimaran.cache.node.persistence.Recovery} reads both at startup. A crash can
 * leave a torn write at the end of the log, which recovery truncates. If a file is corrupt in a
 * part that had already been synced, startup fails instead, because truncating there would lose
 * acknowledged changes.
 *
 * <p>See {@code docs/internals/cache.md} for details.
 */
@NullMarked
package dev.trimaran.cache.node.persistence;

import org.jspecify.annotations.NullMarked;
