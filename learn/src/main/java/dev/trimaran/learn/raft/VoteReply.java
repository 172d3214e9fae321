package dev.trimaran.learn.raft;

/**
 * The reply to {@link RequestVote}.
 *
 * @param term the voter's current term
 */
public record VoteReply(long term, boolean granted) {}
