package dev.trimaran.raft.core.model;

/**
 * A command to be appended to the log.
 *
 * @param id an ID chosen by the proposing node, unique among its pending proposals, that identifies
 *     the proposal in a rejection
 */
public record Proposal(long id, byte[] data) {}
