package dev.trimaran.events.node.read;

import dev.trimaran.events.core.condition.TaggedEvents;
import dev.trimaran.events.core.index.Matches;
import dev.trimaran.events.core.index.Segment;
import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.RecordedEvent;
import dev.trimaran.events.core.model.StreamNames;
import dev.trimaran.events.node.model.Heads;
import dev.trimaran.events.node.model.QueryReader.MatchPage;
import dev.trimaran.events.node.model.ReadMeter;
import dev.trimaran.events.node.storage.IndexView;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads the events that match a query, by searching the index segments that the table names. */
final class QueryReads {

  private static final int MAX_PAGE_EVENTS = 4096;

  /**
   * The maximum number of segments searched per page, so that a query with few matches still
   * returns promptly.
   */
  private static final int MAX_SEGMENTS = 1024;

  /** The memory for the cursor of each type or tag in a large query. */
  private static final int BYTES_PER_TERM = 384;

  private final EventFetcher fetcher;
  private final TaggedEvents<IOException> table;

  QueryReads(EventFetcher fetcher, Heads heads) {
    this.table = new TaggedEvents<>(heads.keys(), heads);
    this.fetcher = fetcher;
  }

  /** The parameters of a read. */
  record QueryRequest(
      EventQuery query, long from, Direction direction, int maxEvents, int maxBytes) {}

  MatchPage read(IndexView view, QueryRequest request) throws IOException {
    ReadMeter.reserve((long) request.query.terms() * BYTES_PER_TERM);
    long last = view.next() - 1;
    return switch (request.direction) {
      case FORWARDS -> {
        if (request.from > last) {
          yield new MatchPage(List.of(), request.from, true, last);
        }
        MatchedPositions found = search(view, request, request.from);
        List<FetchedEvent> fetched =
            found.positions.length == 0
                ? List.of()
                : fetcher.list(
                    view,
                    found.positions,
                    0,
                    found.positions.length,
                    new PageBudget(request.maxBytes));
        long next = found.next(fetched.size());
        yield new MatchPage(events(fetched), next, next > last, last);
      }
      case BACKWARDS -> {
        long from = Math.min(request.from, last);
        if (from < 0) {
          yield new MatchPage(List.of(), -1, true, last);
        }
        MatchedPositions found = search(view, request, from);
        long[] ascending = new long[found.positions.length];
        for (int i = 0; i < ascending.length; i++) {
          ascending[i] = found.positions[ascending.length - 1 - i];
        }
        List<FetchedEvent> fetched = fetcher.reversed(view, ascending, request.maxBytes);
        long next = found.next(fetched.size());
        yield new MatchPage(events(fetched), next, next < 0, last);
      }
    };
  }

  /**
   * Matching positions, in the direction of the read.
   *
   * @param resumeAt the position at which the search continues after these matches
   */
  private record MatchedPositions(long[] positions, long resumeAt) {

    /** Returns where the next page starts if only the first {@code read} positions were read. */
    long next(int read) {
      return read < positions.length ? positions[read] : resumeAt;
    }
  }

  private MatchedPositions search(IndexView view, QueryRequest request, long from)
      throws IOException {
    int step = request.direction == Direction.FORWARDS ? 1 : -1;
    long[] positions = new long[16];
    int max = Math.min(request.maxEvents, MAX_PAGE_EVENTS);
    int count = 0;
    long next = skip(view, request, from);
    for (int i = 0; i < MAX_SEGMENTS && next >= 0 && next < view.next(); i++) {
      Segment<IOException> segment = view.segmentAt(next);
      var matches = new Matches<>(segment, request.query, request.direction);
      long match = matches.next(next);
      // The newest segment may contain events that were added after this view was created.
      while (match != Matches.NONE && match < view.next()) {
        if (count == positions.length) {
          positions = Arrays.copyOf(positions, count * 2);
        }
        positions[count++] = match;
        if (count == max) {
          return new MatchedPositions(Arrays.copyOf(positions, count), match + step);
        }
        match = matches.next(match + step);
      }
      next =
          skip(
              view, request, step > 0 ? Math.min(segment.end(), view.next()) : segment.first() - 1);
    }
    return new MatchedPositions(Arrays.copyOf(positions, count), next);
  }

  /**
   * Returns the nearest position that may match, or the end of the view. The newest segment is in
   * memory, so searching it is cheaper than asking the table.
   */
  private long skip(IndexView view, QueryRequest request, long from) throws IOException {
    List<EventQuery.Item> items = request.query.items();
    if (from < 0 || from >= view.segments().getLast().first() || items.isEmpty()) {
      return from;
    }
    long nearest = TaggedEvents.NONE;
    for (EventQuery.Item item : items) {
      long found = item.isEmpty() ? from : table.skip(item, from, request.direction);
      if (found != TaggedEvents.NONE && view.numberAt(found) == view.numberAt(from)) {
        return from;
      }
      nearest = TaggedEvents.nearer(nearest, found, request.direction);
    }
    boolean isAtEnd = nearest == TaggedEvents.NONE && request.direction == Direction.FORWARDS;
    return isAtEnd ? view.next() : Math.min(nearest, view.next());
  }

  private static List<RecordedEvent> events(List<FetchedEvent> fetched) {
    List<RecordedEvent> events = new ArrayList<>(fetched.size());
    for (FetchedEvent item : fetched) {
      if (!item.scavenged() && !isSystem(item.event())) {
        events.add(item.event());
      }
    }
    return events;
  }

  private static boolean isSystem(RecordedEvent event) {
    return StreamNames.isSystem(event.stream(), event.event().type());
  }
}
