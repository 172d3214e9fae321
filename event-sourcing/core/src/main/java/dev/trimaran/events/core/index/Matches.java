package dev.trimaran.events.core.index;

import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventQuery;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Finds the events in an index segment that match a query, without reading any event. It does so by
 * merging the posting lists (sorted lists of positions) of the query's types and tags. An empty
 * query matches all user events ({@link IndexTerm#ORDINARY}), and so does a query item that has no
 * types and no tags.
 */
public final class Matches<X extends Exception> {

  /** Returned when there are no more matches. */
  public static final long NONE = -1;

  /** The number of positions that all cursors of a query hold together. */
  private static final int MAX_POSITIONS = 16_384;

  private static final int MAX_CHUNK_SIZE = 256;

  private final boolean forwards;
  private final List<ItemMatches<X>> items;

  /**
   * For each query item, the position of its next match. Positions are negated in a backward
   * search, so that the values always ascend.
   */
  private final long[] nextKeys;

  public Matches(Segment<X> segment, EventQuery query, Direction direction) {
    this.forwards = direction == Direction.FORWARDS;
    this.items = new ArrayList<>();
    int chunkSize = Math.clamp(MAX_POSITIONS / (query.terms() + 1), 1, MAX_CHUNK_SIZE);
    for (EventQuery.Item item : query.items()) {
      items.add(new ItemMatches<>(segment, item, forwards, chunkSize));
    }
    if (items.isEmpty()) {
      var all = new EventQuery.Item(List.of(), List.of());
      items.add(new ItemMatches<>(segment, all, forwards, chunkSize));
    }
    this.nextKeys = new long[items.size()];
    Arrays.fill(nextKeys, Long.MIN_VALUE);
  }

  /**
   * Returns the first match at or beyond a position in the search direction, or {@link #NONE} if
   * the segment has no more matches.
   *
   * @param position the start position; it must not decrease between calls in a forward search, or
   *     increase in a backward search
   */
  public long next(long position) throws X {
    long target = forwards ? position : -position;
    long nearest = TermCursor.END;
    for (int i = 0; i < nextKeys.length; i++) {
      if (nextKeys[i] < target) {
        nextKeys[i] = items.get(i).seek(target);
      }
      nearest = Math.min(nearest, nextKeys[i]);
    }
    if (nearest == TermCursor.END) {
      return NONE;
    }
    return forwards ? nearest : -nearest;
  }

  /** Finds the events that have all of a query item's tags and one of the item's types. */
  private static final class ItemMatches<X extends Exception> {

    private final List<TermCursor<X>> all = new ArrayList<>();
    private final List<TermCursor<X>> any = new ArrayList<>();

    ItemMatches(Segment<X> segment, EventQuery.Item item, boolean forwards, int chunkSize) {
      item.tags()
          .forEach(
              tag -> all.add(new TermCursor<>(segment, IndexTerm.tag(tag), forwards, chunkSize)));
      item.types()
          .forEach(type ->
              any.add(new TermCursor<>(segment, IndexTerm.type(type), forwards, chunkSize)));
      if (all.isEmpty() && any.isEmpty()) {
        all.add(new TermCursor<>(segment, IndexTerm.ORDINARY, forwards, chunkSize));
      }
    }

    long seek(long from) throws X {
      long target = from;
      while (target != TermCursor.END) {
        long furthest = target;
        for (TermCursor<X> cursor : all) {
          furthest = cursor.seek(furthest);
          if (furthest == TermCursor.END) {
            return furthest;
          }
        }
        if (!any.isEmpty()) {
          furthest = nearest(furthest);
        }
        if (furthest == target) {
          return target;
        }
        target = furthest;
      }
      return target;
    }

    private long nearest(long from) throws X {
      long nearest = TermCursor.END;
      for (TermCursor<X> cursor : any) {
        nearest = Math.min(nearest, cursor.seek(from));
      }
      return nearest;
    }
  }
}
