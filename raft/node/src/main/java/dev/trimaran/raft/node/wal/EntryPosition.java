package dev.trimaran.raft.node.wal;

/**
 * The position of a log entry in its segment file. Each entry is stored in a frame, and frames are
 * grouped into batches.
 *
 * @param offset the file offset of the entry's frame
 * @param batchEnd the file offset at which the frame's batch ends
 */
record EntryPosition(long index, int offset, int batchEnd) {}
