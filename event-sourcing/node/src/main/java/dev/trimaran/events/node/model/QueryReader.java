package dev.trimaran.events.node.model;

import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.RecordedEvent;
import java.io.IOException;
import java.util.List;

/**
 * Reads the events that match a query, across all streams. Matches are found in the index, so only
 * matching events are read from the log. System events, whose type or stream name starts with
 * {@code $}, never match.
 */
public interface QueryReader {

  /**
   * Reads a page of matching events.
   *
   * @param from the start position, inclusive in both directions; use {@code Long.MAX_VALUE} to
   *     read backwards from the end
   * @param maxEvents the maximum number of events to read, including events that are left out of
   *     the page
   * @param maxBytes the maximum total size of data and metadata; a single larger event is still
   *     returned
   */
  MatchPage readMatching(
      EventQuery query, long from, Direction direction, int maxEvents, int maxBytes)
      throws IOException;

  /**
   * A page of matching events. A page can be empty even though later events match. Even then,
   * {@code next} has advanced, and the caller should continue from there.
   *
   * @param next the position at which the next page starts, or -1 if a backwards read reached the
   *     start
   * @param end whether there are no more matches in this direction, as of position {@code last}
   * @param last the position of the last event in the log, or -1 if the log is empty
   */
  record MatchPage(List<RecordedEvent> events, long next, boolean end, long last) {
    public MatchPage {
      events = List.copyOf(events);
    }
  }
}
