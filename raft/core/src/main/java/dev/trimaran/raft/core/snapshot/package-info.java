/**
 * Log compaction, and the transfer of snapshots in chunks (Raft paper, section 7).
 *
 * <pre>
 *   leader                                     follower
 *   ReadSnapshotChunk ──── SnapshotChunk ────► WriteSnapshotChunk
 *   next chunk        ◄─── SnapshotResponse ── chunk written
 *   resume the log    ◄─── SnapshotResponse ── InstallSnapshot, after the last chunk
 * </pre>
 *
 * <p>A snapshot of the state machine replaces a prefix of the log, which keeps the log from growing
 * without bound. A follower that needs the discarded entries receives the snapshot instead, one
 * chunk at a time. See {@code docs/internals/consensus.md}.
 */
@NullMarked
package dev.trimaran.raft.core.snapshot;

import org.jspecify.annotations.NullMarked;
