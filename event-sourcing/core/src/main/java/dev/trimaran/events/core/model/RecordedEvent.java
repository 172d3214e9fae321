package dev.trimaran.events.core.model;

/**
 * An event that is recorded in the log. Its data and metadata arrays are shared and must not be
 * modified.
 *
 * @param position the position in {@code $all}; positions start at 0 and have no gaps
 * @param stream the stream that the event was appended to
 * @param revision the revision in the stream. Revisions start at 0 and have no gaps, except that a
 *     tombstone event has the revision {@link ExpectedRevision#TOMBSTONE} and that an imported
 *     stream may lack the events that its source had scavenged
 * @param created the time on the clock of the node that proposed the event, in milliseconds since
 *     1970; not used for ordering
 * @param startsStream whether the index lists the event in {@code $streams}. Only the state machine
 *     sets this for an event whose revision is not 0
 */
public record RecordedEvent(
    long position,
    String stream,
    long revision,
    long created,
    ProposedEvent event,
    boolean startsStream) {

  public RecordedEvent(
      long position, String stream, long revision, long created, ProposedEvent event) {
    this(position, stream, revision, created, event, revision == 0);
  }

  public String type() {
    return event.type();
  }
}
