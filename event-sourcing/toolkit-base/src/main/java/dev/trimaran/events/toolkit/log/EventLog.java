package dev.trimaran.events.toolkit.log;

import java.time.Duration;

/**
 * An event store: in memory, in this process, or a cluster. All behave alike. Calls block, so make
 * them on virtual threads. It is thread-safe.
 *
 * <p>Reads see everything that this object has acknowledged or returned before, whichever node of a
 * cluster answers.
 */
public interface EventLog extends AutoCloseable {

  /**
   * Writes all events of an append or none. They are durable when this returns. Sending the same
   * ids again is safe: the result of events that were recorded before is {@link
   * AppendResult.Written#repeated}.
   *
   * @throws EventLogException when the store refuses it or the outcome is unknown
   */
  AppendResult append(Append append);

  /**
   * Deletes a stream, which then reads as one without events. It can be written again, and its
   * revisions continue. Queries may find the deleted events until a scavenge removes them, and
   * repeated appends are still recognized.
   *
   * @return {@link AppendResult.Written} with the stream's last revision, or {@link
   *     AppendResult.Refused} when the stream was not as expected
   * @throws EventLogException when the store refuses it or the outcome is unknown
   */
  AppendResult delete(String stream, ExpectedRevision expected);

  /**
   * Removes the events of a stream before a revision, for example after closing the books of a
   * year. They never come back. Queries may find them until a scavenge removes them.
   *
   * @param before the first revision that stays; when it is beyond the end, all events go but the
   *     stream still exists
   * @throws EventLogException when the store refuses it or the outcome is unknown
   */
  void truncate(String stream, long before);

  /**
   * Reads a page.
   *
   * @throws EventLogException when no node answers, or the caller has no right to read
   */
  Page read(Read read);

  /**
   * Waits until an event after {@code position} can be read.
   *
   * @param position of the last known event, -1 for none
   * @return whether there is one; false after the timeout
   * @throws EventLogException when no node answers
   */
  boolean awaitBeyond(long position, Duration timeout) throws InterruptedException;

  /**
   * Tells those who watch the store how far a projection is. That is no event, and is not durable.
   * A log that nobody watches does nothing.
   *
   * @throws EventLogException when the report was not taken; the next one replaces it anyway
   */
  default void report(ProjectionReport report) {}

  /** Closes all connections. Acknowledged events are durable. */
  @Override
  void close();
}
