package dev.trimaran.chaos.process.events;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/** Records which events the writers sent and which were acknowledged. This class is thread-safe. */
final class Ledger {

  /** The location of an event, as acknowledged to a writer or seen by a reader. */
  record EventLocation(String stream, long revision, long position) {}

  private final Set<String> tried = ConcurrentHashMap.newKeySet();
  private final Map<String, EventLocation> acknowledged = new ConcurrentHashMap<>();

  /** Records events that are about to be sent. */
  void recordAttempt(List<String> ids) {
    tried.addAll(ids);
  }

  /**
   * Records that all events of an append were acknowledged.
   *
   * @param last the location of the last event
   */
  void acknowledged(List<String> ids, EventLocation last) {
    for (int i = 0; i < ids.size(); i++) {
      long before = ids.size() - 1L - i;
      acknowledged.put(
          ids.get(i),
          new EventLocation(last.stream(), last.revision() - before, last.position() - before));
    }
  }

  boolean wasTried(String id) {
    return tried.contains(id);
  }

  /** Returns the locations of the acknowledged events by event ID. */
  Map<String, EventLocation> acknowledged() {
    return acknowledged;
  }
}
