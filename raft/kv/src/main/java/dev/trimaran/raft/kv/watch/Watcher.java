package dev.trimaran.raft.kv.watch;

import dev.trimaran.raft.client.mvcc.Event;
import java.util.ArrayList;
import java.util.List;

/**
 * One watch that is registered with a {@link WatchHub}. Only the hub accesses the mutable state,
 * while holding its lock.
 */
public final class Watcher {

  final WatchSpec spec;
  final WatchSink sink;

  /** The first revision that was not sent yet; earlier changes are skipped. */
  long next;

  /** The events that have been collected for this watch but not sent yet. */
  List<Event> gathered = new ArrayList<>();

  long gatheredBytes;

  /** Whether the hub is currently reading past changes for this watch. */
  boolean inSlice;

  Watcher(WatchSpec spec, WatchSink sink) {
    this.spec = spec;
    this.sink = sink;
  }

  /** Collects a change if it passes this watch's filters, and returns whether it did. */
  boolean gather(Change change) {
    boolean filtered = change.version.isTombstone() ? spec.noDelete() : spec.noPut();
    if (change.version.modRevision() < next || filtered) {
      return false;
    }
    gathered.add(change.event(spec.prevKv()));
    gatheredBytes += change.version.bytes();
    return true;
  }

  /** Discards the collected events, which will be read again later. */
  void discardGathered() {
    gathered.clear();
    gatheredBytes = 0;
  }

  /** Sends the gathered events. */
  void send(long revision) {
    List<Event> events = gathered;
    gathered = new ArrayList<>();
    gatheredBytes = 0;
    sink.events(this, events, revision);
  }
}
