package dev.trimaran.events.toolkit.decider;

import dev.trimaran.events.toolkit.context.Metadata;
import dev.trimaran.events.toolkit.history.HistoryEntry;
import dev.trimaran.events.toolkit.history.HistoryPage;
import dev.trimaran.events.toolkit.history.Paging;
import dev.trimaran.events.toolkit.log.Direction;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.CurrentForms;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.serialization.JsonEvents;
import dev.trimaran.events.toolkit.serialization.Shredded;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;

/**
 * Reads the pages of a history.
 *
 * @hidden for the toolkit's own packages
 */
public record PastEvents(EventLog log, EventSerializer events) {

  private static final long MAX_PAGE_BYTES = 16 << 20;

  public HistoryPage of(String stream, Paging paging) {
    return read(new Scope.Stream(stream), paging, RecordedEvent::revision);
  }

  public HistoryPage of(EventQuery query, Paging paging) {
    return read(new Scope.Boundary(query), paging, RecordedEvent::position);
  }

  /** Reads one event beyond the page, so that the last page is known to be the last. */
  private HistoryPage read(Scope scope, Paging paging, ToLongFunction<RecordedEvent> address) {
    Read read = paging.direction() == Direction.FORWARDS ? scope.read() : scope.read().backwards();
    List<HistoryEntry> entries = new ArrayList<>();
    int count = 0;
    long bytes = 0;
    Page page;
    long next = paging.from();
    do {
      page = log.read(read.from(next).atMost(paging.size() + 1));
      for (RecordedEvent event : page.events()) {
        if (count == paging.size() || bytes >= MAX_PAGE_BYTES) {
          return new HistoryPage(entries, OptionalLong.of(address.applyAsLong(event)));
        }
        List<HistoryEntry> parts = entriesOf(event, scope);
        if (entries.addAll(read.direction() == Direction.FORWARDS ? parts : parts.reversed())) {
          count++;
          bytes += event.event().data().length;
        }
      }
      next = page.next();
    } while (!page.end());
    return new HistoryPage(entries, OptionalLong.empty());
  }

  private List<HistoryEntry> entriesOf(RecordedEvent event, Scope scope) {
    List<Object> values = scope.within(event, events.read(event), events);
    if (values.isEmpty() && Shredded.is(event) && events.knows(event.type())) {
      return List.of(entry(event, currentName(event.type()), Optional.empty()));
    }
    return values.stream()
        .map(value ->
            entry(
                event,
                currentName(events.typesOf(value.getClass()).getFirst()),
                Optional.of(value)))
        .toList();
  }

  private String currentName(String stored) {
    return events instanceof JsonEvents json ? new CurrentForms(json).name(stored) : stored;
  }

  private static HistoryEntry entry(RecordedEvent event, String type, Optional<Object> value) {
    return new HistoryEntry(
        type,
        value,
        Shredded.is(event),
        event.created(),
        event.stream(),
        event.revision(),
        event.position(),
        Metadata.of(event).asMap());
  }
}
