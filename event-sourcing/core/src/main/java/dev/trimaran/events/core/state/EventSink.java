package dev.trimaran.events.core.state;

import dev.trimaran.events.core.model.RecordedEvent;

/** Receives each event that a command records, in order. */
@FunctionalInterface
public interface EventSink {

  /**
   * Receives an event.
   *
   * @param number the event's number within its command, starting at 0
   * @param event the event; its data and metadata are omitted unless it belongs to a metadata
   *     stream
   */
  void recorded(int number, RecordedEvent event);
}
