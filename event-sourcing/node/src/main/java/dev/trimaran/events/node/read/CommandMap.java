package dev.trimaran.events.node.read;

import dev.trimaran.base.codec.DecodeException;
import dev.trimaran.events.core.codec.EventCursor;
import dev.trimaran.raft.node.wal.LargeCommand;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * The layout of a large command, recorded in one pass so that later reads need only the blocks with
 * their own events. A command can have 100,000 events, or 32 MiB.
 *
 * @param checksums the result of {@link LargeCommand#verify}; empty for a command in memory
 * @param marks points at which a read can start, in ascending order
 */
record CommandMap(int[] checksums, List<EventCursor.Mark> marks) {

  /** The maximum number of events between two marks. */
  static final int MARK_EVENTS = 256;

  private static final int MARK_DISTANCE_BYTES = 64 << 10;
  private static final int MARK_HEAP_BYTES = 40;

  /**
   * The version is {@link LargeCommand#version}, or 0 for a command in the cache of recent
   * commands.
   */
  record Key(long entry, long version) {}

  /** Moves a new cursor over all its events. */
  static CommandMap of(EventCursor<IOException> cursor, int[] checksums)
      throws IOException, DecodeException {
    List<EventCursor.Mark> marks = new ArrayList<>();
    EventCursor.Mark last = cursor.mark();
    while (cursor.next()) {
      EventCursor.Mark mark = cursor.mark();
      if (mark.number() - last.number() >= MARK_EVENTS
          || mark.offset() - last.offset() >= MARK_DISTANCE_BYTES) {
        marks.add(mark);
        last = mark;
      }
    }
    return new CommandMap(checksums, marks);
  }

  long heapBytes() {
    return (long) checksums.length * Integer.BYTES + (long) marks.size() * MARK_HEAP_BYTES;
  }

  /** Moves a cursor forward to the last mark before an event, if there is one. */
  void approach(EventCursor<IOException> cursor, int number) throws IOException, DecodeException {
    int count = 0;
    while (count < marks.size() && marks.get(count).number() <= number) {
      count++;
    }
    if (count > 0 && marks.get(count - 1).number() > cursor.nextNumber()) {
      cursor.continueAt(marks.get(count - 1));
    }
  }
}
