package dev.trimaran.raft.core.model;

/**
 * Describes the prefix of the log that a snapshot replaces.
 *
 * @param index the index of the last entry included in the snapshot
 * @param term the term of that entry
 * @param configuration the configuration in effect at {@code index}
 */
public record SnapshotMeta(long index, long term, Configuration configuration) {}
