package dev.trimaran.events.core.index;

import dev.trimaran.base.Checks;

/**
 * The log locations of a range of consecutive events. Each event is identified by its position in
 * {@code $all}.
 */
public final class EventLocations {

  private final long first;
  private final long[] entries;
  private final int[] numbers;
  private final long[] revisions;

  EventLocations(long first, long[] entries, int[] numbers, long[] revisions) {
    this.first = first;
    this.entries = entries;
    this.numbers = numbers;
    this.revisions = revisions;
  }

  /** Returns the first position. */
  public long first() {
    return first;
  }

  /** Returns the end position, exclusive. */
  public long end() {
    return first + entries.length;
  }

  /** Returns the index of the log entry that contains the event at a position. */
  public long entry(long position) {
    return entries[offset(position)];
  }

  /** Returns the event's number within its log entry. */
  public int number(long position) {
    return numbers[offset(position)];
  }

  /** Returns the event's revision in its stream. */
  public long revision(long position) {
    return revisions[offset(position)];
  }

  /** Returns the location of the event at a position. */
  public EventLocation at(long position) {
    int offset = offset(position);
    return new EventLocation(entries[offset], numbers[offset], revisions[offset]);
  }

  private int offset(long position) {
    Checks.argument(position >= first && position < end(), "the position is out of range");
    return (int) (position - first);
  }
}
