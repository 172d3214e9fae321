package dev.trimaran.events.toolkit.log;

import java.time.Instant;
import java.util.UUID;

/**
 * An event stored in the log. Its arrays are shared and must not be modified.
 *
 * @param position the event's position in the log; positions increase, and are never negative
 * @param stream the stream that the event was appended to
 * @param revision the event's number within its stream; revisions start at 0 and have no gaps
 * @param created the time at which a node accepted the event, by that node's clock. Clocks can
 *     differ, so a later event can have an earlier time
 */
public record RecordedEvent(
    long position, String stream, long revision, Instant created, ProposedEvent event) {

  public String type() {
    return event.type();
  }

  public UUID id() {
    return event.id();
  }
}
