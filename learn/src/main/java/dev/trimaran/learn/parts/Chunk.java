package dev.trimaran.learn.parts;

/**
 * Describes one piece of a snapshot file (figure 13 of the Raft paper).
 *
 * @param term the term of the leader that sent the chunk
 * @param lastIndex the index of the last entry that the snapshot covers
 * @param offset the position of the chunk in the file, in bytes
 * @param length the size of the chunk, in bytes
 */
public record Chunk(long term, long lastIndex, long offset, int length) {}
