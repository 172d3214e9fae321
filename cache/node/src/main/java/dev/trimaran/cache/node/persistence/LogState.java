package dev.trimaran.cache.node.persistence;

/**
 * The statistics of the append-only log.
 *
 * @param bytes the size of the current file, including writes in progress
 * @param waitingBytes the bytes that have been appended but not yet written
 * @param isSyncing whether the once-per-second sync is in progress
 */
public record LogState(long bytes, long waitingBytes, boolean isSyncing) {}
