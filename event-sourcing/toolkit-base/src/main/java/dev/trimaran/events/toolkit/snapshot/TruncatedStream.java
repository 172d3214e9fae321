package dev.trimaran.events.toolkit.snapshot;

import dev.trimaran.events.toolkit.limits.Reads;
import dev.trimaran.events.toolkit.limits.StreamMetadata;
import dev.trimaran.events.toolkit.log.Direction;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.EventQuery;
import dev.trimaran.events.toolkit.log.KnownEvent;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A stream whose first events are gone. It finds the snapshots that are the only copy of those
 * events, as opposed to snapshots from before a deletion, and snapshots that can be rebuilt.
 */
final class TruncatedStream {

  /** How many snapshots a query reads to learn their keys. */
  private static final int SAMPLE = 8;

  /** Limits the search past the records of a {@link SideStream}, which have the same event type. */
  private static final int MAX_SAMPLE_PAGES = 10;

  /** How a snapshot relates to the remaining events. */
  enum Relation {
    /** The snapshot includes events that are gone. */
    ONLY_COPY,
    /** All events of the snapshot still exist. */
    REBUILDABLE,
    /** The stream was deleted after the snapshot. */
    OBSOLETE,
    /** A failover lost the snapshot's last event while the snapshot was being saved. */
    LOST,
    /** The stream's metadata does not show whether the stream was deleted after the snapshot. */
    UNKNOWN
  }

  private final EventLog log;
  private final String name;
  private final Page page;
  private final long first;
  private @Nullable List<RecordedEvent> metadata;
  private boolean mayHaveChanged;

  /** Takes the first page of the stream, which is empty only if no event remains. */
  TruncatedStream(EventLog log, String name, Page page) {
    this.log = log;
    this.name = name;
    this.page = page;
    this.first = firstRevision(page);
  }

  /** Returns the first remaining revision, or 0 if the stream is deleted or does not exist. */
  static long firstRevision(Page page) {
    if (!page.events().isEmpty()) {
      return page.events().getFirst().revision();
    }
    return page.last() == Page.ENDED ? 0 : page.last() + 1;
  }

  /** Returns the newest snapshot for each of the given keys, and for each key that is found. */
  List<StoredSnapshot> snapshots(Set<String> knownKeys) {
    Set<String> keys = new LinkedHashSet<>(knownKeys);
    keys.addAll(keysOf(query(List.of(StoredSnapshot.tagOf(name))).backwards()));
    List<StoredSnapshot> found = newest(keys);
    if (!found.isEmpty() || knownKeys.isEmpty()) {
      return found;
    }
    // Snapshots of releases before 0.6.0 have no tag, but usually follow their last event closely.
    // A snapshot of another stream with the same state type reveals the key too.
    Set<String> nearby = keysOf(query(List.of()).backwards().from(firstPosition()));
    if (!page.events().isEmpty()) {
      nearby.addAll(keysOf(query(List.of()).from(firstPosition())));
    }
    nearby.removeAll(keys);
    return newest(nearby);
  }

  /**
   * Returns the last snapshots that a snapshot has replaced. A query finds them until a scavenge.
   */
  List<StoredSnapshot> predecessors(StoredSnapshot snapshot) {
    return readIfPermitted(query(List.of(StoredSnapshot.tagOf(name))).backwards()).stream()
        .filter(event -> event.stream().equals(snapshot.event().stream()))
        .filter(event -> event.position() < snapshot.event().position())
        .map(event -> StoredSnapshot.of(log, name, event))
        .toList();
  }

  static Read query(List<String> tags) {
    var item = new EventQuery.Item(List.of(StoredSnapshot.TYPE), tags);
    return Read.matching(new EventQuery(List.of(item))).atMost(SAMPLE);
  }

  private Set<String> keysOf(Read query) {
    List<String> keys = new ArrayList<>();
    Read read = query;
    for (int pages = 0; pages < MAX_SAMPLE_PAGES; pages++) {
      List<RecordedEvent> sample = readIfPermitted(read);
      sample.forEach(event -> keys.add(StoredSnapshot.keyOf(event.stream())));
      boolean hasSideRecords = keys.removeIf(String::isEmpty);
      if (!hasSideRecords || keys.size() >= SAMPLE) {
        break;
      }
      long step = query.direction() == Direction.FORWARDS ? 1 : -1;
      read = query.from(Math.max(0, sample.getLast().position() + step)).atMost(4 * SAMPLE);
    }
    return new LinkedHashSet<>(keys);
  }

  private List<StoredSnapshot> newest(Set<String> keys) {
    return keys.stream()
        .map(
            key -> StoredSnapshot.newest(log, name, log.read(StoredSnapshot.readNewest(key, name))))
        .filter(Objects::nonNull)
        .toList();
  }

