package dev.trimaran.raft.kv.watch;

import dev.trimaran.raft.client.mvcc.Event;
import java.util.List;

/**
 * Receives the events of a watch. The methods are called while the {@link WatchHub}'s lock is held,
 * so they must neither block nor call the hub.
 */
public interface WatchSink {

  /**
   * Returns whether this sink can accept more events. If this method returns false, the watch stops
   * receiving events, and the sink's owner must call {@link WatchHub#wake} once the sink is ready
   * again.
   */
  boolean ready();

  /**
   * Receives the events of one or more whole revisions, in order.
   *
   * @param revision the store's current revision, for the response header
   */
  void events(Watcher watch, List<Event> events, long revision);

  /**
   * Notifies the sink that the watch was canceled, because compaction has removed events that the
   * watch had not yet received.
   */
  void compacted(Watcher watch, long compactRevision, long revision);
}
