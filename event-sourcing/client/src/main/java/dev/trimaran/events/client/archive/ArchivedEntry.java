package dev.trimaran.events.client.archive;

/**
 * A log entry in a backup.
 *
 * @param kind 0 for a no-op, 1 for a command, or 2 for a cluster configuration
 */
public record ArchivedEntry(long index, long term, int kind, byte[] data) {}
