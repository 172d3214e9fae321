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
   * @param command the encoded command, which neither side may modify
   * @param events the recorded events, in command order; their data and metadata are ignored
   */
  void recorded(long entry, byte[] command, List<RecordedEvent> events);

  /** Makes the events of a batch visible to readers. */
  void publish();

  /**
   * Returns the part of the index that a checkpoint must contain, as of the last {@link #publish}.
   */
  byte[] capture();

  /**
   * Restores the index from a checkpoint.
   *
   * @param events the number of events in the log at the checkpoint, which is also the next
   *     position
   * @param captured the result of {@link #capture}
   * @return false if the index on disk is corrupt. The index is then empty, and the caller must
   *     replay the log from its first entry
   */
  boolean restore(long events, ByteBuffer captured) throws IOException;

  /** Clears the index before the log is replayed from its first entry. */
  void reset() throws IOException;
}
