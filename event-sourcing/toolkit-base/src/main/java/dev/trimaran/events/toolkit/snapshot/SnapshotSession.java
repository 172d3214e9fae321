package dev.trimaran.events.toolkit.snapshot;

import dev.trimaran.events.toolkit.limits.Reads;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.KnownEvent;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.Read;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.snapshot.TruncatedStream.Relation;
import dev.trimaran.events.toolkit.snapshot.UnusableSnapshot.Reason;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One reading of a stream's state: chooses the snapshot to start from, and saves the next snapshot.
 * Applications use {@code EventStore} instead. A session is not thread-safe.
 *
 * @hidden for the toolkit's own packages
 */
public final class SnapshotSession<S> {

  private static final int MAX_ATTEMPTS = 100;

  /**
   * Where a reading starts.
   *
   * @param next the revision of the first event to apply to the state
   * @param snapshot the snapshot from which the state comes, or null if there is none
   * @param page the stream's first page from {@code next} on, or from the snapshot's last event on
   */
  public record Start<S>(S state, long next, @Nullable Snapshot<S> snapshot, Page page) {}

  private final SnapshotStore store;
  private final EventLog log;
  private final EventSerializer events;
  private final String stream;
  private final S initial;
  private final Snapshots.@Nullable TypeSettings kind;

  /** The snapshot that a new snapshot replaces, and the last revision of its stream. */
  private @Nullable StoredSnapshot head;

  private long headRevision = Page.NONE;

  /** Whether the head may be an only copy that a new snapshot would not include unchanged. */
  private boolean preservesHead;

  /** Whether a snapshot was found that is either the only copy or older than a deletion. */
  private boolean mayNeedSnapshot;

  /** Whether a new snapshot would differ from the head. */
  private boolean isUnsaved;

  // The provenance of the state.
  private long from;
  private final Set<String> types = new HashSet<>();
  private boolean anyType;

  private CommandHistory commands;
  private StateSubjects subjects = new StateSubjects();
  private boolean hasConflicted;

  public SnapshotSession(SnapshotStore store, EventSerializer events, String stream, S initial) {
    this.store = store;
    this.log = store.log();
    this.events = events;
    this.stream = stream;
    this.initial = initial;
    this.kind = store.settings().of(initial);
    this.commands = new CommandHistory(store, stream);
  }

