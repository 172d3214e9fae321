package dev.trimaran.events.core.index;

/**
 * The index for a range of consecutive events. {@link OpenSegment} keeps the index in memory, and
 * {@link SealedSegment} reads it from a file. Both implementations return the same results.
 *
 * @param <X> the exception thrown when a read fails
 */
public interface Segment<X extends Exception> {

  /** The maximum number of events in a segment. */
  int MAX_EVENTS = 1 << 16;

  /** Returns the position of the first event. */
  long first();

  /** Returns the number of events. */
  int size();

  /** Returns the latest creation time of any event in the segment, in milliseconds since 1970. */
  long latestCreated();

  /**
   * Returns a number of events at the start of the segment that were all created before a time. The
   * result is rounded down to a block of 512 events.
   */
  int countCreatedBefore(long millis) throws X;

  /** Returns the end position, exclusive. */
  default long end() {
    return first() + size();
  }

  /**
   * Finds a stream's events and adds their positions to {@code into}. The stream is identified by
   * the hash of its name, and {@code into} specifies the range of revisions to find.
   */
  void find(long streamHash, Candidates into) throws X;

  /**
   * Returns the locations of consecutive events. The result contains at least one location and at
   * most {@code max}.
   *
   * @param from the first position, which must be in this segment
   */
  EventLocations locations(long from, int max) throws X;

  /**
   * Returns the number of events in the segment that have the given term (type, category or tag).
   */
  int count(IndexTerm term) throws X;

  /**
   * Returns the positions of the events that have a term, in ascending order.
   *
   * @param skip the number of matching events to skip
   * @param max the maximum number of positions to return
   */
  long[] positions(IndexTerm term, int skip, int max) throws X;

  /** Returns the number of events in the segment that have a term and precede a position. */
  int rank(IndexTerm term, long position) throws X;
}
