package dev.trimaran.events.node.read;

import dev.trimaran.events.core.codec.StoredEvent;
import dev.trimaran.events.core.filter.EventSelector;
import dev.trimaran.events.core.index.EventLocation;
import dev.trimaran.events.core.index.EventLocations;
import dev.trimaran.events.core.index.SealedSegment;
import dev.trimaran.events.core.index.Segment;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.node.storage.EventIndex;
import dev.trimaran.events.node.storage.IndexView;
import dev.trimaran.raft.node.LogReader;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads the events at given positions. */
final class EventFetcher {

  /**
   * The largest gap, in log entries, that a single disk read may span. Reading a few unneeded
   * entries costs less than issuing another read.
   */
  private static final int MAX_GAP = 8;

  /** The largest gap in events, because entries with many events cost more than another read. */
  private static final int MAX_GAP_EVENTS = 64;

  private static final int MAX_LOCATIONS = 512;

  private static final int MAX_LOG_READS = 32;

  /** Enough of an event's data to tell whether it is encrypted, and with which key. */
  private static final int PREFIX_BYTES = 64;

  /** Counts as scavenged, so that it advances a page without being returned to readers. */
  private static final FetchedEvent REJECTED =
      new FetchedEvent(recorded(EntryEvents.REJECTED, -1, -1), true);

  private final EntryEvents.Sources sources;
  private final Supplier<@Nullable Selection> selections;

  EventFetcher(EventIndex index, LogReader log) {
    this(
        new EntryEvents.Sources(
            index,
            log,
            index.caches().newReaderCache(),
            new Object(),
            new Semaphore(MAX_LOG_READS),
            Integer.MAX_VALUE),
        () -> null);
  }

  private EventFetcher(EntryEvents.Sources sources, Supplier<@Nullable Selection> selections) {
    this.sources = sources;
    this.selections = selections;
  }

  /** Returns a fetcher that also reports selected events as scavenged. */
  EventFetcher hiding(Supplier<@Nullable Selection> selected) {
    return new EventFetcher(sources, selected);
  }

  /** Returns a fetcher that reads only the first bytes of each event's data and metadata. */
  EventFetcher withoutPayloads() {
    return new EventFetcher(
        new EntryEvents.Sources(
            sources.index(),
            sources.log(),
            sources.maps(),
            sources.scanLock(),
            sources.logReads(),
            PREFIX_BYTES),
        selections);
  }

  /**
   * Reads the events at consecutive positions, until one does not fit. An event that the selector
   * rejects is returned as {@link #REJECTED}.
   *
   * @param from the first position
   * @param to the end position, exclusive; must be greater than {@code from}
   */
  List<FetchedEvent> range(
      IndexView view, long from, long to, PageBudget budget, EventSelector selector)
      throws IOException {
    List<FetchedEvent> fetched = new ArrayList<>((int) Math.min(to - from, 1024));
    Selection selection = selections.get();
    try (var entries = new EntryEvents(sources, budget, selector)) {
      long at = from;
      while (at < to) {
        EventLocations locations =
            view.segmentAt(at).locations(at, (int) Math.min(to - at, MAX_LOCATIONS));
        long last = locations.entry(locations.end() - 1);
        for (; at < locations.end(); at++) {
          StoredEvent stored = entries.read(locations.entry(at), last, locations.number(at), at);
          if (stored == null) {
            return fetched;
          }
          fetched.add(
              stored == EntryEvents.REJECTED
                  ? REJECTED
                  : fetched(stored, at, locations.revision(at), locations.entry(at), selection));
        }
      }
    }
    return fetched;
  }

  /**
   * Reads the events at the given ascending positions, until one does not fit. Nearby events are
   * fetched in a single read.
   *
   * @param from the first index into {@code positions}
   * @param to the end index, exclusive; must be greater than {@code from}
   */
  List<FetchedEvent> list(IndexView view, long[] positions, int from, int to, PageBudget budget)
      throws IOException {
    List<FetchedEvent> fetched = new ArrayList<>(Math.min(to - from, MAX_LOCATIONS));
    Selection selection = selections.get();
    try (var entries = new EntryEvents(sources, budget, EventSelector.ALL)) {
      for (int start = from; start < to; start += MAX_LOCATIONS) {
        EventLocation[] locations =
            locations(view, positions, start, Math.min(to, start + MAX_LOCATIONS));
        int lastNearby = 0;
        for (int i = 0; i < locations.length; i++) {
          lastNearby = lastNearby(locations, positions, start, Math.max(lastNearby, i));
          EventLocation location = locations[i];
          StoredEvent stored =
              entries.read(
                  location.entry(),
                  locations[lastNearby].entry(),
                  location.number(),
                  positions[start + i]);
          if (stored == null) {
            return fetched;
          }
          fetched.add(
              fetched(
                  stored, positions[start + i], location.revision(), location.entry(), selection));
        }
      }
    }
    return fetched;
  }

  /** The location {@code i} belongs to {@code positions[start + i]}. */
  private static int lastNearby(EventLocation[] locations, long[] positions, int start, int from) {
    int last = from;
    while (last + 1 < locations.length) {
      long entries = locations[last + 1].entry() - locations[last].entry();
      long events = positions[start + last + 1] - positions[start + last];
      if (entries > MAX_GAP || (entries > 1 && events > MAX_GAP_EVENTS)) {
        break;
      }
      last++;
    }
    return last;
  }

  /** Reads the events at the given ascending positions in reverse order, until one does not fit. */
  List<FetchedEvent> reversed(IndexView view, long[] positions, int maxBytes) throws IOException {
    return new PageBudget(maxBytes)
        .backwards(positions.length, (from, to, budget) -> list(view, positions, from, to, budget));
  }

  private static EventLocation[] locations(IndexView view, long[] positions, int from, int to)
      throws IOException {
    EventLocation[] found = new EventLocation[to - from];
    EventLocations cached = null;
    for (int i = from; i < to; i++) {
      long position = positions[i];
      if (cached == null || position < cached.first() || position >= cached.end()) {
        Segment<IOException> segment = view.segmentAt(position);
        // A sealed segment decodes a block from its start, but the open segment has random access.
        long maxGap = segment instanceof SealedSegment ? MAX_LOCATIONS : MAX_GAP;
        int last = i;
        while (last + 1 < to
            && positions[last + 1] - position < MAX_LOCATIONS
            && positions[last + 1] - positions[last] <= maxGap) {
          last++;
        }
        int count = Math.clamp(positions[last] - position + 1, 1, MAX_LOCATIONS);
        cached = segment.locations(position, count);
      }
      found[i - from] = cached.at(position);
    }
    return found;
  }

  private static FetchedEvent fetched(
      StoredEvent stored, long position, long revision, long entry, @Nullable Selection selection)
      throws IOException {
    RecordedEvent event = recorded(stored, position, revision);
    return new FetchedEvent(
        event, stored.scavenged() || (selection != null && selection.contains(event, entry)));
  }

  private static RecordedEvent recorded(StoredEvent stored, long position, long revision) {
    return new RecordedEvent(position, stored.stream(), revision, stored.created(), stored.event());
  }
}
