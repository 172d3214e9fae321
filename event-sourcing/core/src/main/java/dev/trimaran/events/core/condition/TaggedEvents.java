package dev.trimaran.events.core.condition;

import dev.trimaran.events.core.model.Direction;
import dev.trimaran.events.core.model.EventQuery;
import dev.trimaran.events.core.model.ProposedEvent;
import dev.trimaran.events.core.stream.RowKeys;
import dev.trimaran.events.core.table.ChangedRows;
import dev.trimaran.events.core.table.Row;
import dev.trimaran.events.core.table.RowKey;
import dev.trimaran.events.core.table.Rows;

/**
 * Finds events by their types and tags in the table. A tagged event has a row for each of its tags
 * and for its type. For untagged events, the table has only the last position of each type in each
 * span. System events have no rows, because they never match a query.
 */
public record TaggedEvents<X extends Exception>(RowKeys keys, Rows<X> rows) {

  /** The result of a search that finds nothing. */
  public static final long NONE = -1;

  private static final byte[] NO_VALUE = {};

  /** Adds the rows of a new event that has tags. */
  public static void addTags(
      ProposedEvent event, long position, RowKeys keys, ChangedRows changed) {
    changed.put(new Row(keys.taggedType(event.type(), position), NO_VALUE));
    for (String tag : event.tags()) {
      changed.put(new Row(keys.tag(tag, position), NO_VALUE));
    }
  }

  /**
   * Returns the position of an event after {@code after} that matches an item, or {@link #NONE}.
   * For an item with tags, this is the first match. For an item with only types, it is the last.
   * The item must not be empty.
   */
  public long match(EventQuery.Item item, long after) throws X {
    if (item.tags().isEmpty()) {
      long last = skip(item, Long.MAX_VALUE, Direction.BACKWARDS);
      return last > after ? last : NONE;
    }
    long previous = after;
    long candidate = after == Long.MAX_VALUE ? NONE : after + 1;
    while (candidate != NONE && candidate != previous) {
      previous = candidate;
      candidate = skip(item, candidate, Direction.FORWARDS);
    }
    return candidate;
  }

  /**
   * Skips positions that cannot match an item, which must have a type or a tag. Returns the first
   * position that may match, or {@link #NONE}. For an item with tags, the result is {@code from}
   * only if that event matches.
   */
  public long skip(EventQuery.Item item, long from, Direction direction) throws X {
    long position = from;
    for (String tag : item.tags()) {
      position = next(keys.tag(tag, position), direction);
      if (position == NONE) {
        return NONE;
      }
    }
    long nearest = item.types().isEmpty() ? position : NONE;
    for (String type : item.types()) {
      long found =
          item.tags().isEmpty()
              ? skipSpans(type, position, direction)
              : next(keys.taggedType(type, position), direction);
      nearest = nearer(nearest, found, direction);
    }
    return nearest;
  }

  /** Returns the position that comes first in a direction. Either position may be {@link #NONE}. */
  public static long nearer(long one, long other, Direction direction) {
    return direction == Direction.BACKWARDS || one == NONE || other == NONE
        ? Math.max(one, other)
        : Math.min(one, other);
  }

  private long next(RowKey key, Direction direction) throws X {
    Row row = rows.seek(key, direction);
    return row == null ? NONE : row.key().number();
  }

  private long skipSpans(String type, long from, Direction direction) throws X {
    Row span = rows.seek(keys.type(type, from), direction);
    if (span == null) {
      return NONE;
    }
    return direction == Direction.FORWARDS
        ? Math.max(from, span.key().number())
        : Math.min(from, span.position());
  }
}
