package dev.trimaran.events.node.model;

import dev.trimaran.events.core.model.RecordedEvent;
import java.nio.ByteBuffer;

/**
 * Receives recorded events from the state machine, in log order, on the thread that applies
 * commands. The methods block only if a large command leaves the disk far behind.
 */
public interface IndexSink {

  /**
   * Adds an event, whose data and metadata are ignored.
   *
   * @param entry the index of the command's log entry
   * @param number the event's number within its command
   */
  void recorded(long entry, int number, RecordedEvent event);

  /**
   * Offers a command that has recorded events to the cache. Nobody may modify the buffer afterward.
   */
  default void cache(long entry, ByteBuffer command) {}

  /** Makes all events that have been added so far visible to readers. */
  default void publish() {}
}
