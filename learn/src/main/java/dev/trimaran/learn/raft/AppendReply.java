package dev.trimaran.learn.raft;

/**
 * The reply to {@link AppendEntries}. The paper's RPCs pair each reply with its request. Plain
 * messages have no such pairing, so this reply also carries an index.
 *
 * @param term the follower's current term
 * @param index on success, the last index that the request has proven to match the leader's log; on
 *     rejection, the last index at which the two logs may still match
 */
public record AppendReply(long term, boolean success, long index) {}
