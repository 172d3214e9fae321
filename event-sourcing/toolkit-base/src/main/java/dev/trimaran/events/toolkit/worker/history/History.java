package dev.trimaran.events.toolkit.worker.history;

import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/**
 * Identifies a log up to a position, for one query. The log has each marked event, and between
 * {@code from} and {@code end} no other event matches the query. A log that has lost its tail and
 * has grown again contradicts one of these statements, or else the reader has missed nothing.
 *
 * @param end the first position that has not been read
 * @param marks the last events that were read, oldest first
 */
public record History(long from, long end, List<Mark> marks) {

  /** One mark would suffice, if a scavenge could not remove its event. */
  static final int MAX_MARKS = 4;

  /** Identifies an event. */
  public record Mark(long position, UUID id, String stream, long revision) {
    static Mark of(RecordedEvent event) {
      return new Mark(event.position(), event.id(), event.stream(), event.revision());
    }
  }

  /** Returns a history that states only the length of the log. */
  public static History reaching(long end) {
    return new History(end, end, List.of());
  }

  /** Returns the statements that also hold for any other query. */
  public History forOtherQuery() {
    return new History(end, end, marks);
  }

  /** Adds a page that begins at or before {@link #end}. */
  History extend(List<RecordedEvent> events, long next) {
    List<Mark> all = new ArrayList<>(marks);
    for (RecordedEvent event :
        events.subList(Math.max(0, events.size() - MAX_MARKS), events.size())) {
      if (event.position() >= end) {
        all.add(Mark.of(event));
      }
    }
    List<Mark> kept = List.copyOf(all.subList(Math.max(0, all.size() - MAX_MARKS), all.size()));
    return new History(
        kept.size() < MAX_MARKS ? from : Math.max(from, kept.getFirst().position()),
        Math.max(end, next),
        kept);
  }
}
