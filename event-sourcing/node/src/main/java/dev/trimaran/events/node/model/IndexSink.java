package dev.trimaran.events.node.model;

import dev.trimaran.events.core.model.CheckpointPiece;
import dev.trimaran.events.core.model.RecordedEvent;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * Receives recorded events from the state machine, in log order, on the thread that applies
 * commands. Apart from a short pause if the disk falls far behind, only {@link #restore} may block.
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
  void publish();

  /**
   * Returns the part of the index that must be saved in a snapshot. The result reflects the last
   * call to {@link #publish}.
   */
  CheckpointPiece capture();

  /**
   * Restores the index from a snapshot.
   *
   * @param events the number of events in the log when the snapshot was taken, which is also the
   *     next position
   * @param captured the result of {@link #capture}
   * @return false if the index on disk is corrupt. The index is then empty, and the caller must
   *     replay the log from its first entry
   */
  boolean restore(long events, ByteBuffer captured) throws IOException;

  /** Clears the index before the log is replayed from its first entry. */
  void reset() throws IOException;
}
