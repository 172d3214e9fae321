package dev.trimaran.raft.node.wal;

import dev.trimaran.raft.core.model.HardState;

/**
 * A summary of a full segment, which lets recovery skip its content.
 *
 * @param salt the segment's salt
 * @param firstIndex the segment's first live index when it was sealed, or 0 if it had no entries
 * @param lastIndex the last index of the log when the segment was sealed, or 0 if it had no entries
 * @param hardState the term and vote when the segment was sealed
 * @param position the file offset of the seal batch
 * @param sequence the sequence number of the seal batch
 * @param crc the CRC of the seal batch
 */
record SegmentSeal(
    long number,
    long salt,
    long firstIndex,
    long lastIndex,
    HardState hardState,
    long position,
    long sequence,
    int crc) {}
