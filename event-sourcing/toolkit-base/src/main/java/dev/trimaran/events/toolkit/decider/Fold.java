package dev.trimaran.events.toolkit.decider;

import dev.trimaran.events.toolkit.limits.Reads;
import dev.trimaran.events.toolkit.log.EventLog;
import dev.trimaran.events.toolkit.log.EventLogException;
import dev.trimaran.events.toolkit.log.KnownEvent;
import dev.trimaran.events.toolkit.log.Page;
import dev.trimaran.events.toolkit.log.RecordedEvent;
import dev.trimaran.events.toolkit.serialization.EventSerializer;
import dev.trimaran.events.toolkit.serialization.Subject;
import dev.trimaran.events.toolkit.snapshot.KnownCommands;
import dev.trimaran.events.toolkit.snapshot.Snapshot;
import dev.trimaran.events.toolkit.snapshot.SnapshotSession;
import dev.trimaran.events.toolkit.snapshot.SnapshotStore;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.UUID;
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

  /** The last event in the state. Null before the first event, or if the scope is a query. */
  private @Nullable KnownEvent lastKnownEvent;

  private final SnapshotStore snapshots;

  /** Null if the scope is a query. */
  private final @Nullable SnapshotSession<S> session;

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

  /** Whether the state comes from a snapshot whose last event directly precedes the stream. */
  private boolean lacksSnapshotEvent;

  private boolean found;
  private long eventsRead;
  private long bytesRead;

  Fold(
      EventLog log,
      EventSerializer events,
      Decider<?, S, E> decider,
      Scope scope,
      SnapshotStore snapshots) {
    this.log = log;
    this.events = events;
    this.decider = decider;
    this.scope = scope;
    this.state = decider.initial();
    this.snapshots = snapshots;
    this.session =
        scope instanceof Scope.Stream(String name)
            ? new SnapshotSession<>(snapshots, events, name, state)
            : null;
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
    if (session == null) {
      return log.read(scope.read().from(next));
    }
    KnownEvent anchor = lastKnownEvent;
    if (anchor == null) {
      return restart(session.start());
    }
    Page page = log.read(scope.read().from(anchor.revision()));
    if (page.events().isEmpty() || !anchor.is(page.events().getFirst())) {
      return restart(session.start());
    }
    if (page.events().size() == 1 && !page.end()) { // a large event can fill a whole page
      page = Reads.nonEmpty(log, scope.read().from(page.next()));
      if (page.events().isEmpty() || page.events().getFirst().revision() != anchor.revision() + 1) {
        return restart(session.start());
      }
    }
    return from(anchor.revision() + 1, page);
  }

  /** Discards the state, and returns the first events to apply after the given start. */
  private Page restart(SnapshotSession.Start<S> start) {
    state = start.state();
    lastKnownEvent = null;
    firstRevisionAfterSnapshot = 0;
    position = -1;
    commands = new KnownCommands();
    subjects.clear();
    found = false;
    lacksSnapshotEvent = false;
    Snapshot<S> stored = start.snapshot();
    if (stored != null) {
      lastKnownEvent = new KnownEvent(stored.revision(), stored.event());
      firstRevisionAfterSnapshot = stored.revision() + 1;
      position = stored.position();
      commands = stored.commands();
      List<RecordedEvent> first = start.page().events();
      lacksSnapshotEvent =
          !first.isEmpty() && first.getFirst().revision() == firstRevisionAfterSnapshot;
      if (stored.subject() != null) {
        subjects.add(stored.subject());
        firstWithSubject = stored.derivedFrom();
      }
    }
    return from(start.next(), start.page());
  }

  private static Page from(long revision, Page page) {
    List<RecordedEvent> all = page.events();
    return all.isEmpty() || all.getFirst().revision() >= revision
        ? page
        : new Page(all.subList(1, all.size()), page.next(), page.end(), page.last());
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
    if (session != null) {
      lastKnownEvent = KnownEvent.of(event);
      session.applied(event);
    }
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
  void saveSnapshotIfDue() {
    // A snapshot without its last event depends on the stream's metadata, and the loss of one more
    // event would leave a gap.
    if (lacksSnapshotEvent || snapshots.isDue(state, eventsRead, bytesRead)) {
      saveSnapshot();
    }
  }

  /**
   * Saves a snapshot and returns whether it was saved. Nothing is saved if no event has been read
   * since the last snapshot, unless that snapshot was recovered.
   *
   * <p>Nothing is saved either if the state contains the personal data of several people. Erasing
   * any of those people would have to erase the snapshot, but a snapshot can be linked to only one
   * person.
   */
  boolean saveSnapshot() {
    KnownEvent event = lastKnownEvent;
    if (event == null || session == null || subjects.size() > 1) {
      return false;
    }
    String subject = subjects.isEmpty() ? null : subjects.iterator().next();
    return session.save(
        new Snapshot<>(
            state, event.revision(), event.id(), position, commands, subject, firstWithSubject));
  }

  /** Returns whether a snapshot has been saved since this fold started. */
  boolean isSuperseded() {
    return session != null && session.isSuperseded();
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
