package dev.trimaran.learn.store;

import java.util.List;

/**
 * An event store. The class has a public constructor that takes a {@link Journal}. After a crash a
 * new object starts, and has only the journal.
 */
public interface EventStorage {

  /** Expects a stream without events. */
  long NO_STREAM = -1;

  /** Expects nothing. */
  long ANY = -2;

  /**
   * Appends all events or none. An append whose ids are stored already is a client's retry: it
   * writes nothing, and gets the answer of the first time.
   *
   * @param expected the revision of the stream's last event, {@link #NO_STREAM} or {@link #ANY}
   * @param ids at least one; an event is only an id here
   */
  AppendOutcome append(String stream, long expected, List<String> ids);

  /** The events of a stream from a revision on; none beyond its end. */
  List<StoredEvent> read(String stream, long fromRevision);

  /** The events of all streams from a position on; none beyond the end. */
  List<StoredEvent> readAll(long fromPosition);
}
