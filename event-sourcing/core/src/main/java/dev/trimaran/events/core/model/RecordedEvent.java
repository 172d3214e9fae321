package dev.trimaran.events.core.model;

/**
 * An event that is recorded in the log. Its data and metadata arrays are shared and must not be
 * modified.
 *
 * @param position the position in {@code $all}; positions start at 0 and have no gaps
 * @param stream the stream that the event was appended to
 * @param revision the revision in the stream. Revisions start at 0 and have no gaps, except that a
 *     tombstone event has the revision {@link ExpectedRevision#TOMBSTONE}
 * @param created the time on the clock of the node that proposed the event, in milliseconds since
 *     1970; not used for ordering
 */
public record RecordedEvent(
    long position, String stream, long revision, long created, ProposedEvent event) {

  public String type() {
    return event.type();
  }
}
