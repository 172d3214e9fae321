package dev.trimaran.raft.kv.watch;

import dev.trimaran.raft.client.mvcc.Event;
import java.util.List;

/**
 * Receives the events of a watch. The methods are called while the {@link WatchHub}'s lock is held,
 * so they must neither block nor call the hub.
 */
public interface WatchSink {

  /**
   * Returns whether this sink can accept events of the given size. If this method returns false,
   * the watch stops receiving events, and the sink's owner must call {@link WatchHub#wake} once the
   * sink is ready again.
   */
  boolean hasRoom(long bytes);

  /** Returns the size of the largest revision that this sink can ever accept. */
  default long maxBytes() {
    return Long.MAX_VALUE;
  }

  /**
   * Receives the events of one or more whole revisions, in order.
   *
   * @param revision the store's current revision, for the response header
   * @return false if the room has been taken meanwhile, in which case the events are offered again
   */
  boolean events(Watcher watch, List<Event> events, long revision);

  /**
   * Notifies the sink that the watch was canceled, because compaction has removed events that the
   * watch had not yet received. A revision above {@link #maxBytes} is reported in the same way, so
   * that the client reads the keys again and resumes after that revision.
   */
  void compacted(Watcher watch, long compactRevision, long revision);
}
