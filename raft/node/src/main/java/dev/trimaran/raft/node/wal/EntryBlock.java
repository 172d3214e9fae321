package dev.trimaran.raft.node.wal;

/**
 * A run of consecutive entries in a log segment. The segment's sparse index stores the file
 * position of only some entries; a block extends from one indexed entry up to the next.
 *
 * @param start the position of the first entry in the block
 * @param last the index of the last entry in the block
 */
record EntryBlock(EntryPosition start, long last) {}
