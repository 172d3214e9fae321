package dev.trimaran.events.toolkit.memory;

import dev.trimaran.events.toolkit.log.ExpectedRevision;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.ProposedEvent;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.log.StreamAppend;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** The events of one stream, with an index of their ids. */
final class MemoryStream {

  private final List<RecordedEvent> events = new ArrayList<>();
  private final Map<UUID, Integer> revisions = new HashMap<>();

  /** The revision of the first visible event. Earlier events have been deleted or truncated. */
  private int firstVisibleRevision;

  /** The first revision after the latest deletion. */
  private int deletedBefore;

  private boolean deleted;
  private long maxCount = Long.MAX_VALUE;

  /**
   * Returns the revision of the last event, visible or not, or -1 if there has never been an event.
   */
  long revision() {
    return events.size() - 1L;
  }

  /** Returns the last revision, as defined by {@link Page#last}. */
  long last() {
    return deleted ? Page.NONE : revision();
  }

  /**
   * Returns the events, indexed by revision. Only the events from {@link #firstVisibleRevision} on
   * are visible.
   */
  List<RecordedEvent> events() {
    return deleted ? List.of() : events;
  }

  int firstVisibleRevision() {
    return (int) Math.max(firstVisibleRevision, events.size() - maxCount);
  }

  int truncatedBefore() {
    return firstVisibleRevision;
  }

  int deletedBefore() {
    return deletedBefore;
  }

  void limit(long newest) {
    maxCount = newest;
  }

  void add(RecordedEvent event) {
    revisions.putIfAbsent(event.id(), events.size());
    events.add(event);
    deleted = false;
  }

  void replace(RecordedEvent event) {
    events.set((int) event.revision(), event);
  }

  void delete() {
    deleted = true;
    deletedBefore = events.size();
    firstVisibleRevision = events.size();
  }

  void truncate(long before) {
    firstVisibleRevision = Math.max(firstVisibleRevision, (int) Math.min(before, events.size()));
  }

  /** Discards the data and metadata of the hidden events, and returns the emptied events. */
  List<RecordedEvent> scavenge() {
    firstVisibleRevision = firstVisibleRevision();
    List<RecordedEvent> hidden = events.subList(0, firstVisibleRevision);
    hidden.replaceAll(MemoryStream::emptied);
    return List.copyOf(hidden);
  }

  private static RecordedEvent emptied(RecordedEvent event) {
    ProposedEvent old = event.event();
    var empty =
        new ProposedEvent(
            old.id(), old.type(), old.contentType(), new byte[0], new byte[0], old.tags());
    return new RecordedEvent(
        event.position(), event.stream(), event.revision(), event.created(), empty);
  }

  boolean matches(ExpectedRevision expected) {
    return switch (expected) {
      case ExpectedRevision.Any _ -> true;
      case ExpectedRevision.NoStream _ -> last() < 0;
      case ExpectedRevision.StreamExists _ -> last() >= 0;
      case ExpectedRevision.Exactly(long revision) -> revision() == revision;
    };
  }

  /**
   * Returns whether the stream already contains an event of this write. Always false for a write
   * that expects an exact revision.
   */
  boolean containsAny(StreamAppend write) {
    return !(write.expected() instanceof ExpectedRevision.Exactly)
        && write.events().stream().anyMatch(event -> revisions.containsKey(event.id()));
  }

  /**
   * Returns the last event of the write if the stream already contains all of the write's events,
   * in order and directly after the expected revision. Otherwise returns null.
   *
   * @param precedingEvents the number of events that the same append writes to this stream before
   *     this write
   */
  @Nullable RecordedEvent findDuplicate(StreamAppend write, int precedingEvents) {
    List<ProposedEvent> proposed = write.events();
    long start =
        write.expected() instanceof ExpectedRevision.Exactly(long revision)
            ? revision + 1 + precedingEvents
            : revisions.getOrDefault(proposed.getFirst().id(), events.size());
    if (start > events.size() - proposed.size()) {
      return null;
    }
    List<RecordedEvent> stored = events.subList((int) start, (int) start + proposed.size());
    for (int i = 0; i < proposed.size(); i++) {
      if (!stored.get(i).id().equals(proposed.get(i).id())) {
        return null;
      }
    }
    return stored.getLast();
  }
}
