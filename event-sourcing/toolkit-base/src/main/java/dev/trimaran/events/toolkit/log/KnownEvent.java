package dev.trimaran.events.toolkit.log;

import java.util.UUID;

/**
 * Identifies the last event of a stream that a reader has processed. If the stream still has this
 * event at the same revision, the reader can continue after the event. Otherwise the stream was
 * truncated or rewritten and must be read from the start.
 */
public record KnownEvent(long revision, UUID id) {

  public static KnownEvent of(RecordedEvent event) {
    return new KnownEvent(event.revision(), event.id());
  }

  /**
   * Returns whether the stream still has this event at its revision.
   *
   * @param event the first event returned by reading the stream from this revision
   */
  public boolean is(RecordedEvent event) {
    return equals(of(event));
  }
}
