package dev.trimaran.raft.node.wal;

import dev.trimaran.raft.core.model.HardState;

/**
 * A summary of a full log segment, which lets recovery skip reading the segment's entries. A
 * segment is <em>sealed</em> when it becomes full: a final batch, the seal batch, is appended to
 * it.
 *
 * @param salt the random number that identifies this version of the segment file
 * @param firstIndex the first index in the segment that had not been overwritten at the time of
 *     sealing, or 0 if the segment has no entries
 * @param lastIndex the last index of the log at the time of sealing, or 0 if the segment has no
 *     entries
 * @param hardState the term and vote at the time of sealing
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
