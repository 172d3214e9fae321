package dev.trimaran.events.node.model;

import dev.trimaran.events.core.model.RecordedEvent;

/**
 * Receives recorded events from the state machine, in log order, on the thread that applies
 * commands.
 */
public interface IndexSink {

  /**
   * Adds an event, whose data and metadata are ignored.
   *
   * @param entry the index of the command's log entry
   * @param number the event's number within its command
   */
  void recorded(long entry, int number, RecordedEvent event);
}
