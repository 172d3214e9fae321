package dev.trimaran.events.node.storage;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.index.Segment;
import java.io.IOException;
import java.util.List;

/**
 * An immutable view of the index. The last segment may still grow, but events at or after position
 * {@code next} are not part of the view.
 *
 * @param segments the contiguous segments, starting at position 0
 * @param next the position after the last event
 */
public record IndexView(List<Segment<IOException>> segments, long next) {

  public IndexView {
    segments = List.copyOf(segments);
  }

  /** Returns the segment that contains a position. */
  public Segment<IOException> segmentAt(long position) {
    Checks.argument(position >= 0 && position < next, "the position must be in the index");
    return anySegmentAt(position);
  }

  /** Like {@link #segmentAt}, but also for a position that is not published yet. */
  public Segment<IOException> anySegmentAt(long position) {
    return segments.get(numberAt(position));
  }

  /** Returns the number of the last segment that starts at or before a position. */
  public int numberAt(long position) {
    int low = 0;
    int high = segments.size() - 1;
    while (low < high) {
      int middle = (low + high + 1) >>> 1;
      if (segments.get(middle).first() <= position) {
        low = middle;
      } else {
        high = middle - 1;
      }
    }
    return low;
  }

  /**
   * Returns a position such that all events before it were created before the given time. The
   * result is rounded down to a block of the index, so some later events may be just as old.
   *
   * @param oldest the time, in milliseconds since 1970
   */
  public long expiredBefore(long oldest) throws IOException {
    if (oldest == Long.MIN_VALUE) {
      return 0;
    }
    long position = 0;
    for (Segment<IOException> segment : segments()) {
      if (segment.latestCreated() >= oldest || segment.end() >= next()) {
        return Math.min(next, position + segment.countCreatedBefore(oldest));
      }
      position = segment.end();
    }
    return position;
  }
}
