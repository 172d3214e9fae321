package dev.trimaran.raft.kv.watch;

import dev.trimaran.raft.kv.mvcc.KeySpan;

/**
 * The keys and events that a client watches.
 *
 * @param startRevision the first revision to send, or 0 to start with the next change
 */
public record WatchSpec(
    KeySpan span, long startRevision, boolean noPut, boolean noDelete, boolean prevKv) {}
