package dev.trimaran.events.toolkit.worker.history;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Reads a query forwards, and verifies each page against the {@link History} of the earlier pages.
 * Only one thread may read at a time, but any thread may verify.
 */
public final class HistoryReader {
  private final EventLog log;
  private final Read request;
  private volatile @Nullable History history;

  /**
   * Creates a reader.
   *
   * @param request the query, the page size and the consistency of each read
   * @param history null to trust the position of the first read
   */
  public HistoryReader(EventLog log, Read request, @Nullable History history) {
    this.log = log;
    this.request = request;
    this.history = history;
  }

  /** Returns the history of all pages so far, or null if it is unknown. */
  public @Nullable History history() {
    return history;
  }

  /**
   * Reads a page whose {@code next} is as far ahead as possible, and never before {@code from}.
   *
   * @throws LostHistoryException if the log does not continue the earlier pages
   */
  public Page read(long from) {
    History known = history;
    if (known == null || known.end() < from) {
      known = capture(from);
    }
    Page page = known != null && known.end() == from ? readWithMark(known) : null;
    if (page == null) {
      page = log.read(request.from(from));
      // In the other order, the page could come from a log that was replaced in between.
      verify(known);
    }
    long next = Math.max(from, next(page));
    if (known != null) {
      history = known.extend(page.events(), next);
    }
    return new Page(page.events(), next, page.end(), page.last());
  }

  private static long next(Page page) {
    return Math.max(page.next(), page.end() ? page.last() + 1 : 0);
  }

  /** Returns the log's present history before a position, or null if the log is shorter. */
  private @Nullable History capture(long end) {
    if (end == 0) {
      return History.reaching(0);
    }
    Page page = log.read(request.backwards().from(end - 1).atMost(History.MAX_MARKS));
    return page.last() + 1 < end
        ? null
        : new History(
            page.next() + 1, end, page.events().reversed().stream().map(History.Mark::of).toList());
  }

  /** Reads the last marked event and the next page in one request. Returns null if in doubt. */
  private @Nullable Page readWithMark(History known) {
    History.Mark mark = known.marks().isEmpty() ? null : known.marks().getLast();
    if (mark != null && mark.position() < known.from()) {
      return null;
    }
    int marks = mark == null ? 0 : 1;
    Page page =
        log.read(
            request
                .from(mark == null ? known.from() : mark.position())
                .atMost(Math.min(Read.MAX_EVENTS, request.maxEvents() + marks)));
    List<RecordedEvent> events = page.events();
    boolean hasMark =
        mark == null || (!events.isEmpty() && mark.equals(History.Mark.of(events.getFirst())));
    boolean continues =
        events.size() > marks
            ? events.get(marks).position() >= known.end()
            : page.end() && page.last() + 1 >= known.end();
    return hasMark && continues
        ? new Page(events.subList(marks, events.size()), page.next(), page.end(), page.last())
        : null;
  }

  /**
   * Checks a history of this reader's query, unless it is null.
   *
   * @throws LostHistoryException if the log contradicts it
   */
  public void verify(@Nullable History known) {
    if (known == null || known.end() == 0) {
      return;
    }
    List<History.Mark> absent = new ArrayList<>(known.marks());
    long from = known.from();
    do {
      Page page = log.read(request.upToDate().from(from).atMost(History.MAX_MARKS + 1));
      if (page.last() + 1 < known.end()) {
        throw new LostHistoryException(known, "the log ends before " + (page.last() + 1));
      }
      for (RecordedEvent event : page.events()) {
        History.Mark found = History.Mark.of(event);
        // Nodes scavenge at different times, so a deleted event may reappear.
        if (event.position() < known.end()
            && !absent.remove(found)
            && marksOf(inStream(found)).contains(found)) {
          throw differs(known, found);
        }
      }
      from = next(page);
    } while (from < known.end());
    for (History.Mark mark : absent) {
      if (isReplaced(mark)) {
        throw differs(known, mark);
      }
    }
  }

  /** A scavenged event leaves its position and its revision unused. A lost event does not. */
  private boolean isReplaced(History.Mark mark) {
    for (History.Mark other :
        marksOf(
            log.read(Read.matching(EventQuery.ALL).upToDate().from(mark.position()).atMost(1)))) {
      if (other.position() == mark.position()) {
        return !other.equals(mark);
      }
    }
    // A system event, which no query returns, may have taken the position.
    Page stream = inStream(mark);
    return (stream.last() != Page.NONE && stream.last() < mark.revision())
        || marksOf(stream).stream()
            .anyMatch(other -> other.revision() == mark.revision() && !other.equals(mark));
  }

  private Page inStream(History.Mark mark) {
    return log.read(Read.stream(mark.stream()).upToDate().from(mark.revision()).atMost(1));
  }

  private static List<History.Mark> marksOf(Page page) {
    return page.events().stream().map(History.Mark::of).toList();
  }

  private static LostHistoryException differs(History known, History.Mark mark) {
    return new LostHistoryException(
        known, "the log now has another event at position " + mark.position());
  }
}
