package dev.trimaran.events.toolkit.audit;

import dev.trimaran.events.toolkit.log.Append;
import dev.trimaran.events.toolkit.log.AppendResult;
import dev.trimaran.events.toolkit.log.Direction;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.Selection;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A log for one decision, on which one query also finds events by their late tags. The condition of
 * an append stays as it is, because new events have their tags.
 */
final class RetaggedLog implements EventLog {
  private static final int MAX_PAGE_BYTES = 4 << 20;

  /** A request costs about as much as this many events, so dense positions are read together. */
  private static final int MAX_DISTANCE = 32;

  private final EventLog log;
  private final EventQuery query;
  private final Tagging tagging;
  private final TagAudit audit;
  private final int maxPositions;
  private @Nullable LateMatches matches;

  RetaggedLog(EventLog log, EventQuery query, Tagging tagging, TagAudit audit, int maxPositions) {
    this.maxPositions = maxPositions;
    this.log = log;
    this.query = query;
    this.tagging = tagging;
    this.audit = audit;
  }

  @Override
  public Page read(Read read) {
    if (!read.selection().equals(new Selection.Matching(query))) {
      return log.read(read);
    }
    if (matches != null && matches.needsScan()) {
      return scan(read, matches.types());
    }
    // The audit follows the read, so that it covers every position that the page covers.
    Page page = log.read(read);
    if (matches == null || !matches.covers(read.from())) {
      AuditFindings findings = audit.upTo(log, page.last());
      matches =
          new LateMatches(log, findings.witnesses(), read.from(), page.last() + 1, maxPositions);
      boolean hasIndex = matches.find(query, findings);
      if (!hasIndex) {
        audit.discard(findings);
      }
    }
    if (matches.types().isEmpty()) {
      return page;
    }
    if (matches.needsScan() || read.direction() == Direction.BACKWARDS) {
      return scan(read, matches.types());
    }
    return merge(read, page, matches);
  }

  /** Adds the events with late tags to a page, and shortens the page if they are too many. */
  private Page merge(Read read, Page page, LateMatches late) {
    long pageEnd = page.end() ? page.last() + 1 : page.next();
    long end = Math.min(pageEnd, late.end());
    NavigableSet<Long> positions = late.positions().headSet(end, false);
    int maxDistance = late.positions().size() > MAX_DISTANCE ? MAX_DISTANCE : 1;
    var found = new TreeMap<Long, RecordedEvent>();
    long bytes = 0;
    Long next = positions.ceiling(read.from());
    while (next != null && found.size() < read.maxEvents() && bytes < MAX_PAGE_BYTES) {
      Page run =
          log.read(Tagging.read(late.types(), runLength(positions, next, maxDistance)).from(next));
      for (RecordedEvent event : run.events()) {
        if (positions.contains(event.position())) {
          found.put(event.position(), event);
          bytes += event.event().data().length;
        }
      }
      next = run.end() ? null : positions.ceiling(run.next());
    }
    if (next != null) {
      end = next;
    }
    page.events().forEach(event -> found.put(event.position(), event));
    List<RecordedEvent> events = matching(found.headMap(end).values());
    return end == pageEnd
        ? new Page(events, page.next(), page.end(), page.last())
        : new Page(events, end, false, page.last());
  }

  private static int runLength(NavigableSet<Long> positions, long first, int maxDistance) {
    long last = first;
    for (long position : positions.tailSet(first, false)) {
      if (position - last > maxDistance || position - first >= Read.MAX_EVENTS) {
        break;
      }
      last = position;
    }
    return (int) (last - first + 1);
  }

  /** Reads all events of the types, which needs no index. */
  private Page scan(Read read, List<String> types) {
    List<EventQuery.Item> items = new ArrayList<>(query.items());
    items.add(new EventQuery.Item(types, List.of()));
    Page page =
        log.read(
            new Read(
                new Selection.Matching(new EventQuery(items)),
                read.from(),
                read.direction(),
                read.maxEvents(),
                read.latest()));
    return new Page(matching(page.events()), page.next(), page.end(), page.last());
  }

  private List<RecordedEvent> matching(Collection<RecordedEvent> events) {
    return events.stream()
        .map(tagging::retag)
        .filter(event -> query.matches(event.event()))
        .toList();
  }

  @Override
  public AppendResult append(Append append) {
    return log.append(append);
  }

  @Override
  public AppendResult delete(String stream, ExpectedRevision expected) {
    return log.delete(stream, expected);
  }

  @Override
  public void truncate(String stream, long before) {
    log.truncate(stream, before);
  }

  @Override
  public boolean awaitBeyond(long position, Duration timeout) throws InterruptedException {
    return log.awaitBeyond(position, timeout);
  }

  @Override
  public void close() {
    log.close();
  }

  /**
   * Commands that conflict take turns on equal logs, although each decision has its own instance.
   */
  @Override
  public boolean equals(@Nullable Object other) {
    return other instanceof RetaggedLog retagged && Objects.equals(log, retagged.log);
  }

  @Override
  public int hashCode() {
    return log.hashCode();
  }
}
