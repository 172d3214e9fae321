package dev.trimaran.events.toolkit;

import dev.trimaran.events.toolkit.context.EventContext;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.serialization.Shredded;
import dev.trimaran.events.toolkit.worker.history.History;
import dev.trimaran.events.toolkit.worker.history.HistoryReader;
import dev.trimaran.events.toolkit.worker.history.LostHistoryException;
import java.lang.System.Logger.Level;
import java.util.BitSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Finds tags that stored events lack, because the application began to declare them later. A query
 * for such a tag must read all events of the affected types.
 *
 * <p>The audit compares the stored tags with the current tags. Its first use covers the oldest
 * events of each type and {@link #FIRST_PAGES} pages of the log, and each later use one more page.
 * Once a tag is found to be missing, each use covers the whole log. Threads may repeat each other's
 * work, because a lock could deadlock with a connection pool.
 */
final class TagAudit {
  private static final System.Logger LOG = System.getLogger(EventStore.class.getName());
  private static final int PAGE_EVENTS = 1_000;
  private static final int FIRST_PAGES = 10;
  private static final int OLDEST_EVENTS = 100;

  /** How often new events are compared after a page of events has matched. */
  private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

  /** The set of missing tags takes at most 2 MiB. A collision only makes a query read more. */
  private static final int HASH_MASK = (1 << 24) - 1;

  private record Audited(History history, long events, boolean isComplete, long nanos) {}

  private final EventSerializer events;
  private final Set<String> staleTypes = new ConcurrentSkipListSet<>();
  private final BitSet missing = new BitSet();
  private volatile @Nullable Audited audited;

  TagAudit(EventSerializer events) {
    this.events = events;
  }

  /** Returns a log on which a query also finds the events that lack its tags. */
  EventLog complete(EventLog log, EventQuery query) {
    if (events.taggedTypes().isEmpty()
        || query.items().stream().allMatch(item -> item.tags().isEmpty())) {
      return log;
    }
    try {
      audit(log, audited);
    } catch (LostHistoryException e) {
      audit(log, null); // It was another log, or a transaction that has been rolled back.
    }
    List<String> types =
        staleTypes.stream()
            .filter(type -> query.items().stream().anyMatch(item -> lacksTag(type, item)))
            .toList();
    return types.isEmpty() ? log : new RetaggedLog(log, query, types, this::retag);
  }

  private void audit(EventLog log, @Nullable Audited before) {
    if (before != null
        && before.isComplete
        && before.events >= PAGE_EVENTS
        && staleTypes.isEmpty()
        && System.nanoTime() - before.nanos < INTERVAL_NANOS) {
      return;
    }
    History history = before == null ? History.reaching(0) : before.history;
    var reader = new HistoryReader(log, read(events.taggedTypes(), PAGE_EVENTS), history);
    long count = before == null ? 0 : before.events;
    int pages = before == null ? FIRST_PAGES : 1;
    Page page;
    do {
      page = reader.read(history.end());
      page.events().forEach(this::compare);
      history = Objects.requireNonNull(reader.history());
      count += page.events().size();
      if (--pages == 0 && before == null && !page.end()) {
        events
            .taggedTypes()
            .forEach(type ->
                log.read(read(List.of(type), OLDEST_EVENTS)).events().forEach(this::compare));
      }
    } while (!page.end() && (pages > 0 || !staleTypes.isEmpty()));
    audited = new Audited(history, count, page.end(), System.nanoTime());
  }

  private static Read read(List<String> types, int maxEvents) {
    return Read.matching(new EventQuery(List.of(new EventQuery.Item(types, List.of()))))
        .upToDate()
        .atMost(maxEvents);
  }

  private void compare(RecordedEvent event) {
    for (String tag : retag(event).event().tags()) {
      if (!event.event().tags().contains(tag)) {
        synchronized (missing) {
          missing.set(hash(event.type(), tag));
        }
        // The replacement of an erased event has placeholder values, so its tags prove nothing.
        if (Shredded.is(event)) {
          continue;
        }
        if (staleTypes.add(event.type())) {
          LOG.log(
              Level.WARNING,
              "the "
                  + event.type()
                  + " event at position "
                  + event.position()
                  + " lacks a tag that was declared later. A decision over such a tag reads all"
                  + " events of that type, so it is slower than other decisions");
        }
      }
    }
  }

  private boolean lacksTag(String type, EventQuery.Item item) {
    synchronized (missing) {
      return (item.types().isEmpty() || item.types().contains(type))
          && item.tags().stream().anyMatch(tag -> missing.get(hash(type, tag)));
    }
  }

  private static int hash(String type, String tag) {
    return (31 * type.hashCode() + tag.hashCode()) & HASH_MASK;
  }

  /** Returns an event with its stored tags, and the tags that it would get today. */
  private RecordedEvent retag(RecordedEvent event) {
    ProposedEvent stored = event.event();
    Set<String> tags = new LinkedHashSet<>(stored.tags());
    try {
      events
          .read(event)
          .forEach(
              value -> tags.addAll(events.write(stored.id(), value, EventContext.NONE).tags()));
    } catch (RuntimeException e) {
      // The event may belong to another application, or lack the field from which a tag is made.
      LOG.log(
          Level.DEBUG, "cannot compute the tags of the event at position " + event.position(), e);
    }
    return new RecordedEvent(
        event.position(),
        event.stream(),
        event.revision(),
        event.created(),
        new ProposedEvent(
            stored.id(),
            stored.type(),
            stored.contentType(),
            stored.data(),
            stored.metadata(),
            List.copyOf(tags)));
  }
}
