package dev.trimaran.raft.node.wal;

/**
 * A range of consecutive entries in a log segment. The segment's sparse index stores the file
 * positions of only some entries. A block starts at one of those entries and ends just before the
 * next.
 *
 * @param start the position of the first entry in the block
 * @param last the index of the last entry in the block
 */
record EntryBlock(EntryPosition start, long last) {}
