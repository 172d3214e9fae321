package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.Selection;
import java.util.List;

/**
 * Reads the waiting events of a quarantined stream, in order. A projection quarantines a stream
 * when one of its events fails. That event and all later events of the stream then wait to be
 * applied.
 *
 * <p>The events are normally read from the stream itself. If the stream has since been deleted or
 * truncated, they are read from the whole log with a query instead, because queries can still
 * return deleted events.
 */
final class WaitingEvents {

  private final EventLog log;
  private final EventQuery query;
  private final String stream;
  private final long until;
  private Read read;
  private boolean done;

  /** The revision of the next event. */
  private long revision;

  /** A lower bound for the position of the next event. */
  private long position;

  /**
   * Creates a reader.
   *
   * @param first the first waiting event
   * @param until the position to stop at, exclusive
   */
  WaitingEvents(ProjectionContext context, EventQuery query, Quarantined first, long until) {
    this.log = context.log();
    this.query = query;
    this.stream = first.stream();
    this.until = until;
    this.revision = first.revision();
    this.position = first.position();
    this.read = Read.stream(stream).from(revision).atMost(context.options().batch()).upToDate();
  }

  /** Returns whether all events have been read. */
  boolean isDone() {
    return done;
  }

  /**
   * Returns the next events that the projection handles. The list can be empty even though more
   * events follow.
   */
  List<RecordedEvent> next() {
    Page page = log.read(read);
    if (read.selection() instanceof Selection.Stream && hasHiddenEvents(page)) {
      read = Read.matching(query).from(position).atMost(read.maxEvents()).upToDate();
      page = log.read(read);
    }
    read = read.from(page.next());
    done = page.end() || reachesStopPosition(page);
    List<RecordedEvent> found =
        page.events().stream()
            .filter(event -> event.stream().equals(stream) && event.position() < until)
            .toList();
    if (!found.isEmpty()) {
      revision = found.getLast().revision() + 1;
      position = found.getLast().position() + 1;
    }
    return found.stream().filter(event -> query.matches(event.event())).toList();
  }

  /** Returns whether all events after this page are at or past the position {@link #until}. */
  private boolean reachesStopPosition(Page page) {
    return read.selection() instanceof Selection.Matching
        ? page.next() >= until
        : !page.events().isEmpty() && page.events().getLast().position() >= until - 1;
  }

  /**
   * Returns whether any of the stream's remaining events are hidden by a deletion or truncation.
   */
  private boolean hasHiddenEvents(Page page) {
    if (page.events().isEmpty()) {
      return page.last() == Page.NONE || page.last() >= revision;
    }
    return page.events().getLast().revision() != revision + page.events().size() - 1;
  }
}
