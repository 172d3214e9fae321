package dev.trimaran.learn.raft;

/**
 * The reply to {@link AppendEntries}. In the Raft paper, the leader always knows which request a
 * reply belongs to. Here, replies are independent messages, so each reply also carries a log index.
 *
 * @param term the follower's current term
 * @param index on success, the last index that the request has proven to match the leader's log; on
 *     rejection, the last index at which the two logs may still match
 */
public record AppendReply(long term, boolean success, long index) {}
