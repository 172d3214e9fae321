package dev.trimaran.learn.raft;

/**
 * The answer to {@link AppendEntries}. The paper's calls pair each reply with its request. Messages
 * don't, so this reply has an index.
 *
 * @param term the follower's current term
 * @param index after a success, the last index that the request has shown to match; after a
 *     refusal, the last index at which the two logs may still match
 */
public record AppendReply(long term, boolean success, long index) {}
