package dev.trimaran.events.node.model;

import dev.trimaran.events.core.model.RecordedEvent;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * Receives recorded events from the state machine, in log order, on the thread that applies
 * commands. Only {@link #restore}, which runs at startup, may block on the disk.
 */
public interface IndexSink {

  /**
   * Adds the events of a command.
   *
   * @param entry the index of the command's log entry
   * @param command the encoded command, which neither the caller nor the index may modify
   * @param events the recorded events, in command order; their data and metadata are ignored
   */
  void recorded(long entry, byte[] command, List<RecordedEvent> events);

  /** Makes all events that have been added so far visible to readers. */
  void publish();

  /**
   * Returns the part of the index that must be saved in a snapshot. The result reflects the last
   * call to {@link #publish}.
   */
  byte[] capture();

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
