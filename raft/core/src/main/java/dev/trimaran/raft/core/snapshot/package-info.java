/**
 * Log compaction, and the transfer of snapshots in chunks (Raft paper, section 7).
 *
 * <p>A snapshot of the state machine replaces a prefix of the log, which keeps the log from growing
 * without bound. A follower that needs the discarded entries receives the snapshot instead, one
 * chunk at a time:
 *
 * <pre>
 *   leader                                               follower
 *   reads a chunk from disk   ───── SnapshotChunk ─────► writes the chunk to disk
 *   reads the next chunk      ◄──── SnapshotResponse ─── reports the next offset
 *                                        ...
 *   reads the last chunk      ───── SnapshotChunk ─────► writes it, installs the snapshot
 *   sends log entries again   ◄──── SnapshotResponse ─── reports the installation
 * </pre>
 *
 * <p>See {@code docs/internals/consensus.md}.
 */
@NullMarked
package dev.trimaran.raft.core.snapshot;

import org.jspecify.annotations.NullMarked;
