package dev.trimaran.events.toolkit.log;

import java.time.Duration;
import java.util.List;

/**
 * An event store. The in-memory, embedded, remote and PostgreSQL implementations pass the same
 * contract tests. Implementations are thread-safe. All methods block, so prefer to call them from
 * virtual threads.
 *
 * <p>A read sees every event that this instance has previously acknowledged or returned, regardless
 * of which cluster node serves the read.
 *
 * <p>To wait indefinitely, pass {@code ChronoUnit.FOREVER.getDuration()} as a timeout.
 */
public interface EventLog extends AutoCloseable {

  /**
   * Appends events atomically. The events are durable when this method returns. Retrying with the
   * same event ids is safe: if the events were already recorded, {@link
   * AppendResult.Written#repeated} is true in the result.
   *
   * <p>A cluster or an embedded store recognizes a retry while the original is among its latest
   * 100,000 events. It recognizes a later retry only if the append expects a revision or no stream,
   * and the original events are still readable.
   *
   * @throws EventLogException if the store rejects the request or the outcome is unknown
   */
  AppendResult append(Append append);

  /**
   * Soft-deletes a stream, which then appears empty. The stream can be written to again, and its
   * revisions continue from where they left off. Queries may still return the deleted events until
   * a scavenge (the store's disk cleanup) removes them. If an append succeeded before the deletion
   * and is retried afterward, the retry is still detected as a duplicate, within the limits of
   * {@link #append}.
   *
   * @return {@link AppendResult.Written} with the stream's last revision, or {@link
   *     AppendResult.Refused} if the expected revision did not match
   * @throws EventLogException if the store rejects the request or the outcome is unknown
   */
  AppendResult delete(String stream, ExpectedRevision expected);

  /**
   * Removes the events of a stream that precede a revision, for example after closing the books for
   * a year. Truncation cannot be undone. Queries may still return the events until a scavenge (the
   * store's disk cleanup) removes them.
   *
   * @param before the first revision to keep; if it is past the end of the stream, all events are
   *     removed but the stream continues to exist
   * @throws EventLogException if the store rejects the request or the outcome is unknown
   */
  void truncate(String stream, long before);

  /**
   * Permanently erases the data of all events and snapshots of a data subject, which {@code
   * JsonEvents.subject} names. The events remain, with empty data and with {@code $shredded} in
   * their metadata. Later events of the subject are stored as usual. A Trimaran store needs a
   * master key, and the caller must be an administrator.
   *
   * <p>Each call then appends an event for {@code Projection.onForgotten}, even if the subject had
   * no data. If the call fails, repeat it.
   *
   * @return whether the subject had data that was not yet erased
   * @throws EventLogException if the log cannot erase data or the outcome is unknown
   */
  default boolean forget(String subject) {
    throw new EventLogException(
        EventLogException.Kind.INVALID,
        getClass().getName()
            + " does not implement forget; a log that wraps another must delegate it");
  }

  /**
   * Erases stored events that do not name their data subject, as if they had named it. {@code
   * EventStore.forget} finds such events. A log that wraps another log should delegate this method.
   *
   * @return false if the log cannot do that. A Trimaran store cannot, because it has not encrypted
   *     these events
   */
  default boolean eraseAs(String subject, List<Long> positions) {
    return false;
  }

  /**
   * Reads one page of events.
   *
   * @throws EventLogException if no node responds or the caller does not have read permission
   */
  Page read(Read read);

  /**
   * Waits until an event after {@code position} can be read.
   *
   * @param position the position of the last known event, or -1 if there is none
   * @return true if such an event exists, or false if the timeout elapsed first
   * @throws EventLogException if no node responds
   */
  boolean awaitBeyond(long position, Duration timeout) throws InterruptedException;

  /**
   * Fails if the log cannot reach a position until the calling thread has committed its own
   * transaction. Call it before waiting for a worker, with {@link Long#MAX_VALUE} if that worker
   * has to append. A log that wraps another log should delegate this method.
   *
   * @throws EventLogException if the thread would wait for itself
   */
  default void checkCanAwait(long position) {}

  /**
   * Reports the progress of a projection to the store, for monitoring. A report is not an event and
   * is not durable. The default implementation does nothing.
   *
   * @throws EventLogException if the report was not accepted; there is no need to retry, because
   *     the next report supersedes it
   */
  default void report(ProjectionReport report) {}

  /**
   * Returns the {@code host:port} addresses that this log connects to, or an empty list if it has
   * none. A log that wraps another log should delegate this method, because a test that resets a
   * store finds its workers by their addresses. A PostgreSQL log returns opaque names instead.
   */
  default List<String> endpoints() {
    return List.of();
  }

  /**
   * Returns the name of the user whose permissions filter the results of queries, or an empty
   * string if there is no such user or the name is unknown. A log that wraps another log should
   * delegate this method, because each user needs a separate audit of tags.
   */
  default String user() {
    return "";
  }

  /**
   * Returns whether the events survive the application's process. A log that wraps another log
   * should delegate this method, because a new worker treats the old events of a test differently.
   */
  default boolean isDurable() {
    return true;
  }

  /** Closes all connections. No data is lost, because acknowledged events are already durable. */
  @Override
  void close();
}
