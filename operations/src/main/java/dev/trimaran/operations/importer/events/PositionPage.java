package dev.trimaran.operations.importer.events;

import dev.trimaran.events.client.log.RecordedEvent;
import java.util.List;
import java.util.function.LongFunction;
import org.jspecify.annotations.Nullable;

/**
 * The events in a range of positions, in ascending order. A position may have no event.
 *
 * @param next the first position after the range
 */
record PositionPage(List<RecordedEvent> events, long next) {

  /** Returns a page that ends with its last event, or at {@code end} if there are no events. */
  static PositionPage of(List<RecordedEvent> events, long end) {
    return new PositionPage(events, events.isEmpty() ? end : events.getLast().getPosition() + 1);
  }

  /** Looks up ascending positions, and reads a page whenever it needs one. */
  static final class Cursor {

    private final LongFunction<PositionPage> pages;
    private PositionPage page = new PositionPage(List.of(), 0);
    private int index;

    Cursor(LongFunction<PositionPage> pages) {
      this.pages = pages;
    }

    @Nullable RecordedEvent at(long position) {
      RecordedEvent event = atOrAfter(position);
      return event != null && event.getPosition() == position ? event : null;
    }

    /** Searches only the page that covers the position. */
    @Nullable RecordedEvent atOrAfter(long position) {
      if (position >= page.next()) {
        page = pages.apply(position);
        index = 0;
      }
      List<RecordedEvent> events = page.events();
      while (index < events.size() && events.get(index).getPosition() < position) {
        index++;
      }
      return index < events.size() ? events.get(index) : null;
    }
  }
}
