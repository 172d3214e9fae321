package dev.trimaran.events.toolkit.decider;

import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.KnownEvent;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.serialization.Subject;
import dev.trimaran.events.toolkit.snapshot.KnownCommands;
import dev.trimaran.events.toolkit.snapshot.Snapshot;
import dev.trimaran.events.toolkit.snapshot.SnapshotStore;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds a decider's state by applying, in order, the events of a {@link Scope}: one stream, or all
 * events that match a query. Each call to {@link #catchUp} reads only the events that were added
 * since the previous call.
 */
final class Fold<S, E> {

  private final EventLog log;
  private final EventSerializer events;
  private final Decider<?, S, E> decider;
  private final Scope scope;
  private S state;
  private long next;
  private long last = Page.NONE;
  private long position = -1;

  /**
   * The last event applied to the state. Null before the first event, or if the scope is a query.
   */
  private @Nullable KnownEvent lastKnownEvent;

  /**
   * The snapshot to start from. It is used only after a read of the stream has confirmed that the
   * last event covered by the snapshot still exists.
   */
  private @Nullable Snapshot<S> snapshot;

  /**
   * Loads a snapshot in the legacy JSON format, which did not preserve all values exactly. A legacy
   * snapshot is therefore a last resort: it is used only if the stream has been truncated and the
   * state cannot be rebuilt from the events.
   */
  private Supplier<@Nullable Snapshot<S>> legacySnapshotLoader = () -> null;

  /** The first revision after the snapshot, or 0 if no snapshot was used. */
  private long firstRevisionAfterSnapshot;

  private KnownCommands commands = new KnownCommands();

  /**
   * The data subjects (people whose personal data can be erased) that have data in the state. At
   * most two are tracked, which is enough to detect that there is more than one.
   */
  private final Set<String> subjects = new HashSet<>();

  /**
   * The position of the first event or snapshot with a subject. Any erasure since has erased it.
   */
  private long firstWithSubject = -1;

  private @Nullable RecordedEvent lastAppliedEvent;
  private boolean found;
  private long eventsRead;
  private long bytesRead;

  Fold(EventLog log, EventSerializer events, Decider<?, S, E> decider, Scope scope) {
    this.log = log;
    this.events = events;
    this.decider = decider;
    this.scope = scope;
    this.state = decider.initial();
  }

  /** Starts from the latest snapshot, if there is one, instead of from the first event. */
  void startAtSnapshot(SnapshotStore snapshots) {
    if (scope instanceof Scope.Stream(String name)) {
      Snapshot<S> stored = snapshots.load(name, state);
      snapshot = stored;
      lastKnownEvent = stored == null ? null : new KnownEvent(stored.revision(), stored.event());
      legacySnapshotLoader =
          () -> stored == null ? snapshots.loadFormer(name, decider.initial()) : null;
    }
  }

  /**
   * Reads new events and applies them to the state.
   *
   * @return whether the scope contains an event with the given id
   */
  boolean catchUp(@Nullable UUID id) {
    found = false;
    Page page;
    do {
      page = read();
      for (RecordedEvent event : page.events()) {
        apply(event);
        found |= event.id().equals(id);
      }
      next = page.next();
    } while (!page.end());
    last = page.last();
    if (last == Page.ENDED) {
      throw new EventLogException(
          EventLogException.Kind.INVALID,
          scope + " was permanently deleted: use a different stream name");
    }
    return found || (id != null && isCoveredBySnapshot(id));
  }

  /**
   * Reads the next page of events. A stream may be deleted and rewritten between any two reads. To
   * detect this, the read starts at the last event that was applied and verifies that this event
   * still exists.
   */
  private Page read() {
    KnownEvent anchor = lastKnownEvent;
    if (anchor == null) {
      Page page = log.read(scope.read().from(next));
      return isTruncated(page) && loadLegacySnapshot() ? read() : page;
    }
    Page page = log.read(scope.read().from(anchor.revision()));
    if (page.events().isEmpty() || !anchor.is(page.events().getFirst())) {
      reset();
      return log.read(scope.read());
    }
    Snapshot<S> stored = snapshot;
    if (stored != null) {
      snapshot = null;
      firstRevisionAfterSnapshot = stored.revision() + 1;
      state = stored.state();
      position = stored.position();
      commands = stored.commands();
      if (stored.subject() != null) {
        subjects.add(stored.subject());
        firstWithSubject = stored.derivedFrom();
      }
    }
    List<RecordedEvent> rest = page.events().subList(1, page.events().size());
    while (rest.isEmpty() && !page.end()) { // a large event can fill a whole page
      page = log.read(scope.read().from(page.next()));
      rest = page.events();
    }
    return new Page(rest, page.next(), page.end(), page.last());
  }

  /** Returns whether the start of the stream has been truncated. */
  private boolean isTruncated(Page page) {
    return next == 0
        && scope instanceof Scope.Stream
        && !page.events().isEmpty()
        && page.events().getFirst().revision() > 0;
  }

  private boolean loadLegacySnapshot() {
    Snapshot<S> stored = legacySnapshotLoader.get();
    legacySnapshotLoader = () -> null;
    snapshot = stored;
    lastKnownEvent = stored == null ? null : new KnownEvent(stored.revision(), stored.event());
    return stored != null;
  }

  /**
   * Returns to the initial state. Called when the stream no longer contains the events that were
   * read.
   */
  private void reset() {
    lastKnownEvent = null;
    snapshot = null;
    firstRevisionAfterSnapshot = 0;
    state = decider.initial();
    position = -1;
    commands = new KnownCommands();
    subjects.clear();
    lastAppliedEvent = null;
    found = false;
  }

  /**
   * Returns whether one of the events that the snapshot covers has the given id. A snapshot stores
   * a list of event ids for this purpose. If that list is incomplete, this method searches the
   * stream instead.
   */
  private boolean isCoveredBySnapshot(UUID id) {
    boolean found = firstRevisionAfterSnapshot > 0 && commands.contains(id);
    long from = 0;
    while (!found && !commands.isComplete() && from < firstRevisionAfterSnapshot) {
      Page page = log.read(scope.read().from(from));
      found = page.events().stream().anyMatch(event -> event.id().equals(id));
      from = page.end() ? firstRevisionAfterSnapshot : page.next();
    }
    return found;
  }

  private void apply(RecordedEvent event) {
    state = stateAfter(scope.within(event, events));
    position = event.position();
    lastAppliedEvent = event;
    lastKnownEvent = scope instanceof Scope.Stream ? KnownEvent.of(event) : null;
    commands.add(event.id());
    String subject = subjects.size() < 2 ? Subject.of(event) : null;
    if (subject != null) {
      firstWithSubject = subjects.isEmpty() ? event.position() : firstWithSubject;
      subjects.add(subject);
    }
    eventsRead++;
    bytesRead += event.event().data().length;
  }

  /** Saves a snapshot if the policy calls for one, given the events and bytes that were read. */
  void saveSnapshotIfDue(SnapshotStore snapshots) {
    if (snapshots.isDue(state, eventsRead, bytesRead)) {
      saveSnapshot(snapshots);
    }
  }

  /**
   * Saves a snapshot and returns whether it was saved. Nothing is saved if no event has been read
   * since the last snapshot.
   *
   * <p>Nothing is saved either if the state contains the personal data of several people. Erasing
   * any of those people would have to erase the snapshot, but a snapshot can be linked to only one
   * person.
   */
  boolean saveSnapshot(SnapshotStore snapshots) {
    RecordedEvent event = lastAppliedEvent;
    if (event == null || !(scope instanceof Scope.Stream(String name)) || subjects.size() > 1) {
      return false;
    }
    String subject = subjects.isEmpty() ? null : subjects.iterator().next();
    return snapshots.save(
        name,
        new Snapshot<>(
            state, event.revision(), event.id(), position, commands, subject, firstWithSubject));
  }

  /** Returns the state after applying additional events, without modifying this fold. */
  @SuppressWarnings("unchecked") // The stream contains only this decider's events.
  S stateAfter(List<?> newEvents) {
    S stateAfter = state;
    for (Object event : newEvents) {
      stateAfter = decider.evolve(stateAfter, (E) event);
    }
    return stateAfter;
  }

  S state() {
    return state;
  }

  /** Returns the last revision or position, as defined by {@link Page#last}. */
  long last() {
    return last;
  }

  /** Returns the position of the last event applied to the state, or -1 if there is none. */
  long position() {
    return position;
  }
}
