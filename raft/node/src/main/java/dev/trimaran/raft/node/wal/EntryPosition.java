package dev.trimaran.raft.node.wal;

/**
 * The position of an entry in its segment.
 *
 * @param offset the file offset of the entry's frame
 * @param batchEnd the file offset at which the frame's batch ends
 */
record EntryPosition(long index, int offset, int batchEnd) {}
