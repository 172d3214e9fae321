package dev.trimaran.raft.kv.watch;

import dev.trimaran.raft.client.mvcc.Event;
import java.util.ArrayList;
import java.util.List;

/** One watch of a {@link WatchHub}; its state belongs to the hub. */
public final class Watcher {

  final WatchSpec spec;
  final WatchSink sink;

  /** The first revision that was not sent yet; earlier changes are skipped. */
  long next;

  /** The events collected in the current pass. */
  List<Event> gathered = new ArrayList<>();

  long gatheredBytes;

  /** Whether this watch takes part in the current catch-up slice. */
  boolean inSlice;

  Watcher(WatchSpec spec, WatchSink sink) {
    this.spec = spec;
    this.sink = sink;
  }

  public WatchSpec spec() {
    return spec;
  }

  /** Collects a change if it passes this watch's filters, and returns whether it did. */
  boolean gather(Change change) {
    boolean filtered = change.version.tombstone() ? spec.noDelete() : spec.noPut();
    if (change.version.modRevision() < next || filtered) {
      return false;
    }
    gathered.add(change.event(spec.prevKv()));
    gatheredBytes += change.version.bytes();
    return true;
  }

  /** Discards the collected events, which will be read again later. */
  void drop() {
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
