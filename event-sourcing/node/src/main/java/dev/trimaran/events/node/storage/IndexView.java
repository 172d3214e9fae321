package dev.trimaran.events.node.storage;

import dev.trimaran.base.Checks;
import dev.trimaran.events.core.index.Segment;
import java.io.IOException;
import java.util.List;

/**
 * An immutable view of the index. The last segment may grow, but the view ends at {@code next}.
 *
 * @param segments from position 0 on, without gaps; all but the last have {@code segmentEvents}
 *     events
 * @param next the position after the last event
 */
public record IndexView(List<Segment<IOException>> segments, int segmentEvents, long next) {

  public IndexView {
    segments = List.copyOf(segments);
  }

  /** The segment with a position. */
  public Segment<IOException> of(long position) {
    Checks.argument(position >= 0 && position < next, "the position must be in the index");
    return segments.get((int) (position / segmentEvents));
  }

  /**
   * The position before which all events were created earlier than a time. It is the end of a full
   * segment, or 0, so later events may be that old too.
   *
   * @param oldest milliseconds since 1970
   */
  public long expiredBefore(long oldest) {
    long position = 0;
    for (Segment<IOException> segment : segments()) {
      if (segment.latestCreated() >= oldest || segment.end() >= next()) {
        break;
      }
      position = segment.end();
    }
    return position;
  }
}