  Relation relationOf(StoredSnapshot snapshot) {
    if (snapshot.isScavenged()) {
      return Relation.OBSOLETE;
    }
    long revision = snapshot.revision();
    if (revision >= first || (revision < 0 && snapshot.event().position() > firstPosition())) {
      StoredSnapshot.Saved saved = snapshot.saved();
      if (saved != null && !hasEvent(new KnownEvent(revision, saved.event()))) {
        mayHaveChanged = true;
        return Relation.LOST;
      }
      return isRebuildable(snapshot) ? Relation.REBUILDABLE : Relation.ONLY_COPY;
    }
    return relationOfHidden(Math.max(0, revision));
  }

  /** Returns whether the stream has an event, or has lost it to a truncation but not a deletion. */
  boolean continues(KnownEvent event) {
    return event.revision() >= first
        ? hasEvent(event)
        : relationOfHidden(event.revision()) == Relation.ONLY_COPY;
  }

  /** Returns whether the metadata shows that more than a deletion has hidden the first events. */
  boolean hasLostEvents() {
    return relationOfHidden(first - 1) == Relation.ONLY_COPY;
  }

  /** Classifies a snapshot whose last event is gone, and so cannot vouch for the snapshot. */
  private Relation relationOfHidden(long revision) {
    RecordedEvent limits = metadata();
    if (limits == null) {
      return Relation.UNKNOWN;
    }
    byte[] document = limits.event().data();
    long before = StreamMetadata.truncateBefore(document);
    mayHaveChanged |= before > first;
    boolean explainsLoss =
        before >= first
            || page.last() + 1 - StreamMetadata.maxCount(document) >= first
            || StreamMetadata.parse(document).has("$maxAge");
    if (!explainsLoss) {
      return Relation.UNKNOWN;
    }
    if (revision >= StreamMetadata.truncatedFrom(limits.event())) {
      return Relation.ONLY_COPY;
    }
    if (before == StreamMetadata.DELETED || StreamMetadata.hasTruncatedFrom(limits.event())) {
      return Relation.OBSOLETE;
    }
    // A deletion and a new beginning take two documents, and the second follows the new events.
    if (limits.revision() == 0 || (first == revision + 1 && limits.position() < firstPosition())) {
      return Relation.ONLY_COPY;
    }
    return followsFirstEvents(limits) ? Relation.OBSOLETE : Relation.UNKNOWN;
  }

  private boolean isRebuildable(StoredSnapshot snapshot) {
    Provenance provenance = snapshot.provenance();
    if (provenance != null) {
      return provenance.from() >= first;
    }
    // An earlier release carried a state across a truncation only in a snapshot that it saved
    // between the first remaining event and that truncation.
    RecordedEvent limits = metadata();
    return limits != null
        && StreamMetadata.truncatedFrom(limits.event()) == first
        && limits.position() < snapshot.event().position()
        && (limits.position() < firstPosition() || followsFirstEvents(limits));
  }

  /** Returns whether the log has only this stream's events from its first event to a document. */
  private boolean followsFirstEvents(RecordedEvent limits) {
    long between = limits.position() - 1 - firstPosition();
    return between >= 0
        && eventAt(first + between)
            .filter(event -> event.position() == limits.position() - 1)
            .isPresent();
  }

  /** Returns whether a concurrent truncation or deletion has made the relations unreliable. */
  boolean hasChanged() {
    return mayHaveChanged
        && firstRevision(Reads.nonEmpty(log, Read.stream(name).upToDate().atMost(1))) != first;
  }

  private boolean hasEvent(KnownEvent known) {
    return eventAt(known.revision()).filter(known::is).isPresent();
  }

  private Optional<RecordedEvent> eventAt(long revision) {
    return log.read(Read.stream(name).from(revision).atMost(1)).events().stream().findFirst();
  }

  private long firstPosition() {
    return page.events().isEmpty() ? Long.MAX_VALUE : page.events().getFirst().position();
  }

  private @Nullable RecordedEvent metadata() {
    if (metadata == null) {
      metadata = readIfPermitted(Read.stream(StreamMetadata.PREFIX + name).backwards().atMost(1));
    }
    return metadata.isEmpty() ? null : metadata.getFirst();
  }

  /** A user who may read only certain streams must still be able to run commands on them. */
  private List<RecordedEvent> readIfPermitted(Read read) {
    try {
      return Reads.nonEmpty(log, read).events();
    } catch (EventLogException e) {
      if (e.kind() != EventLogException.Kind.DENIED) {
        throw e;
      }
      return List.of();
    }
  }
}
