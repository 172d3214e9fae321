package dev.trimaran.events.toolkit.log;

import java.util.List;

/**
 * One page of events, in the direction of the read. A page can be empty even though more events
 * follow, so keep reading from {@code next} until {@code end} is true.
 *
 * @param next the revision or position at which the next page starts, or -1 if a backward read has
 *     passed the first event
 * @param end whether there are currently no more events in this direction
 * @param last the current end of the stream or log. When a stream is read, this is the stream's
 *     last revision, {@link #NONE} if the stream is empty or soft-deleted, or {@link #ENDED} if it
 *     is permanently deleted. When a query is read, this is the position of the last event in the
 *     log, or {@link #NONE} if the log is empty; once {@code end} is true, all matching events up
 *     to that position have been returned
 */
public record Page(List<RecordedEvent> events, long next, boolean end, long last) {

  /** The value of {@link #last} when there is no event. */
  public static final long NONE = -1;

  /** The value of {@link #last} for a permanently deleted (tombstoned) stream. */
  public static final long ENDED = Long.MAX_VALUE;

  public Page {
    events = List.copyOf(events);
  }
}
