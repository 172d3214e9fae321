package dev.trimaran.events.core.index;

import java.util.Arrays;

/**
 * Iterates in one direction over the events in an index segment that have a given {@link
 * IndexTerm}. The cursor returns <em>keys</em> instead of positions. A key is the position when
 * iterating forwards and the negated position when iterating backwards, so keys always ascend.
 */
final class TermCursor<X extends Exception> {

  /** The key that is returned when there are no more events. */
  static final long END = Long.MAX_VALUE;

  private final Segment<X> segment;
  private final IndexTerm term;
  private final boolean forwards;
  private final int chunkSize;

  /** The currently loaded part of the list of positions that have the term. */
  private long[] chunk = {};

  /** The current key. */
  private long current = Long.MIN_VALUE;

  TermCursor(Segment<X> segment, IndexTerm term, boolean forwards, int chunkSize) {
    this.chunkSize = chunkSize;
    this.segment = segment;
    this.term = term;
    this.forwards = forwards;
  }

  /**
   * Returns the first key that is at least {@code target}, or {@link #END} if there is none.
   *
   * @param target the target key, which must not be less than in the previous call
   */
  long seek(long target) throws X {
    if (current < target) {
      current = find(target);
    }
    return current;
  }

  private long find(long target) throws X {
    long position = forwards ? target : -target;
    if (!isWithin(position)) {
      load(position);
    }
    int found = Arrays.binarySearch(chunk, position);
    if (found >= 0) {
      return target;
    }
    int next = forwards ? -found - 1 : -found - 2;
    if (next < 0 || next >= chunk.length) {
      return END;
    }
    return forwards ? chunk[next] : -chunk[next];
  }

  private boolean isWithin(long position) {
    return chunk.length > 0 && position >= chunk[0] && position <= chunk[chunk.length - 1];
  }

  /** Loads a chunk that starts at {@code position} and extends in the search direction. */
  private void load(long position) throws X {
    int skip =
        forwards
            ? segment.rank(term, position)
            : Math.max(0, segment.rank(term, position + 1) - chunkSize);
    chunk = segment.positions(term, skip, chunkSize);
  }
}
