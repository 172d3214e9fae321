package dev.trimaran.learn.store;

import java.util.List;

/**
 * An event store. Your class needs a public constructor that takes a {@link Journal}. After a
 * crash, a new instance is created, which must recover its state from the journal.
 */
public interface EventStorage {

  /** The expected revision that requires the stream to be empty. */
  long NO_STREAM = -1;

  /** The expected revision that accepts the stream at any revision. */
  long ANY = -2;

  /**
   * Appends events atomically. If events with these IDs are already stored, the call is a client's
   * retry. The method must then write nothing and return the same result as the original call.
   *
   * @param expected the revision of the stream's last event, {@link #NO_STREAM} or {@link #ANY}
   * @param ids the events, at least one; in this exercise, an event consists only of its ID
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
