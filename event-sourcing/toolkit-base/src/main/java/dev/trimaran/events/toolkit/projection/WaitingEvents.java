package dev.trimaran.events.toolkit.projection;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.util.List;

/**
 * Reads the waiting events of a quarantined stream from the stream itself, in order. If a deletion
 * or a truncation hides some of them, only a query over the whole log can still return them.
 */
final class WaitingEvents {

  private final EventLog log;
  private final long until;
  private Read read;
  private boolean done;
  private boolean hidden;

  /** The revision of the next event. */
  private long revision;

  /**
   * Creates a reader.
   *
   * @param first the first waiting event
   * @param until the position to stop at, exclusive
   */
  WaitingEvents(ProjectionContext context, Quarantined first, long until) {
    this.log = context.log();
    this.until = until;
    this.revision = first.revision();
    this.read =
        Read.stream(first.stream()).from(revision).atMost(context.options().batch()).upToDate();
  }

  /** Returns whether all events have been read, or the remaining events are hidden. */
  boolean isDone() {
    return done || hidden;
  }

  boolean areHidden() {
    return hidden;
  }

  /** Returns the next events of any type. The list can be empty even though more events follow. */
  List<RecordedEvent> next() {
    Page page = log.read(read);
    hidden = hasHiddenEvents(page);
    if (hidden) {
      return List.of();
    }
    List<RecordedEvent> events = page.events();
    read = read.from(page.next());
    revision += events.size();
    done = page.end() || (!events.isEmpty() && events.getLast().position() >= until - 1);
    return events.stream().filter(event -> event.position() < until).toList();
  }

  private boolean hasHiddenEvents(Page page) {
    if (page.events().isEmpty()) {
      return page.last() == Page.NONE || page.last() >= revision;
    }
    return page.events().getLast().revision() != revision + page.events().size() - 1;
  }
}
