package dev.trimaran.learn.store;

import java.util.List;

/**
 * An event store. Your class needs a public constructor that takes a {@link Journal}. After a
 * crash, a new instance is created, which must recover its state from the journal. A list that a
 * read has returned must not change when more events are appended.
 */
public interface EventStorage {

  /** The expected revision that requires the stream to be empty. */
  long NO_STREAM = -1;

  /** The expected revision that accepts the stream at any revision. */
  long ANY = -2;

  /**
   * Appends events atomically. If events with these IDs are already stored, a client is retrying an
   * earlier call. The method must then write nothing and return the same result as the original
   * call.
   *
   * @param expected the revision that the stream's last event must have, or {@link #NO_STREAM} or
   *     {@link #ANY}
   * @param ids the IDs of one or more events; in this exercise, an event consists only of its ID
   */
  AppendOutcome append(String stream, long expected, List<String> ids);

  /**
   * Returns the events of a stream, starting at a revision. The list is empty if the revision is
   * beyond the end.
   */
  List<StoredEvent> read(String stream, long fromRevision);

  /**
   * Returns the events of all streams, starting at a position. The list is empty if the position is
   * beyond the end.
   */
  List<StoredEvent> readAll(long fromPosition);
}
