package dev.trimaran.raft.node.snapshot;

import dev.trimaran.raft.core.model.SnapshotMeta;

/**
 * A copy of the replicated state at one log index. It can be written to disk while later entries
 * are being applied.
 */
public record Capture(SnapshotMeta meta, byte[] sessions, ChunkSource machine) {}
