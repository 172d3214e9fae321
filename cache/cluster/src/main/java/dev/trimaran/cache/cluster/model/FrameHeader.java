package dev.trimaran.cache.cluster.model;

/**
 * The fields that follow the kind in every frame.
 *
 * @param from the sender's run ID, or 0 if it has not joined
 * @param to the receiver's run ID, or 0 for whichever process has the address
 * @param tableVersion the version of the sender's ownership table
 */
public record FrameHeader(int from, int to, long tableVersion) {}
