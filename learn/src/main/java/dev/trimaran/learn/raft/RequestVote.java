package dev.trimaran.learn.raft;

/** A candidate's request for a vote (figure 2 of the Raft paper). */
public record RequestVote(long term, long lastLogIndex, long lastLogTerm) {}
