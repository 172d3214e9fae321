package dev.trimaran.chaos.process.watch;

import dev.trimaran.raft.client.etcd.WatchResponse;
import dev.trimaran.raft.client.mvcc.Event;
import dev.trimaran.raft.client.mvcc.KeyValue;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/**
 * One watcher's copy of the keys, and the checks of what it receives. The promises are etcd's: a
 * watch delivers every change once, in order and with whole revisions, and it ends with a
 * compaction only if a revision that it needs is gone.
 */
final class Mirror {

  private static final int MAX_VIOLATIONS = 5;

  /** A put or deletion that the store has acknowledged. */
  record Change(String key, long revision) {}

  private final Map<String, KeyValue> keys = new TreeMap<>();
  private final Set<Change> delivered = new HashSet<>();

  /** For each list, its revision and the last revision to which a watch has followed it. */
  private final NavigableMap<Long, Long> followed = new TreeMap<>();

  private final List<String> violations = new ArrayList<>();

  /** The revision of the copy, or 0 if the keys must be listed first. */
  private long revision;

  private int compactions;

  synchronized long revision() {
    return revision;
  }

  /** Starts from a list, or compares the copy with a list of its own revision. */
  synchronized void listed(long listRevision, List<KeyValue> list) {
    Map<String, KeyValue> listed = new TreeMap<>();
    list.forEach(each -> listed.put(each.getKey().toStringUtf8(), each));
    if (listRevision != revision) {
      followed.put(listRevision, listRevision);
    } else if (!listed.equals(keys)) {
      Set<String> all = new HashSet<>(keys.keySet());
      all.addAll(listed.keySet());
      all.removeIf(key -> keys.containsKey(key) && keys.get(key).equals(listed.get(key)));
      violated("the events up to revision %s do not yield the stored %s".formatted(revision, all));
    }
    keys.clear();
    keys.putAll(listed);
    revision = listRevision;
  }

  synchronized void received(WatchResponse response) {
    if (response.getCompactRevision() != 0) {
      if (response.getCompactRevision() <= revision + 1) {
        violated(
            "a watch that needs revision %s ended for a compaction at %s"
                .formatted(revision + 1, response.getCompactRevision()));
      }
      compactions++;
      revision = 0;
      return;
    }
    long before = revision;
    for (Event event : response.getEventsList()) {
      long next = event.getKv().getModRevision();
      if (next <= before || next < revision) {
        violated("an event of revision %s came after revision %s".formatted(next, revision));
      }
      apply(event);
      revision = Math.max(revision, next);
    }
    if (response.getEventsCount() == 0 && !response.getCreated() && !response.getCanceled()) {
      revision = Math.max(revision, response.getHeader().getRevision()); // A progress notification
    }
    followed.put(followed.lastKey(), revision);
  }

  private void apply(Event event) {
    KeyValue next = event.getKv();
    String key = next.getKey().toStringUtf8();
    boolean isPut = event.getType() == Event.EventType.PUT;
    KeyValue before = isPut ? keys.put(key, next) : keys.remove(key);
    boolean follows =
        isPut
            ? next.getVersion() == (before == null ? 1 : before.getVersion() + 1)
            : before != null;
    // A compaction may have removed the previous value.
    if (!follows || (event.hasPrevKv() && !event.getPrevKv().equals(before))) {
      violated(
          "the event for %s at revision %s does not follow from the previous event"
              .formatted(key, next.getModRevision()));
    }
    delivered.add(new Change(key, next.getModRevision()));
  }

  private void violated(String text) {
    if (violations.size() < MAX_VIOLATIONS) {
      violations.add(text);
    }
  }

  /** Returns the violations, including each acknowledged change that a watch has passed over. */
  synchronized List<String> violations(List<Change> acknowledged) {
    for (Change change : acknowledged) {
      Map.Entry<Long, Long> span = followed.lowerEntry(change.revision());
      if (span != null && change.revision() <= span.getValue() && !delivered.contains(change)) {
        violated("a watch missed %s at revision %s".formatted(change.key(), change.revision()));
      }
    }
    return List.copyOf(violations);
  }

  synchronized int events() {
    return delivered.size();
  }

  /** Returns how often a compaction has overtaken the watcher. */
  synchronized int compactions() {
    return compactions;
  }
}
