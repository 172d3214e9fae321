package dev.trimaran.learn.raft;

/**
 * The reply to {@link AppendEntries}. The Raft paper assumes that the leader knows which request a
 * reply belongs to. Here, replies are independent messages, so each reply also carries a log index.
 *
 * @param term the follower's current term
 * @param index on success, the index up to which the follower's log is now known to match the
 *     leader's log; on rejection, the highest index at which the two logs might still match
 */
public record AppendReply(long term, boolean success, long index) {}
