package dev.trimaran.events.node.read;

import dev.trimaran.events.core.codec.StoredEvent;
import dev.trimaran.events.core.index.EventLocation;
import dev.trimaran.events.core.index.EventLocations;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.node.storage.EventIndex;
import dev.trimaran.events.node.storage.IndexView;
import dev.trimaran.raft.node.LogReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Reads the events at given positions. */
final class EventFetcher {

  /**
   * The largest gap, in log entries, that a single disk read may span. Reading a few unneeded
   * entries costs less than issuing another read.
   */
  private static final int MAX_GAP = 8;

  private static final int MAX_LOCATIONS = 512;

  /** How many events a backwards read fetches at a time. */
  private static final int BACKWARD_BATCH = 64;

  private final EventIndex index;
  private final LogReader log;
  private final DecodedChunks chunks = new DecodedChunks();

  EventFetcher(EventIndex index, LogReader log) {
    this.index = index;
    this.log = log;
  }

  private EntryEvents entries(int maxBytes) {
    return new EntryEvents(index, new EntryCursor(index, log, maxBytes), chunks);
  }

  /**
   * Reads the events at consecutive positions. Stops before the total size exceeds {@code
   * maxBytes}, but always reads at least one event.
   *
   * @param from the first position
   * @param to the end position, exclusive; must be greater than {@code from}
   */
  List<FetchedEvent> range(IndexView view, long from, long to, int maxBytes) throws IOException {
    EntryEvents entries = entries(maxBytes);
    List<FetchedEvent> fetched = new ArrayList<>((int) Math.min(to - from, 1024));
    long bytes = 0;
    long at = from;
    while (at < to) {
      EventLocations locations =
          view.segmentAt(at).locations(at, (int) Math.min(to - at, Integer.MAX_VALUE));
      long last = locations.entry(locations.end() - 1);
      while (at < locations.end()) {
        long entry = locations.entry(at);
        long end = at + 1;
        while (end < locations.end() && locations.entry(end) == entry) {
          end++;
        }
        int count = (int) (end - at);
        for (StoredEvent stored : entries.read(entry, last, locations.number(at), count)) {
          FetchedEvent item = fetched(stored, at, locations.revision(at));
          bytes += item.bytes();
          if (bytes > maxBytes && !fetched.isEmpty()) {
            return fetched;
          }
          fetched.add(item);
          at++;
        }
      }
    }
    return fetched;
  }

  /**
   * Reads the events at the given ascending positions. Stops before the total size exceeds {@code
   * maxBytes}, but always reads at least one event. Nearby events are fetched in a single read.
   *
   * @param from the first index into {@code positions}
   * @param to the end index, exclusive; must be greater than {@code from}
   */
  List<FetchedEvent> list(IndexView view, long[] positions, int from, int to, int maxBytes)
      throws IOException {
    EventLocation[] locations = locations(view, positions, from, to);
    EntryEvents entries = entries(maxBytes);
    List<FetchedEvent> fetched = new ArrayList<>(to - from);
    long bytes = 0;
    int lastNearby = 0;
    int i = 0;
    while (i < locations.length) {
      lastNearby = Math.max(lastNearby, i);
      while (lastNearby + 1 < locations.length
          && locations[lastNearby + 1].entry() - locations[lastNearby].entry() <= MAX_GAP) {
        lastNearby++;
      }
      EventLocation location = locations[i];
      int count = countConsecutive(locations, i);
      for (StoredEvent stored :
          entries.read(location.entry(), locations[lastNearby].entry(), location.number(), count)) {
        FetchedEvent item = fetched(stored, positions[from + i], locations[i].revision());
        bytes += item.bytes();
        if (bytes > maxBytes && !fetched.isEmpty()) {
          return fetched;
        }
        fetched.add(item);
        i++;
      }
    }
    return fetched;
  }

  /**
   * Reads the events at the given positions in reverse order. The positions must be in ascending
   * order. Stops before the total size exceeds {@code maxBytes}, but always reads at least one
   * event.
   */
  List<FetchedEvent> reversed(IndexView view, long[] positions, int maxBytes) throws IOException {
    List<FetchedEvent> found = new ArrayList<>();
    long bytes = 0;
    int step = BACKWARD_BATCH;
    int at = positions.length;
    while (at > 0) {
      int start = Math.max(0, at - step);
      List<FetchedEvent> fetched = list(view, positions, start, at, maxBytes);
      if (fetched.size() < at - start) {
        step = (at - start) / 2; // large events: fetch fewer at a time, down to one
        continue;
      }
      for (FetchedEvent item : fetched.reversed()) {
        bytes += item.bytes();
        if (bytes > maxBytes && !found.isEmpty()) {
          return found;
        }
        found.add(item);
      }
      at = start;
    }
    return found;
  }

  /**
   * Returns how many locations, starting at index {@code from}, refer to consecutive events in the
   * same log entry.
   */
  private static int countConsecutive(EventLocation[] locations, int from) {
    int to = from + 1;
    while (to < locations.length
        && locations[to].entry() == locations[from].entry()
        && locations[to].number() == locations[from].number() + (to - from)) {
      to++;
    }
    return to - from;
  }

  private static EventLocation[] locations(IndexView view, long[] positions, int from, int to)
      throws IOException {
    EventLocation[] found = new EventLocation[to - from];
    EventLocations cached = null;
    for (int i = from; i < to; i++) {
      long position = positions[i];
      if (cached == null || position < cached.first() || position >= cached.end()) {
        cached = view.segmentAt(position).locations(position, MAX_LOCATIONS);
      }
      found[i - from] = cached.at(position);
    }
    return found;
  }

  private static FetchedEvent fetched(StoredEvent stored, long position, long revision) {
    return new FetchedEvent(
        new RecordedEvent(position, stored.stream(), revision, stored.created(), stored.event()),
        stored.scavenged());
  }
}