  /**
   * Starts the reading, or starts it again.
   *
   * @throws UnusableSnapshotException if the state depends on a snapshot that cannot be used
   */
  public Start<S> start() {
    for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
      Start<S> start = tryStart();
      if (start != null) {
        return start;
      }
    }
    throw new EventLogException(
        EventLogException.Kind.UNAVAILABLE,
        "stream " + stream + " keeps losing events while it is read; try again");
  }

  /** Returns null if the stream or its snapshot changed between two reads. */
  private @Nullable Start<S> tryStart() {
    commands = new CommandHistory(store, stream);
    subjects = new StateSubjects();
    types.clear();
    anyType = false;
    preservesHead = false;
    mayNeedSnapshot = false;
    isUnsaved = false;
    readHead();
    StoredSnapshot newest = head;
    Snapshot<S> snapshot = newest == null ? null : decode(newest);
    if (newest != null && snapshot != null && isCurrent(newest) && isExact(newest)) {
      Page page = readFromLastEvent(snapshot);
      if (page != null && (newest.provenance() != null || firstRevision() == 0)) {
        inherit(newest);
        commands.inherit(newest, false);
        return new Start<>(snapshot.state(), snapshot.revision() + 1, snapshot, page);
      }
    }
    Page page = Reads.nonEmpty(log, Read.stream(stream).upToDate());
    from = TruncatedStream.firstRevision(page);
    return from == 0 ? replay(page) : startTruncated(page);
  }

  private @Nullable Start<S> startTruncated(Page page) {
    readHead(); // The truncation may rely on a snapshot that was saved since the first read.
    var truncated = new TruncatedStream(log, stream, page);
    StoredSnapshot newest = head;
    Relation relation = newest == null ? Relation.OBSOLETE : truncated.relationOf(newest);
    if (newest != null && relation == Relation.REBUILDABLE) {
      return rebuild(newest, page);
    }
    preservesHead = relation != Relation.OBSOLETE && relation != Relation.LOST;
    boolean usesHead =
        newest != null && relation == Relation.ONLY_COPY && problemOf(newest) == null;
    List<StoredSnapshot> copies =
        usesHead ? List.of(Objects.requireNonNull(newest)) : onlyCopies(truncated);
    boolean lacksState = copies.isEmpty() && (mayNeedSnapshot || truncated.hasLostEvents());
    if (truncated.hasChanged()) {
      return null;
    }
    for (StoredSnapshot copy : copies) {
      // An older snapshot without a record must not hide that the conversions have changed.
      if (problemOf(copy) == null && (usesHead || !preservesHead || isCurrent(copy))) {
        isUnsaved = !usesHead || copy.provenance() == null;
        preservesHead &= !usesHead || !isCurrent(copy);
        return use(copy, page);
      }
    }
    if (lacksState && !store.settings().replaysRemainingEvents(initial)) {
      throw UnusableSnapshotException.missing(stream, from, initial);
    }
    return recover(copies, page);
  }

  private @Nullable Start<S> rebuild(StoredSnapshot stored, Page page) {
    Snapshot<S> snapshot = isCurrent(stored) && isExact(stored) ? decode(stored) : null;
    if (snapshot == null) {
      return replay(page);
    }
    Start<S> start = continueAfter(stored, snapshot.state(), page);
    from = TruncatedStream.firstRevision(page);
    return start;
  }

  /** Returns the snapshots that include lost events, with the best source for a recovery first. */
  private List<StoredSnapshot> onlyCopies(TruncatedStream truncated) {
    Set<String> keys = new LinkedHashSet<>(kind == null ? List.of() : kind.knownKeys());
    keys.addAll(archives());
    List<StoredSnapshot> copies = new ArrayList<>();
    for (StoredSnapshot stored : truncated.snapshots(keys)) {
      Relation relation = truncated.relationOf(stored);
      if (relation == Relation.LOST) {
        truncated.predecessors(stored).stream()
            .filter(earlier -> truncated.relationOf(earlier) == Relation.ONLY_COPY)
            .findFirst()
            .ifPresent(copies::add);
      } else if (relation == Relation.UNKNOWN) {
        mayNeedSnapshot = true;
      } else if (relation == Relation.ONLY_COPY) {
        copies.add(stored);
      }
    }
    String typeName = kind == null ? "" : kind.type().getSimpleName() + ".";
    copies.sort(
        Comparator.comparing(this::hasGap)
            .thenComparing(copy -> !copy.schema().startsWith(typeName))
            .thenComparingLong(copy -> -copy.revision())
            .thenComparingLong(copy -> -copy.event().position()));
    return copies;
  }

  private @Nullable Reason problemOf(StoredSnapshot copy) {
    if (copy.isErased()) {
      return Reason.ERASED;
    } else if (hasGap(copy)) {
      return Reason.GAP;
    } else if (copy.saved() != null
        && (kind == null || !SnapshotStore.fits(kind, copy, events.valueMapper()))) {
      return Reason.SCHEMA;
    } else if (decode(copy) == null) {
      return Reason.UNREADABLE;
    }
    return differences(copy).isEmpty() ? null : Reason.CONVERSIONS;
  }

  private @Nullable Start<S> use(StoredSnapshot copy, Page page) {
    if (copy.provenance() == null) {
      warn(
          copy,
          "is the only copy of its events, and is used although it does not record their"
              + " upcasters. Check the state, and confirm it with EventStore.snapshot");
    }
    return continueAfter(copy, Objects.requireNonNull(decode(copy)).state(), page);
  }

  @SuppressWarnings("unchecked") // The function was declared for the type of the initial state.
  private @Nullable Start<S> recover(List<StoredSnapshot> copies, Page page) {
    List<UnusableSnapshotException> failures = new ArrayList<>();
    for (StoredSnapshot copy : copies) {
      Reason problem = problemOf(copy);
      if (problem == null) {
        continue;
      }
      long next = copy.saved() == null ? from : Math.max(from, copy.revision() + 1);
      var unusable = new UnusableSnapshot(stream, copy, problem, next, events.valueMapper());
      Optional<?> recovered = store.settings().recover(initial, unusable);
      if (recovered.isPresent()) {
        isUnsaved = !hasGap(copy);
        return continueAfter(copy, (S) recovered.get(), page);
      }
      failures.add(unusable.failure(differences(copy)));
    }
    if (store.settings().replaysRemainingEvents(initial)) {
      // Under a retention limit, the archive would otherwise gain every outdated snapshot.
      preservesHead &= head != null && !hasGap(head);
      return replay(page);
    }
    if (failures.isEmpty()) {
      return replay(page);
    }
    throw failures.getFirst();
  }

  private @Nullable Start<S> continueAfter(StoredSnapshot copy, S state, Page firstPage) {
    long first = TruncatedStream.firstRevision(firstPage);
    inherit(copy);
    commands.inherit(copy, true);
    Snapshot<S> snapshot = copy.saved() == null ? null : copy.with(state);
    if (snapshot == null || snapshot.revision() < first) {
      return new Start<>(state, first, snapshot, firstPage);
    }
    Page page = readFromLastEvent(snapshot);
    return page == null ? null : new Start<>(state, snapshot.revision() + 1, snapshot, page);
  }

  private Start<S> replay(Page page) {
    return new Start<>(initial, from, null, page);
  }

  private void inherit(StoredSnapshot stored) {
    subjects.inherit(stored);
    Provenance provenance = stored.provenance();
    from = provenance == null ? 0 : provenance.from();
    anyType = provenance == null || provenance.anyType();
    if (provenance != null) {
      types.addAll(provenance.conversions().keySet());
    }
  }

  /** Records that an event was applied to the state. */
  public void applied(RecordedEvent event) {
    if (kind != null) {
      types.add(Provenance.typeOf(event));
      commands.applied(event);
      subjects.applied(event);
      isUnsaved = true;
    }
  }

  /** Returns whether the snapshot at the start includes the event of a command. */
  public boolean includes(UUID event) {
    return commands.isInSnapshot(event);
  }

  /** Returns whether the snapshot should be replaced because its commands are not indexed. */
  public boolean lacksIndex() {
    return commands.lacksIndex();
  }

  /**
   * Saves a snapshot, unless it has nothing new, or another snapshot was saved since the start. A
   * slow reader must not replace a newer snapshot, on which a truncation may already rely.
   *
   * @param last the last event in the state
   * @param position the position of that event
   * @param isRequested whether the application asked for this snapshot
   * @return whether the snapshot was saved; failures are logged
   */
  public boolean save(S state, KnownEvent last, long position, boolean isRequested) {
    if (kind == null || !(isUnsaved || lacksIndex())) {
      return false;
    }
    if (subjects.areTooMany()) {
      store.warnOnce(
          kind.key() + " subjects",
          "stream "
              + stream
              + " gets no new snapshots, because it has more than "
              + SplitKey.MAX_SUBJECTS
              + " data subjects. Move the personal data to a stream for each subject");
      return false;
    }
    if (head != null && !mayReplace(head, last, isRequested)) {
      return false;
    }
    if (anyType) {
      types.addAll(events.conversions().keySet());
    }
    Map<String, String> conversions = new HashMap<>();
    types.forEach(type -> conversions.put(type, Provenance.conversion(events, type)));
    Set<String> archives = new HashSet<>(archives());
    StoredSnapshot preserved = preservesHead && head != null && !head.isErased() ? head : null;
    if (preserved != null) {
      archives.add(preserved.archiveKey());
    }
    var provenance =
        new Provenance(
            from,
            last.revision(),
            position,
            conversions,
            anyType,
            Provenance.versions(events, types),
            archives,
            true);
    boolean advances = head == null || (head.revision() >= 0 && head.revision() < last.revision());
    var replacement =
        new SnapshotStore.Replacement(
            last.id(), provenance, commands, subjects, headRevision, advances, preserved);
    SnapshotStore.Outcome outcome =
        store.replace(kind, stream, state, events.valueMapper(), replacement);
    hasConflicted = outcome == SnapshotStore.Outcome.CONFLICT;
    return outcome == SnapshotStore.Outcome.SAVED;
  }

  private boolean mayReplace(StoredSnapshot old, KnownEvent last, boolean isRequested) {
    try {
      if (!isRequested
          && subjects.areSeveral()
          && old.splitKey() == null
          && from < firstRevision()) {
        warn(
            old,
            "is the only copy of its events, and is not replaced because the stream has gained a"
                + " second data subject. Call EventStore.snapshot to replace it;"
                + " erasing any of the subjects then erases the state");
        return false;
      }
      return hasEvent(last);
    } catch (EventLogException e) {
      store.logFailure("the snapshot could not be saved: " + e.getMessage());
      return false;
    }
  }

  /** A snapshot of events that a failover has lost must not replace the only copy of a state. */
  private boolean hasEvent(KnownEvent last) {
    Page page = log.read(Read.stream(stream).upToDate().from(last.revision()).atMost(1));
    // The event itself may have been truncated.
    return page.last() >= last.revision()
        && page.events().stream()
            .noneMatch(event -> event.revision() == last.revision() && !last.is(event));
  }

  /** Returns whether another snapshot has been saved since the start. */
  public boolean isSuperseded() {
    return hasConflicted
        || (kind != null
            && log.read(StoredSnapshot.readNewest(kind.key(), stream)).last() != headRevision);
  }

  private void readHead() {
    if (kind != null) {
      Page page = log.read(StoredSnapshot.readNewest(kind.key(), stream));
      head = StoredSnapshot.newest(log, stream, page);
      headRevision = page.last();
    }
  }

  /** Returns null if the stream does not have the snapshot's last event. */
  private @Nullable Page readFromLastEvent(Snapshot<S> snapshot) {
    Page page = log.read(Read.stream(stream).upToDate().from(snapshot.revision()));
    var last = new KnownEvent(snapshot.revision(), snapshot.event());
    return !page.events().isEmpty() && last.is(page.events().getFirst()) ? page : null;
  }

  private long firstRevision() {
    return TruncatedStream.firstRevision(Reads.nonEmpty(log, Read.stream(stream).atMost(1)));
  }

  private @Nullable Snapshot<S> decode(StoredSnapshot stored) {
    return kind == null ? null : store.decode(kind, stored, events.valueMapper());
  }

  private boolean isCurrent(StoredSnapshot stored) {
    return stored.provenance() == null
        ? events.conversions().isEmpty()
        : differences(stored).isEmpty();
  }

  /** A snapshot that may have lost a field or an order is used only if it is the only copy. */
  private boolean isExact(StoredSnapshot stored) {
    Provenance provenance = stored.provenance();
    return provenance == null
        || provenance.exact()
        || (kind != null && StateSchema.isPlain(kind.type()));
  }

  private Set<String> differences(StoredSnapshot stored) {
    Provenance provenance = stored.provenance();
    return provenance == null ? Set.of() : provenance.differences(events);
  }

  /**
   * Applies while the start is being chosen, when {@link #from} is the first remaining revision.
   */
  private boolean hasGap(StoredSnapshot stored) {
    return stored.revision() >= 0 && stored.revision() + 1 < from;
  }

  private Set<String> archives() {
    Provenance provenance = head == null ? null : head.provenance();
    return provenance == null ? Set.of() : provenance.archives();
  }

  private void warn(StoredSnapshot stored, String problem) {
    store.warnOnce("the snapshot in " + stored.event().stream() + " " + problem);
  }
}
