package dev.trimaran.raft.core.model;

/**
 * A command to be appended to the log.
 *
 * @param id the ID that is reported back if the proposal is rejected. The proposing node chooses
 *     the ID, which must be unique among that node's pending proposals.
 */
public record Proposal(long id, byte[] data) {}
