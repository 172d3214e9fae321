package dev.trimaran.raft.node.wal;

/**
 * The consecutive entries of a segment between two positions of the sparse index.
 *
 * @param last the index of the last entry in the block
 */
record EntryBlock(EntryPosition start, long last) {}
