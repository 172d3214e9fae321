package dev.trimaran.events.node.model;

import dev.trimaran.events.core.model.StreamMetadata;
import dev.trimaran.events.core.model.StreamState;

/**
 * A thread-safe, in-memory view of the <em>head</em> of each stream: the stream's last revision,
 * deletion state and retention limits. The view is consistent with the events that the index has
 * made visible to readers. A call may block while a batch of commands is being applied.
 */
public interface Heads {

  /** Returns whether a call would currently return without blocking. */
  boolean isReady();

  /** Returns the head of a stream. */
  Head head(String stream);

  /**
   * Returns the state of the stream that holds the metadata of {@code stream}. The result is the
   * same whether or not {@code stream} has been permanently deleted.
   */
  StreamState metadataStreamState(String stream);

  /** Returns the number of streams, including deleted streams. */
  long streamCount();

  /**
   * The state of a stream and the limits on its visible events.
   *
   * @param nextPosition the next position in the log at the time the head was read
   */
  record Head(StreamState state, StreamMetadata metadata, long nextPosition) {}
}
